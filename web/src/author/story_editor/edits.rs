//! Applies an [`Edit`] to a draft.

use netsplit_lab::Nanos;
use netsplit_lab::scenario::lesson::{Answer, Question};
use netsplit_lab::scenario::{Duration, Params, limits};
use serde_json::Value;

use super::draft::{Draft, DraftEnding, DraftMoment, Replay};
use super::entry::{Edit, Field, Page};

pub const MIN_ANSWERS: usize = 2;

impl Draft {
    /// Applies an edit while `page` is selected. Returns the page to select next.
    pub fn apply(&mut self, page: Page, edit: Edit) -> Page {
        match (page, edit) {
            (_, Edit::Type(Field::Title, text)) => self.title = text,
            (_, Edit::AddMoment(time)) if self.moments.len() < limits::MOMENTS => {
                return self.insert(DraftMoment::at(time));
            }
            (_, Edit::EndAt(time)) if self.end_at != time.map(Duration) => {
                self.end_at = time.map(Duration);
                self.ending.iter_mut().for_each(|ending| ending.is_unchecked = true);
                // The author should see the result that the story now ends with.
                return time.map_or(page, |_| Page::Ending);
            }
            (_, Edit::EndAt(_)) => {}
            // Of two moments at the same time, a reader would see only one.
            (Page::Moment(index), Edit::MoveMoment(time))
                if self.moment_at(time).is_none_or(|it| it == index) =>
            {
                let mut moved = self.moments.remove(index);
                (moved.moment.at, moved.moment.when) = (Some(Duration(time)), None);
                return self.insert(DraftMoment { found_at: None, is_missed: false, ..moved });
            }
            (Page::Moment(index), Edit::Delete) => {
                self.moments.remove(index);
                return self
                    .moments
                    .len()
                    .checked_sub(1)
                    .map_or(Page::Start, |last| Page::Moment(index.min(last)));
            }
            (Page::Moment(index), edit) => _ = self.moments[index].apply(edit),
            (Page::Ending, Edit::Delete) => self.ending = None,
            (Page::Ending, edit) => _ = self.ending.get_or_insert_default().apply(edit),
            (Page::Start, _) => {}
        }
        page
    }

    /// Returns the index of the moment that occurs at `time`.
    pub fn moment_at(&self, time: Nanos) -> Option<usize> {
        self.moments.iter().rposition(|moment| !moment.is_missed && moment.time() == Some(time))
    }

    fn insert(&mut self, new: DraftMoment) -> Page {
        let index = self.moments.iter().position(|it| it.time() > new.time()).unwrap_or(self.moments.len());
        self.moments.insert(index, new);
        Page::Moment(index)
    }
}

impl DraftMoment {
    /// Returns `None` if the edit does not apply.
    fn apply(&mut self, edit: Edit) -> Option<()> {
        let subjects = &mut self.moment.spotlight.subjects;
        match edit {
            Edit::Type(Field::Caption, text) => self.moment.text = text,
            Edit::Type(Field::Label, text) => self.moment.label = text,
            Edit::Type(Field::Callout, text) => self.moment.spotlight.callout = text,
            Edit::Confirm => self.is_unchecked = false,
            Edit::ToggleSubject(id) if subjects.contains(&id) => subjects.retain(|other| *other != id),
            Edit::ToggleSubject(id) if subjects.len() < limits::SUBJECTS => subjects.push(id),
            Edit::PointAt(index) => subjects.get_mut(..=index)?.rotate_right(1),
            Edit::SetBoard(id) => self.moment.spotlight.board = Some(id),
            Edit::ToggleQuestion if self.moment.question.is_some() => self.is_question_off ^= true,
            Edit::ToggleQuestion => {
                self.moment.question =
                    Some(Question { answers: vec![Answer::default(); MIN_ANSWERS], ..Question::default() })
            }
            _ => edit_question(self.moment.question.as_mut()?, edit)?,
        }
        Some(())
    }
}

fn edit_question(question: &mut Question, edit: Edit) -> Option<()> {
    let answers = &mut question.answers;
    match edit {
        Edit::Type(Field::Question, text) => question.text = text,
        Edit::Type(Field::Answer(index), text) => answers.get_mut(index)?.text = text,
        Edit::Type(Field::Why(index), text) => answers.get_mut(index)?.why = text,
        Edit::AddAnswer if answers.len() < limits::ANSWERS => answers.push(Answer::default()),
        Edit::RemoveAnswer(index) if index < answers.len() => _ = answers.remove(index),
        Edit::MarkCorrect(correct) => {
            answers.iter_mut().enumerate().for_each(|(index, answer)| answer.right = index == correct)
        }
        _ => return None,
    }
    Some(())
}

impl DraftEnding {
    fn apply(&mut self, edit: Edit) -> Option<()> {
        match edit {
            Edit::Type(Field::Headline, text) => self.headline = text,
            Edit::Type(Field::Cause, text) => self.cause = text,
            Edit::Type(Field::Fix, text) => self.fix = text,
            Edit::Type(Field::Setting, text) => self.setting = text,
            Edit::Confirm => self.is_unchecked = false,
            Edit::ToggleReplay if self.replay.is_some() => self.is_replay_off ^= true,
            Edit::ToggleReplay => {
                self.replay = Some(Replay { moments: vec![DraftMoment::default()], ..Replay::default() })
            }
            // The card must not go on naming the previous setting.
            Edit::SetReplayParam(..) | Edit::SetReplayField(..) => {
                self.setting.clear();
                let replay = self.replay.as_mut()?;
                replay.apply(edit)?;
                // A copied replay's labels and callouts describe the old outcome, and the form cannot edit them.
                for draft in &mut replay.moments {
                    (draft.moment.label, draft.moment.spotlight.callout) = Default::default();
                }
                let mut texts =
                    replay.moments.iter().map(|it| &it.moment.text).chain([&replay.headline, &replay.cause]);
                self.is_unchecked |= texts.any(|text| !text.is_empty());
            }
            _ => self.replay.as_mut()?.apply(edit)?,
        }
        Some(())
    }
}

impl Replay {
    fn apply(&mut self, edit: Edit) -> Option<()> {
        let set = |settings: &mut Params, id: String, value: Option<Value>| match value {
            Some(value) => _ = settings.insert(id, value),
            None => _ = settings.remove(&id),
        };
        match edit {
            Edit::Type(Field::ReplayCaption(index), text) => self.moments.get_mut(index)?.moment.text = text,
            Edit::Type(Field::ReplayHeadline, text) => self.headline = text,
            Edit::Type(Field::ReplayCause, text) => self.cause = text,
            Edit::SetReplayParam(id, value) => set(&mut self.params, id, value),
            Edit::SetReplayField(id, value) => set(&mut self.fields, id, value),
            _ => return None,
        }
        Some(())
    }
}
