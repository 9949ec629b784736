//! What all these pages have: the bar at their top, and a title.

use netsplit_lab::text::say;
use yew::prelude::*;

use super::Wish;
use super::course::Course;
use super::gallery::Gallery;
use super::glossary::Glossary;
use super::place::Place;
use crate::browser;
use crate::view::icons::icon;
use crate::view::language;

/// What a page is made of.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// Which page it is.
    pub place: Place,
    /// Hears what it asks of the run.
    pub on: Callback<Wish>,
}

/// A page with its bar.
#[component]
pub fn Pages(props: &Props) -> Html {
    let Props { place, on } = props;
    let title = match place {
        Place::Course => "course-title",
        Place::Gallery => "gallery-title",
        Place::Glossary(_) => "glossary-title",
    };
    let title = say(title, &[]);
    let (course, gallery) = (*place == Place::Course, *place == Place::Gallery);
    use_effect_with(title, |title| browser::set_title(title));
    let entry = |picture: &str, name: &str| {
        html! { <>{icon(picture, "").done()}<span class="word">{say(name, &[])}</span></> }
    };
    let page = |to: &'static str, current: bool, inside: Html| {
        html! { <a class="btn" href={to} aria-current={current.then_some("page")}>{inside}</a> }
    };
    let wishes = |wish: Wish| on.reform(move |_: MouseEvent| wish.clone());
    html! {
        <div class="pages" tabindex="-1">
            <header class="top">
                <a class="brand" href="./?first=1" aria-label={say("top-brand", &[])}>
                    {icon("i-brand", "i22").done()}<span>{"netsplit"}</span>
                </a>
                <span class="grow" />
                <nav aria-label={say("pages-nav", &[])}>
                    <button class="btn" onclick={wishes(Wish::Back)}>{entry("i-left", "pages-back")}</button>
                    {page("#course", course, entry("i-book", "pages-course"))}
                    {page("#gallery", gallery, entry("i-gallery", "pages-gallery"))}
                    {page("#glossary", !course && !gallery, entry("i-list", "pages-glossary"))}
                    <span class="sep" />
                    {language::choice(on.reform(Wish::Speak)).done()}
                    <button class="btn sq" aria-label={say("pages-theme", &[])} onclick={wishes(Wish::Theme)}>
                        {icon("i-theme", "").done()}
                    </button>
                </nav>
            </header>
            {match place {
                Place::Course => html! { <Course {on} /> },
                Place::Gallery => html! { <Gallery {on} /> },
                Place::Glossary(term) => html! { <Glossary {on} term={term.clone()} /> },
            }}
        </div>
    }
}
