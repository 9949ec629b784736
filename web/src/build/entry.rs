//! The link to the Build page, and its connection to the rest of the app.

use netsplit_lab::catalog::declarations::folder;
use netsplit_lab::catalog::design::designs;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_lab::scenario::design::Part;
use netsplit_on_demand::{on_demand, part};

use super::model::{BuildMsg, Editor, can_edit};
use super::page::Page;
use super::{image, inspector, map, palette, placement, tools, trace, update, verdict};
use crate::context::Context;
use crate::loading::systems;
use crate::msg::Msg;
use crate::navigation::Destination;
use crate::review::entry::review_button;
use crate::screens::{Input, Region, Screen, Stages};
use crate::share::model::ExportFormat;
use crate::shell::model::{Selection, Tab, Ui};
use crate::verdict::model::Guarantees;
use crate::widgets::dom::El;

/// The URL fragment that opens [`EMPTY_DESIGN`].
pub const BUILD_FRAGMENT: &str = "#build";
/// The empty canvas. Its latency is that of one data center.
pub const EMPTY_DESIGN: &str =
    r#"{"version": 1, "duration": "120s", "network": {"latency": "500us"}, "systems": []}"#;

/// The Build page. It has an editor while a design is open.
#[derive(Default)]
struct BuildScreen {
    editor: Option<Editor>,
}

/// Creates the screen. Its part must have loaded.
pub fn new_screen() -> Box<dyn Screen> {
    Box::<BuildScreen>::default()
}

impl Screen for BuildScreen {
    fn update(&mut self, msg: Msg, stages: &Stages<'_>, cx: &mut Context) {
        if let (Some(editor), Msg::Build(msg)) = (&mut self.editor, msg) {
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
        let page = &Page { editor, run, comparison, ui, stage, refs, dispatch, map_size: surfaces.map_size };
        match region {
            Region::Rail => Some(palette::palette(page)),
            Region::MainAction => (can_edit(ui) && run.suspended.is_empty()).then(|| review_button(dispatch)),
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
            Region::Inspector => inspector::inspector(page),
            Region::SidePanel => Some(trace::side::side_panel(page, editor.trace.as_ref()?)),
            _ => None,
        }
    }

    fn translate_input(&self, input: Input<'_>, ui: &Ui) -> Option<Msg> {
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
        fork_changed
            | interior.is_some_and(|interior| interior.draw(session, wall_ms, stages.surfaces.pixel_ratio))
    }

    fn export(&self, format: ExportFormat, stages: &Stages<'_>, cx: &mut Context) -> bool {
        let is_map = self.editor.is_some()
            && cx.run.scenario.moments.is_empty()
            && matches!(format, ExportFormat::StagePng | ExportFormat::StageSvg);
        if is_map {
            image::save(stages, cx, format);
        }
        is_map
    }
}

/// Grades the end-to-end guarantees and the objectives, if the run is a design's.
pub fn design_guarantees(experiment: &netsplit_lab::Experiment) -> Option<Guarantees> {
    experiment.document().is_design().then(|| {
        let mut guarantees = Guarantees::default();
        guarantees.list = on_demand!(part::BUILD, verdict::end_to_end_guarantees(experiment));
        guarantees
    })
}

/// Lists the labels of a design's parts.
pub(crate) fn part_labels(scenario: &Scenario) -> String {
    on_demand!(part::BUILD, {
        let parts = scenario.design().unwrap_or_default().parts;
        parts.iter().map(Part::label).collect::<Vec<_>>().join(", ")
    })
}

/// Returns whether a document that has not been validated yet may contain a design.
pub fn mentions_design(document: &str) -> bool {
    document.contains("\"systems\"") || document.contains("\"architecture\"")
}

/// Returns the existing systems that a design has as parts. That includes those of its comparison.
pub fn member_systems(scenario: &Scenario) -> Vec<&'static str> {
    let find = |scenario: &Scenario| {
        let mut design = scenario.design().unwrap_or_default();
        let mut parts = design.parts.clone();
        if let Some(compare) = &scenario.compare {
            for (key, value) in &compare.params {
                design.set(key, value);
            }
            parts.append(&mut design.parts);
        }
        systems_of(&parts)
    };
    on_demand!(part::BUILD, find(scenario))
}

/// Returns the page's parts with the messages for validating a design that names these systems.
pub fn parts_for_systems(names: &mut dyn Iterator<Item = &str>) -> Vec<&'static str> {
    let part_of = |name: &str| match designs().find(name) {
        Some(decl) => folder(decl.pattern.as_ref()?, &decl.algorithm.id),
        None => Some(part::CATALOG),
    };
    on_demand!(part::BUILD, names.filter_map(part_of).collect())
}

/// Returns the existing systems that these parts run.
pub fn systems_of(parts: &[Part]) -> Vec<&'static str> {
    let algorithms = parts.iter().filter_map(|part| algorithm_of(&part.system));
    algorithms.flat_map(|(pattern, id)| systems::for_algorithm(pattern, id)).collect()
}

/// Returns the ids of the pattern and the algorithm of the existing system with this name or product name.
fn algorithm_of(system: &str) -> Option<(&'static str, &'static str)> {
    let decl = designs().find(system)?;
    Some((decl.pattern.as_ref()?, &decl.algorithm.id))
}

/// Declares a design's settings under their dotted names, such as `checkout.workers`.
pub fn design_params(scenario: &Scenario) -> Vec<ParamDecl> {
    let declare = |scenario: &Scenario| scenario.design().unwrap_or_default().params(designs());
    on_demand!(part::BUILD, declare(scenario))
}
