//! The state of the comparison and the messages that change it.

use std::rc::Rc;

use netsplit_lab::Frame;
use netsplit_lab::text::say;
use serde_json::Value;

use super::difference::{self, Difference};
use crate::run::actions::Effects;
use crate::run::model::{Run, error_toast};
use crate::run::session::Session;
use crate::run::session::second_run::ComparisonResults;
use crate::shell::model::Selection;
use crate::stage::render::Renderer;
use crate::stage::theme::Theme;

/// How the compared runs differ is worked out anew so often while they play (wall ms).
const RESULTS_INTERVAL_MS: f64 = 700.0;

/// What a hand does to a comparison.
#[derive(Clone, Debug, PartialEq)]
pub enum CompareMsg {
    /// Begins one, or ends it.
    Toggle,
    /// What the runs differ in, by the entry's id.
    SetDifference(String),
    /// The second run's value of that.
    SetValue(Value),
    /// To the first event that is another.
    GoToDivergence,
    /// To a violation of the second run, or to the breach of an invariant, by its place among them: when (ns).
    GoToFinding { index: usize, is_breach: bool, time: u64 },
    /// A click on the second run's stage (px).
    ClickStage { x: f64, y: f64 },
}

/// The compared run's picture and stage, and how both runs differ.
#[derive(Default)]
pub struct Comparison {
    /// Its picture at the cursor.
    pub frame: Frame,
    /// Where its nodes stand.
    pub renderer: Renderer,
    /// How the runs differ so far.
    pub results: Option<Rc<ComparisonResults>>,
    /// When that was made (wall ms).
    results_updated_ms: f64,
}

impl Comparison {
    /// One begins, in these colours.
    pub fn reset(&mut self, theme: &Theme) {
        *self = Self::default();
        self.renderer.set_theme(theme.clone());
    }

    /// Works out how the runs differ, not too often while they play.
    pub fn refresh_results(&mut self, session: &Session, wall: f64) {
        let busy = session.playback.playing || session.seek_target.is_some() || session.is_catching_up();
        if self.results.is_none() || !busy || wall - self.results_updated_ms > RESULTS_INTERVAL_MS {
            self.results = session.comparison_results().map(Rc::new);
            self.results_updated_ms = wall;
        }
    }
}

impl Run {
    /// Does something to the comparison.
    pub fn update_comparison(&mut self, msg: &CompareMsg) -> Effects {
        let Some(session) = self.session.as_mut() else { return Effects::default() };
        let catalog = *self.catalog;
        let own = session.experiment().document();
        let next = match msg {
            CompareMsg::Toggle if session.second_run().is_some() => {
                session.stop_comparison();
                return Effects::run_changed();
            }
            CompareMsg::Toggle => {
                let said = session.compare_spec().cloned();
                said.or_else(|| difference::default_comparison(catalog, own, &Difference::Algorithm))
            }
            CompareMsg::SetDifference(id) => {
                let next = Difference::from_id(id)
                    .and_then(|differs| difference::default_comparison(catalog, own, &differs));
                session.chosen_difference = Difference::from_id(id);
                next
            }
            CompareMsg::SetValue(value) => {
                let Some(differs) = session.difference() else { return Effects::default() };
                Some(difference::with_value(own, &differs, value))
            }
            CompareMsg::GoToDivergence => return seek_to_divergence(session),
            CompareMsg::GoToFinding { index, is_breach: breach, time } => {
                let words = session.describe_second_run_finding(*index, *breach);
                self.pause_at(*time);
                let said = words.map(|words| Effects::notice(words, 12_000.0)).unwrap_or_default();
                return Effects { select: Some(Selection::None), ..said };
            }
            CompareMsg::ClickStage { .. } => return Effects::default(),
        };
        let Some(next) = next else { return Effects::run_changed() };
        match session.start_comparison(next) {
            Ok(()) => Effects { comparison_started: true, ..Effects::run_changed() },
            // What stands beside it is another choice, and yet the same run as before.
            Err(problems) => Effects {
                comparison_started: !matches!(msg, CompareMsg::Toggle),
                toast: Some(error_toast(&problems)),
                ..Effects::run_changed()
            },
        }
    }
}

/// To the first event that differs.
fn seek_to_divergence(session: &mut Session) -> Effects {
    session.playback.set_playing(false);
    let words = match session.both_runs().and_then(|both| both.diverges()) {
        Some(found) => {
            session.go_to_event(found.event, found.time);
            netsplit_lab::compare::sentence(&found)
        }
        None => say("beside-same", &[]),
    };
    Effects::notice(words, 12_000.0)
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;

    use super::*;
    use crate::branches::model::BranchMsg;

    fn raft() -> Run {
        let mut session = Session::open(default_scenario("leader_election", "raft")).expect("valid");
        session.seek_eagerly(1_000_000_000, f64::MAX, || 0.0);
        Run::with_session(session)
    }

    #[test]
    fn a_branch_is_made_named_shown_and_gone() {
        let mut run = raft();
        let Some(Selection::Branch(id)) = run.update_branches(&BranchMsg::Fork).select else {
            panic!("no branch")
        };
        assert_eq!(
            run.update_branches(&BranchMsg::Rename { id, name: "what if".to_owned() }),
            Effects::run_changed()
        );
        let main =
            run.session.as_ref().and_then(|session| session.branch_info(id)?.parent).expect("a parent");
        let taken = run.update_branches(&BranchMsg::Rename { id: main, name: "what if".to_owned() });
        assert!(taken.toast.is_some_and(|said| said.text.starts_with("Another branch")));
        assert!(run.update_branches(&BranchMsg::Switch(main)).branch_switched);
        assert!(run.update_branches(&BranchMsg::Delete(id)).branch_switched);
        assert!(run.session.as_ref().is_some_and(|session| session.branch_info(id).is_none()));
    }

    #[test]
    fn two_runs_are_laid_beside_each_other_and_parted() {
        let mut run = raft();
        assert!(run.update_comparison(&CompareMsg::Toggle).comparison_started && run.is_comparing());
        let mut comparison = Comparison::default();
        comparison.refresh_results(run.session.as_ref().expect("open"), 0.0);
        assert!(comparison.results.is_some());
        assert!(run.update_comparison(&CompareMsg::SetDifference("nodes".to_owned())).comparison_started);
        assert!(run.update_comparison(&CompareMsg::SetValue(7.into())).comparison_started);
        assert!(run.update_comparison(&CompareMsg::GoToDivergence).toast.is_some());
        let done = run.update_comparison(&CompareMsg::Toggle);
        assert!(!done.comparison_started && done.run_changed && !run.is_comparing());
        assert_eq!(Run::default().update_comparison(&CompareMsg::Toggle), Effects::default());
    }
}
