//! The page of a scorecard, at `#scorecard/PATH`. `netsplit_lab::teach::scorecard` describes the document.
//!
//! The path is the id of a built-in scorecard, an encoded document, `work/` and an item's id, or a request to add the open
//! run. `page` is the component, and `place` loads and saves its text. `workers` measures its `cells`, `editor` changes it
//! and `share` exports it. `web/scorecard` draws the table.

mod cells;
mod editor;
mod page;
mod place;
mod share;
mod unfolded;
mod workers;

use std::rc::Rc;

use netsplit_on_demand::{on_demand, part};
use yew::prelude::*;

use crate::session::intent::Intent;
use crate::session::intent::route::{ADD_COLUMN, ADD_ROW};
use crate::session::run::model::Run;
use crate::session::workers::job::RunnerKind;

/// Renders the page.
pub(crate) fn page_view(path: &str, run: &Run, dispatch: &Callback<Intent>) -> Html {
    on_demand!(part::SCORECARD_PAGE, {
        let session = run.session.as_ref().filter(|_| [ADD_ROW, ADD_COLUMN].contains(&path));
        let run = session.map(|session| Rc::new(session.current_branch_document()));
        html! { <page::Page path={path.to_owned()} {run} {dispatch} /> }
    })
}

pub(crate) const CELL_RUNNER: RunnerKind = RunnerKind {
    name: "scorecard",
    part: part::SCORECARD,
    create: |source| on_demand!(part::SCORECARD, workers::new_runner(source)),
};
