//! The state of the comparison and the messages that change it.
//!
//! Run A is the open run. Run B, the session's `second_run`, differs from it in one setting. A *spec* is the
//! scenario's `compare` section, which describes that difference.

use std::rc::Rc;

use netsplit_lab::batch::compare::describe_divergence;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::{Frame, Nanos};
use serde_json::Value;

use crate::session::intent::FeatureMsg;
use crate::session::intent::overlay::Toast;
use crate::session::intent::selection::Selection;
use crate::session::run::actions::Effects;
use crate::session::run::model::{Run, error_toast};
use crate::session::settings::difference::{self, Difference};
use crate::session::simulation::Session;
use crate::session::simulation::panels::ViolationKind;
use crate::session::simulation::second_run::ComparisonResults;
use crate::workbench::stage::render::Renderer;
use crate::workbench::stage::theme::Theme;

/// The minimum time between recomputing the results during playback (wall-clock ms).
const RESULTS_INTERVAL_MS: f64 = 700.0;

/// How long the description of a divergence or a violation stays on screen (wall-clock ms).
const NOTICE_DURATION_MS: f64 = 12_000.0;

/// A user action on the comparison.
#[derive(Clone, Debug, PartialEq)]
pub enum CompareMsg {
    /// Starts or ends the comparison.
    Toggle,
    /// Selects the setting that differs, by its [`Difference::id`].
    SetDifference(String),
    /// Sets run B's value for that setting.
    SetValue(Value),
    /// Seeks to the first event at which the runs differ.
    GoToDivergence,
    /// Seeks to one of run B's violations, which occurs at `time`. `index` counts the violations of
    /// that `kind`.
    GoToFinding { index: usize, kind: ViolationKind, time: Nanos },
    /// A click on run B's stage, relative to its top left corner (px).
    ClickStage { x: f64, y: f64 },
}

impl FeatureMsg for CompareMsg {}

/// The display state of a comparison: run B's stage and the results for both runs.
#[derive(Default)]
pub struct Comparison {
    /// Run B's frame at the playhead.
    pub frame: Frame,
    /// The layout and renderer of run B's stage.
    pub renderer: Renderer,
    /// The metrics and verdicts of both runs so far.
    pub results: Option<Rc<ComparisonResults>>,
    /// When `results` was last computed (wall-clock ms).
    results_updated_ms: f64,
}

impl Comparison {
    /// Clears the state for a new comparison, which is drawn in `theme`.
    pub fn reset(&mut self, theme: &Theme) {
        *self = Self::default();
        self.renderer.set_theme(theme.clone());
    }

    /// Recomputes the results. While the runs advance, this happens at most every [`RESULTS_INTERVAL_MS`].
    pub fn refresh_results(&mut self, session: &Session, wall_ms: f64) {
        let is_advancing =
            session.playback.playing || session.seek_target.is_some() || session.is_catching_up();
        let interval_has_passed = wall_ms - self.results_updated_ms > RESULTS_INTERVAL_MS;
        if self.results.is_none() || !is_advancing || interval_has_passed {
            self.results = session.comparison_results().map(Rc::new);
            self.results_updated_ms = wall_ms;
        }
    }
}

impl Run {
    /// Applies a comparison message to the session.
    pub fn update_comparison(&mut self, msg: &CompareMsg) -> Effects {
        let Some(session) = self.session.as_mut() else { return Effects::default() };
        let catalog = *self.catalog;
        let scenario = session.experiment().document();
        let mut fallbacks = Vec::new().into_iter();
        let spec = match msg {
            CompareMsg::Toggle if session.second_run().is_some() => {
                session.stop_comparison();
                return Effects::run_changed();
            }
            CompareMsg::Toggle => {
                fallbacks = difference::suggested_comparisons(catalog, scenario).into_iter();
                session
                    .previous_settings
                    .clone()
                    .or_else(|| session.compare_spec().cloned())
                    .or_else(|| fallbacks.next())
            }
            CompareMsg::SetDifference(id) => {
                let spec = Difference::from_id(id)
                    .and_then(|difference| difference::default_comparison(catalog, scenario, &difference));
                if *id == Difference::Algorithm.id() {
                    fallbacks = difference::algorithm_comparisons(catalog, scenario).into_iter();
                }
                session.chosen_difference = Difference::from_id(id);
                spec
            }
            CompareMsg::SetValue(value) => {
                let Some(difference) = session.difference() else { return Effects::default() };
                Some(difference::with_value(scenario, &difference, value))
            }
            CompareMsg::GoToDivergence => return seek_to_divergence(session),
            CompareMsg::GoToFinding { index, kind, time } => {
                let description = session.describe_second_run_finding(*index, *kind);
                self.pause_at(*time);
                let effects =
                    description.map(|text| Effects::notice(text, NOTICE_DURATION_MS)).unwrap_or_default();
                return Effects { select: Some(Selection::None), ..effects };
            }
            // `update_comparison` handles clicks, because they need the stage's layout.
            CompareMsg::ClickStage { .. } => return Effects::default(),
        };
        let Some(spec) = spec else { return Effects::run_changed() };
        session.previous_settings = None;
        let has_other_algorithm = spec.algorithm.is_some();
        let mut result = session.start_comparison(spec);
        // Try the fallbacks in turn. If all of them fail too, report the first failure.
        for fallback in fallbacks {
            if result.is_ok() {
                break;
            }
            result = session.start_comparison(fallback).or(result);
        }
        match result {
            Ok(()) => Effects { comparison_started: true, ..Effects::run_changed() },
            Err(problems) => {
                // A rejected edit leaves the previous run B in place.
                session.rejected_comparisons += 1;
                let is_edit = matches!(msg, CompareMsg::SetDifference(_) | CompareMsg::SetValue(_));
                let notice = |id| Toast::notice(translate(id, &[]), NOTICE_DURATION_MS);
                let toast = Some(match msg {
                    CompareMsg::SetDifference(_) if has_other_algorithm => notice("compare-no-algorithm"),
                    CompareMsg::SetValue(_) if has_other_algorithm => notice("compare-unfit-algorithm"),
                    _ => error_toast(&problems),
                });
                Effects { comparison_started: is_edit, toast, ..Effects::run_changed() }
            }
        }
    }
}

/// Pauses at the first event that differs between the runs and describes it in a toast.
fn seek_to_divergence(session: &mut Session) -> Effects {
    session.playback.set_playing(false);
    let text = match session.both_runs().and_then(|runs| runs.divergence()) {
        Some(divergence) => {
            session.go_to_event(divergence.event, divergence.time);
            describe_divergence(&divergence)
        }
        None => translate("beside-same", &[]),
    };
    Effects::notice(text, NOTICE_DURATION_MS)
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;

    use super::*;
    use crate::workbench::branches::model::BranchMsg;

    fn raft_run() -> Run {
        let mut session = Session::open(default_scenario("leader_election", "raft")).expect("valid");
        let unlimited_ms = f64::MAX;
        session.seek_eagerly(1_000_000_000, unlimited_ms, || 0.0);
        Run::with_session(session)
    }

    #[test]
    fn branch_can_be_forked_renamed_switched_and_deleted() {
        let mut run = raft_run();
        let Some(Selection::Branch(id)) = run.update_branches(&BranchMsg::Fork).select else {
            panic!("no branch")
        };
        assert_eq!(
            run.update_branches(&BranchMsg::Rename { id, name: "what if".to_owned() }),
            Effects::run_changed()
        );
        let main =
            run.session.as_ref().and_then(|session| session.branch_info(id)?.parent).expect("a parent");
        let duplicate_name = run.update_branches(&BranchMsg::Rename { id: main, name: "what if".to_owned() });
        assert!(
            duplicate_name.toast.is_some_and(|toast| toast.text.starts_with("That name is already taken"))
        );
        assert!(run.update_branches(&BranchMsg::Switch(main)).branch_switched);
        assert!(run.update_branches(&BranchMsg::Delete(id)).branch_switched);
        assert!(run.session.as_ref().is_some_and(|session| session.branch_info(id).is_none()));
    }

    #[test]
    fn comparison_can_be_started_changed_and_ended() {
        let mut run = raft_run();
        assert!(run.update_comparison(&CompareMsg::Toggle).comparison_started && run.is_comparing());
        let mut comparison = Comparison::default();
        comparison.refresh_results(run.session.as_ref().expect("open"), 0.0);
        assert!(comparison.results.is_some());
        assert!(run.update_comparison(&CompareMsg::SetDifference("nodes".to_owned())).comparison_started);
        assert!(run.update_comparison(&CompareMsg::SetValue(7.into())).comparison_started);
        assert!(run.update_comparison(&CompareMsg::GoToDivergence).toast.is_some());
        let effects = run.update_comparison(&CompareMsg::Toggle);
        assert!(!effects.comparison_started && effects.run_changed && !run.is_comparing());
        assert_eq!(Run::default().update_comparison(&CompareMsg::Toggle), Effects::default());
    }
}
