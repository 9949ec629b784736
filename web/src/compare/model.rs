//! Courses of events: branches, and the run that is laid beside the one that is shown. Plain Rust.

use std::rc::Rc;

use netsplit_lab::Frame;
use netsplit_lab::text::say;
use serde_json::Value;

use super::compare::{self, Differs};
use super::run::{Done, Run, refusal};
use super::session::{Results, Session};
use super::ui::Selection;
use crate::stage::draw::Stage;
use crate::stage::theme::Theme;

/// How the compared runs differ is worked out anew so often while they play (wall ms).
const RESULTS: f64 = 700.0;

/// What a hand does to courses of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchDeed {
    /// Another one from here on.
    Fork,
    /// Shows one, by its number.
    Show(u32),
    /// Gives one another name.
    Name(u32, String),
    /// Takes one out.
    Delete(u32),
    /// Lays one beside the one that is shown.
    Compare(u32),
}

/// What a hand does to a comparison.
#[derive(Clone, Debug, PartialEq)]
pub enum CompareDeed {
    /// Begins one, or ends it.
    Toggle,
    /// What the runs differ in, by the entry's id.
    Differs(String),
    /// The second run's value of that.
    Value(Value),
    /// To the first event that is another.
    First,
    /// To a violation of the second run, or to the breach of an invariant, by its place among them: when (ns).
    Broken(usize, bool, u64),
    /// A click on the second run's stage (px).
    Click(f64, f64),
}

/// The compared run's picture and stage, and how both runs differ.
#[derive(Default)]
pub struct Comparison {
    /// Its picture at the cursor.
    pub frame: Frame,
    /// Where its nodes stand.
    pub stage: Stage,
    /// How the runs differ so far.
    pub results: Option<Rc<Results>>,
    /// When that was made (wall ms).
    made: f64,
}

impl Comparison {
    /// One begins, in these colours.
    pub fn begin(&mut self, theme: &Theme) {
        *self = Self::default();
        self.stage.set_theme(theme.clone());
    }

    /// Works out how the runs differ, not too often while they play.
    pub fn bring(&mut self, session: &Session, wall: f64) {
        let busy = session.playback.playing || session.goal.is_some() || session.catching_up();
        if self.results.is_none() || !busy || wall - self.made > RESULTS {
            self.results = session.results().map(Rc::new);
            self.made = wall;
        }
    }
}

impl Run {
    /// Does something to courses of events.
    pub fn branch(&mut self, deed: &BranchDeed) -> Done {
        match deed {
            BranchDeed::Fork => match self.attempt(Session::fork) {
                (None, refused) => Done { changed: false, ..refused },
                (Some(id), _) => {
                    let words = say("branch-begun", &[]);
                    let selects = Some(Selection::Branch(id));
                    Done { changed: true, selects, ..Done::said(words, true, 6000.0) }
                }
            },
            BranchDeed::Show(id) => match self.attempt(|session| session.show_branch(*id)) {
                (None, refused) => refused,
                (Some(()), done) => Done { anew: true, selects: Some(Selection::Branch(*id)), ..done },
            },
            BranchDeed::Name(id, name) => {
                if self.session.as_mut().is_some_and(|session| session.rename_branch(*id, name)) {
                    return Done::changed();
                }
                let words = say("branch-not-named", &[]);
                Done { changed: true, ..Done::said(words, false, 4000.0) }
            }
            BranchDeed::Delete(id) => match self.attempt(|session| session.delete_branch(*id)) {
                (None, refused) => refused,
                (Some(()), _) => {
                    Done { changed: true, anew: true, ..Done::said(say("branch-deleted", &[]), true, 5000.0) }
                }
            },
            BranchDeed::Compare(id) => {
                let (begun, done) = self.attempt(|session| session.compare_with(*id));
                Done { begun: begun.is_some(), ..done }
            }
        }
    }

    /// Does something to the comparison.
    pub fn compare(&mut self, deed: &CompareDeed) -> Done {
        let Some(session) = self.session.as_mut() else { return Done::default() };
        let catalogue = *self.catalogue;
        let own = session.experiment().document();
        let next = match deed {
            CompareDeed::Toggle if session.beside().is_some() => {
                session.part();
                return Done::changed();
            }
            CompareDeed::Toggle => {
                let said = session.compared().cloned();
                said.or_else(|| compare::begin(catalogue, own, &Differs::Algorithm))
            }
            CompareDeed::Differs(id) => {
                let next = Differs::of_id(id).and_then(|differs| compare::begin(catalogue, own, &differs));
                session.chosen = Differs::of_id(id);
                next
            }
            CompareDeed::Value(value) => {
                let Some(differs) = session.differs() else { return Done::default() };
                Some(compare::set(own, &differs, value))
            }
            CompareDeed::First => return first(session),
            CompareDeed::Broken(index, breach, time) => {
                let words = session.broken_beside(*index, *breach);
                self.stop_at(*time);
                let said = words.map(|words| Done::said(words, false, 12_000.0)).unwrap_or_default();
                return Done { selects: Some(Selection::None), ..said };
            }
            CompareDeed::Click(..) => return Done::default(),
        };
        let Some(next) = next else { return Done::changed() };
        match session.compare(next) {
            Ok(()) => Done { begun: true, ..Done::changed() },
            // What stands beside it is another choice, and yet the same run as before.
            Err(problems) => Done {
                begun: !matches!(deed, CompareDeed::Toggle),
                said: Some(refusal(&problems)),
                ..Done::changed()
            },
        }
    }
}

/// To the first event that differs.
fn first(session: &mut Session) -> Done {
    session.playback.set_playing(false);
    let words = match session.both().and_then(|both| both.diverges()) {
        Some(found) => {
            session.go_to_event(found.event, found.time);
            netsplit_lab::compare::sentence(&found)
        }
        None => say("beside-same", &[]),
    };
    Done::said(words, false, 12_000.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_lab::default_scenario;

    fn raft() -> Run {
        let mut session = Session::open(default_scenario("leader_election", "raft")).expect("valid");
        session.return_to(1_000_000_000, f64::MAX, || 0.0);
        Run::of(session)
    }

    #[test]
    fn a_branch_is_made_named_shown_and_gone() {
        let mut run = raft();
        let Some(Selection::Branch(id)) = run.branch(&BranchDeed::Fork).selects else { panic!("no branch") };
        assert_eq!(run.branch(&BranchDeed::Name(id, "what if".to_owned())), Done::changed());
        let main = run.session.as_ref().and_then(|session| session.branch(id)?.parent).expect("a parent");
        let taken = run.branch(&BranchDeed::Name(main, "what if".to_owned()));
        assert!(taken.said.is_some_and(|said| said.text.starts_with("Another branch")));
        assert!(run.branch(&BranchDeed::Show(main)).anew);
        assert!(run.branch(&BranchDeed::Delete(id)).anew);
        assert!(run.session.as_ref().is_some_and(|session| session.branch(id).is_none()));
    }

    #[test]
    fn two_runs_are_laid_beside_each_other_and_parted() {
        let mut run = raft();
        assert!(run.compare(&CompareDeed::Toggle).begun && run.compared());
        let mut comparison = Comparison::default();
        comparison.bring(run.session.as_ref().expect("open"), 0.0);
        assert!(comparison.results.is_some());
        assert!(run.compare(&CompareDeed::Differs("nodes".to_owned())).begun);
        assert!(run.compare(&CompareDeed::Value(7.into())).begun);
        assert!(run.compare(&CompareDeed::First).said.is_some());
        let done = run.compare(&CompareDeed::Toggle);
        assert!(!done.begun && done.changed && !run.compared());
        assert_eq!(Run::default().compare(&CompareDeed::Toggle), Done::default());
    }
}
