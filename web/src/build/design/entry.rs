//! Connects the Build page to the rest of the app.

use netsplit_on_demand::{on_demand, part};
use yew::Callback;

use super::model::{BuildMsg, Editor, can_edit};
use super::page::Page;
use super::{image, inspector, map, palette, placement, tools, trace, update, verdict};
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::intent::files::ExportFormat;
use crate::session::intent::overlay::Tab;
use crate::session::intent::route::Destination;
use crate::session::intent::selection::Selection;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::run::guarantees::Guarantees;
use crate::ui::widgets::dom::El;
use crate::workbench::screen::{Input, Region, Screen, Stages};

/// The buttons that lead to the screens which build on this one.
#[derive(Clone, Copy)]
pub(crate) struct Links {
    pub review_button: fn(&Callback<Intent>) -> El,
    pub import_button: fn(class: &'static str, &Ui, &Callback<Intent>) -> Option<El>,
}

/// The Build page. It has an editor while a design is open.
struct BuildScreen {
    editor: Option<Editor>,
    links: Links,
}

pub(crate) fn new_screen(links: Links) -> Box<dyn Screen> {
    Box::new(BuildScreen { editor: None, links })
}

impl Screen for BuildScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, stages: &Stages<'_>, cx: &mut Context) {
        if let (Some(editor), Some(msg)) = (&mut self.editor, msg.get::<BuildMsg>().cloned()) {
            update::update(editor, stages, cx, msg);
        }
    }

    fn refresh(&mut self, stages: &Stages<'_>, cx: &mut Context) {
        if !cx.run.scenario.is_design() {
            self.editor = None;
            return;
        }
        let editor = self.editor.get_or_insert_default();
        update::refresh(editor, stages, cx);
        let layout = &mut cx.run.screen_layout;
        layout.classes = match editor.trace {
            _ if editor.design().parts.is_empty() => "design blank",
            Some(_) => "design tracing",
            None if map::needs_full_width(&editor.runs[0]) => "design full-width",
            None => "design",
        };
        layout.rail_label = can_edit(&cx.ui).then_some("build-parts");
        layout.node_groups =
            editor.design().parts.iter().map(|part| (part.name.clone(), part.label().to_owned())).collect();
        layout.destination = Destination::Build;
        layout.hides_workload = true;
        layout.default_title_id = Some("build-untitled");
        (layout.replaces_map, layout.has_request_lane, layout.hides_client_count) = (true, true, true);
    }

    fn view(&self, region: Region<'_>, stages: &Stages<'_>, cx: &Context) -> Option<El> {
        let (Context { run, ui, dispatch, .. }, Stages { stage, comparison, surfaces }) = (cx, stages);
        let (editor, refs) = (self.editor.as_ref()?, &surfaces.refs);
        let (links, map_size) = (self.links, surfaces.map_size);
        let page = &Page { editor, run, comparison, ui, stage, refs, dispatch, links, map_size };
        match region {
            Region::Rail => Some(palette::palette(page)),
            Region::MainAction => {
                (can_edit(ui) && run.suspended.is_empty()).then(|| (links.review_button)(dispatch))
            }
            Region::Chips => Some(tools::chips(page)),
            Region::Tools => tools::tool_buttons(page),
            Region::RunMenu => tools::new_design_item(page),
            Region::TargetMenu(target) => tools::part_items(page, target),
            Region::Menu(placement::DOMAINS_MENU) => Some(placement::domain_items(page)),
            Region::Menu(tools::LOAD_FORM) => Some(tools::load_form(page)),
            Region::Objective(index) => {
                on_demand!(part::DESIGN_EDITOR, super::objectives::objective_form(run, index, dispatch))
            }
            Region::Map(run) => map::map_view(page, run),
            Region::Verdict => {
                trace::counts::counts_strip(page).or_else(|| Some(verdict::design_status_line(page)))
            }
            Region::Guarantees => verdict::design_menu_items(page),
            Region::Requests(run) => Some(trace::lane::request_lane(page, run)),
            Region::Tab(Tab::Inspector) => inspector::inspector(page),
            Region::SidePanel => {
                let sheet = editor.trace.as_ref()?;
                Some(on_demand!(part::DESIGN_EDITOR, trace::side::side_panel(page, sheet)))
            }
            _ => None,
        }
    }

    fn translate_input(&self, input: Input<'_>, ui: &Ui) -> Option<Intent> {
        self.editor.as_ref()?;
        match input {
            Input::Escape if ui.selection == Selection::None => Some(BuildMsg::Cancel.into()),
            Input::Delete if ui.shows_tab(Tab::Inspector) => Some(BuildMsg::RemoveSelected.into()),
            _ => None,
        }
    }

    fn poll(&mut self, wall_ms: f64, _budget_ms: f64, stages: &Stages<'_>, cx: &mut Context) -> bool {
        let (Some(editor), Some(session)) = (&mut self.editor, &cx.run.session) else { return false };
        let fork_changed = trace::update::poll_fork(editor, session, wall_ms);
        let interior = editor.interior.as_mut();
        let nodes_moved =
            interior.is_some_and(|interior| interior.draw(session, wall_ms, stages.surfaces.pixel_ratio));
        fork_changed || nodes_moved
    }

    fn export(&self, format: ExportFormat, cx: &mut Context) -> bool {
        let is_map = cx.run.scenario.moments.is_empty()
            && matches!(format, ExportFormat::StagePng | ExportFormat::StageSvg);
        let Some(editor) = self.editor.as_ref().filter(|_| is_map) else { return false };
        if !cx.defer_until_loaded(&[part::LECTURE_DESIGN], &Intent::Export(format)) {
            on_demand!(part::LECTURE_DESIGN, image::save(editor, cx, format));
        }
        true
    }
}

/// Grades the end-to-end guarantees and the objectives, if the run is a design's.
pub fn design_guarantees(experiment: &netsplit_lab::Experiment) -> Option<Guarantees> {
    experiment.document().is_design().then(|| Guarantees {
        list: on_demand!(part::BUILD, verdict::end_to_end_guarantees(experiment)),
        ..Guarantees::default()
    })
}
