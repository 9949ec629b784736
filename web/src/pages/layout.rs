//! What all these pages have: the bar at their top, and a title.

use netsplit_lab::text::say;
use yew::prelude::*;

use super::PageMsg;
use super::course::Course;
use super::gallery::Gallery;
use super::glossary::Glossary;
use super::route::Route;
use crate::browser;
use crate::language::view::language_picker;
use crate::widgets::icons::icon;

/// What a page is made of.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// Which page it is.
    pub route: Route,
    /// Hears what it asks of the run.
    pub dispatch: Callback<PageMsg>,
}

/// A page with its bar.
#[component]
pub fn PageLayout(props: &Props) -> Html {
    let Props { route, dispatch } = props;
    let title = match route {
        Route::Course => "course-title",
        Route::Gallery => "gallery-title",
        Route::Glossary(_) => "glossary-title",
    };
    let title = say(title, &[]);
    let (is_course, gallery) = (*route == Route::Course, *route == Route::Gallery);
    use_effect_with(title, |title| browser::set_title(title));
    let entry = |icon_id: &str, name: &str| {
        html! { <>{icon(icon_id, "").build()}<span class="word">{say(name, &[])}</span></> }
    };
    let page = |to: &'static str, current: bool, inside: Html| {
        html! { <a class="btn" href={to} aria-current={current.then_some("page")}>{inside}</a> }
    };
    let emits = |msg: PageMsg| dispatch.reform(move |_: MouseEvent| msg.clone());
    html! {
        <div class="pages" tabindex="-1">
            <header class="top">
                <a class="brand" href="./?first=1" aria-label={say("top-brand", &[])}>
                    {icon("i-brand", "i22").build()}<span>{"netsplit"}</span>
                </a>
                <span class="grow" />
                <nav aria-label={say("pages-nav", &[])}>
                    <button class="btn" onclick={emits(PageMsg::BackToRun)}>{entry("i-left", "pages-back")}</button>
                    {page("#course", is_course, entry("i-book", "pages-course"))}
                    {page("#gallery", gallery, entry("i-gallery", "pages-gallery"))}
                    {page("#glossary", !is_course && !gallery, entry("i-list", "pages-glossary"))}
                    <span class="sep" />
                    {language_picker(dispatch.reform(PageMsg::SetLanguage)).build()}
                    <button class="btn sq" aria-label={say("pages-theme", &[])} onclick={emits(PageMsg::ToggleTheme)}>
                        {icon("i-theme", "").build()}
                    </button>
                </nav>
            </header>
            {match route {
                Route::Course => html! { <Course {dispatch} /> },
                Route::Gallery => html! { <Gallery {dispatch} /> },
                Route::Glossary(term) => html! { <Glossary {dispatch} term={term.clone()} /> },
            }}
        </div>
    }
}
