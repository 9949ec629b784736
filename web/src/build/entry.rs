//! The link to the Build page, and the calls into it.
//!
//! The calls go through function pointers, and happen only for designs. That lets `xtask::split` move the
//! editor into a part that is downloaded with the first design.

use std::hint::black_box;

use netsplit_lab::catalog::design::designs;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::catalogue::ParamDecl;

use super::model::BuildMsg;
use super::page::Page;
use super::{image, inspector, map, palette, trace, update, verdict};
use crate::app::App;
use crate::loading::systems;
use crate::share::export::ExportFormat;
use crate::widgets::dom::El;

/// The name of the part with the editor. Loading it also loads [`DESIGN_PART`].
pub const BUILD_PART: &str = "build";
/// The name of the part that reads and runs designs.
pub const DESIGN_PART: &str = "design";
/// The URL fragment that opens [`EMPTY_DESIGN`].
pub const BUILD_FRAGMENT: &str = "#build";
/// The empty canvas. Its latency is that of one data center.
pub const EMPTY_DESIGN: &str =
    r#"{"version": 1, "duration": "120s", "network": {"latency": "500us"}, "systems": []}"#;

/// A place in the page that a design fills.
#[derive(Clone, Copy)]
pub enum Region {
    Palette,
    /// The map of the first or the second run of a comparison.
    Map(usize),
    Verdict,
    Inspector,
    /// The panel beside a request's trace.
    TraceSide,
    /// The timeline's lane of response times, for the first or the second run.
    Requests(usize),
}

impl App {
    /// Handles a message from the Build page.
    pub fn update_build(&mut self, msg: BuildMsg) {
        black_box::<fn(&mut Self, BuildMsg)>(update::update)(self, msg);
    }

    /// Brings the editor up to date with the run. It exists only while a design is open.
    pub fn refresh_build(&mut self) {
        if self.run.scenario.is_design() {
            black_box::<fn(&mut Self)>(update::refresh)(self);
        } else {
            self.build = None;
        }
    }

    /// Draws the inside of the open card, if there is one. Returns whether the page needs to render.
    pub fn draw_build(&mut self, wall_ms: f64) -> bool {
        self.build.is_some() && black_box::<fn(&mut Self, f64) -> bool>(update::draw)(self, wall_ms)
    }

    /// Saves the map of the open design as an image in this format.
    pub fn export_build(&mut self, format: ExportFormat) {
        black_box::<fn(&mut Self, ExportFormat)>(image::save)(self, format);
    }

    /// Renders a region, or returns `None` if it has its usual content.
    pub fn view_build(&self, region: Region) -> Option<El> {
        let Self { run, comparison, ui, stage, refs, dispatch, .. } = self;
        let editor = self.build.as_deref()?;
        let page =
            Page { editor, run, comparison, ui, stage, refs, dispatch, map_size: self.surfaces.map_size };
        black_box::<fn(&Page<'_>, Region) -> Option<El>>(view)(&page, region)
    }
}

fn view(page: &Page<'_>, region: Region) -> Option<El> {
    match region {
        Region::Palette => Some(palette::palette(page)),
        Region::Map(run) => map::map_view(page, run),
        Region::Verdict => trace::counts::counts_strip(page).or_else(|| Some(verdict::verdict_strip(page))),
        Region::Requests(run) => Some(trace::lane::request_lane(page, run)),
        Region::Inspector => inspector::inspector(page),
        Region::TraceSide => Some(trace::side::side_panel(page, page.editor.trace.as_ref()?)),
    }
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
        parts
            .iter()
            .filter_map(|part| algorithm_of(&part.system))
            .flat_map(|(pattern, id)| systems::for_algorithm(pattern, id))
            .collect()
    };
    black_box::<fn(&Scenario) -> Vec<&'static str>>(find)(scenario)
}

/// Returns the ids of the pattern and the algorithm of the existing system with this name or product name.
fn algorithm_of(system: &str) -> Option<(&'static str, &'static str)> {
    let decl = designs().find(system)?;
    Some((decl.pattern.as_ref()?, &decl.algorithm.id))
}

/// Declares a design's settings under their dotted names, such as `checkout.workers`.
pub fn design_params(scenario: &Scenario) -> Vec<ParamDecl> {
    let declare = |scenario: &Scenario| scenario.design().unwrap_or_default().params(designs());
    black_box::<fn(&Scenario) -> Vec<ParamDecl>>(declare)(scenario)
}
