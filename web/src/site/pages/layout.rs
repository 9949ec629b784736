//! Chooses the page, and sets the document title.

use netsplit_lab::i18n::text::translate;
use yew::prelude::*;

use super::PageMsg;
use super::course::Course;
use super::gallery::Gallery;
use super::glossary::Glossary;
use super::work::WorkPage;
use crate::session::intent::route::Route;
use crate::ui::browser;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub route: Route,
    pub dispatch: Callback<PageMsg>,
}

#[component]
pub fn PageLayout(props: &Props) -> Html {
    let Props { route, dispatch } = props;
    let title_id = match route {
        Route::Course | Route::Practice(_) | Route::Scorecard(_) => "course-title",
        Route::Gallery => "site-explore",
        Route::Glossary(_) => "glossary-title",
        Route::Work => "work-title",
    };
    let title = translate(title_id, &[]);
    use_effect_with(title, |title| browser::set_title(title));
    match route {
        // Practice and scorecards have parts of their own, and never get here.
        Route::Course | Route::Practice(_) | Route::Scorecard(_) => html! { <Course {dispatch} /> },
        Route::Gallery => html! { <Gallery {dispatch} /> },
        Route::Glossary(term) => html! { <Glossary {dispatch} term={term.clone()} /> },
        Route::Work => html! { <WorkPage on_close={dispatch.reform(|()| PageMsg::RefreshRun)} /> },
    }
}
