//! The frame shared by the course, gallery and glossary pages: the top bar and the document title.

use netsplit_lab::i18n::text::translate;
use yew::prelude::*;

use super::PageMsg;
use super::course::Course;
use super::gallery::Gallery;
use super::glossary::Glossary;
use crate::browser;
use crate::build::entry::BUILD_FRAGMENT;
use crate::code::entry::CODE_FRAGMENT;
use crate::language::view::language_picker;
use crate::navigation::route::Route;
use crate::widgets::icons::icon;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub route: Route,
    pub dispatch: Callback<PageMsg>,
}

/// The page for a route, below the navigation bar.
#[component]
pub fn PageLayout(props: &Props) -> Html {
    let Props { route, dispatch } = props;
    let title_id = match route {
        Route::Course => "course-title",
        Route::Gallery => "gallery-title",
        Route::Glossary(_) => "glossary-title",
    };
    let title = translate(title_id, &[]);
    let is_course = *route == Route::Course;
    let is_gallery = *route == Route::Gallery;
    use_effect_with(title, |title| browser::set_title(title));
    let nav_label = |icon_id: &str, label_id: &str| {
        html! { <>{icon(icon_id, "").build()}<span class="word">{translate(label_id, &[])}</span></> }
    };
    let nav_link = |href: &'static str, is_current: bool, content: Html| {
        html! { <a class="btn" href={href} aria-current={is_current.then_some("page")}>{content}</a> }
    };
    let on_click = |msg: PageMsg| dispatch.reform(move |_: MouseEvent| msg.clone());
    html! {
        <div class="pages" tabindex="-1">
            <header class="top">
                <a class="brand" href="./?first=1" aria-label={translate("top-brand", &[])}>
                    {icon("i-brand", "i22").build()}<span>{"netsplit"}</span>
                </a>
                <span class="grow" />
                <nav aria-label={translate("pages-nav", &[])}>
                    <button class="btn" onclick={on_click(PageMsg::BackToRun)}>
                        {nav_label("i-left", "pages-back")}
                    </button>
                    {nav_link(BUILD_FRAGMENT, false, nav_label("i-service", "build-name"))}
                    {nav_link(CODE_FRAGMENT, false, nav_label("i-code", "editor-name"))}
                    {nav_link("#course", is_course, nav_label("i-book", "pages-course"))}
                    {nav_link("#gallery", is_gallery, nav_label("i-gallery", "pages-gallery"))}
                    {nav_link("#glossary", !is_course && !is_gallery, nav_label("i-list", "pages-glossary"))}
                    <span class="sep" />
                    {language_picker(dispatch.reform(PageMsg::SetLanguage)).build()}
                    <button class="btn sq" aria-label={translate("pages-theme", &[])}
                        onclick={on_click(PageMsg::ToggleTheme)}>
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
