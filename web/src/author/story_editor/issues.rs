//! Finds the parts of a draft that are unfinished, or that no longer fit the run.

use netsplit_lab::i18n::text::translate;

use super::compose::{complete_question, is_blank, is_in_replay, is_too_late};
use super::editor::Editor;
use super::entry::Page;
use crate::ui::util::format;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IssueKind {
    /// The page cannot be shown in this run.
    Impossible,
    /// The run has changed, so the page may be wrong. The story can still be shared.
    Unchecked,
    Unfinished,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Issue {
    pub page: Page,
    pub kind: IssueKind,
    pub text: String,
}

impl Editor {
    /// Lists the issues page by page, each page's most serious one first.
    pub fn issues(&self) -> Vec<Issue> {
        let moments = (0..self.draft.moments.len()).map(Page::Moment);
        [Page::Start]
            .into_iter()
            .chain(moments)
            .chain([Page::Ending])
            .flat_map(|page| self.issues_of(page))
            .collect()
    }

    /// Returns the id of the message that says why the replay's moment with this index will not appear.
    pub fn replay_warning(&self, index: usize) -> Option<&'static str> {
        let (moments, story) = (&self.draft.ending.as_ref()?.active_replay()?.moments, &self.composed.story);
        if is_too_late(&moments[index], story) {
            return Some("author-replay-late");
        }
        let position = moments[..index].iter().filter(|it| is_in_replay(it, story)).count();
        let is_missed = is_in_replay(&moments[index], story) && self.outcomes[1].misses(position);
        is_missed.then_some("author-replay-missed")
    }

    pub fn issues_of(&self, page: Page) -> Vec<Issue> {
        use IssueKind::{Impossible, Unchecked, Unfinished};
        let number = if let Page::Moment(index) = page { index + 1 } else { 0 };
        let mut issues = Vec::new();
        let mut add = |applies: bool, kind, id: &str, detail: &str| {
            if applies {
                let args = [("number", number.to_string()), ("detail", detail.to_owned())];
                issues.push(Issue { page, kind, text: translate(id, &args) });
            }
        };
        let reason = self.composed.rejected.iter().find(|it| it.0 == page).map_or("", |it| &it.1);
        match (page, &self.draft.ending) {
            (Page::Start, _) => {
                add(!reason.is_empty(), Impossible, "author-issue-invalid-story", reason);
                add(self.draft.moments.is_empty(), Unfinished, "author-issue-empty", "");
            }
            (Page::Moment(index), _) => {
                let moment = &self.draft.moments[index];
                let end = format::duration(self.end());
                add(is_too_late(moment, &self.composed.story), Impossible, "author-issue-late", &end);
                add(!reason.is_empty(), Impossible, "author-issue-invalid", reason);
                add(moment.is_missed, Impossible, "author-issue-never", "");
                for subject in &moment.moment.spotlight.subjects {
                    add(self.removed_nodes.contains(subject), Impossible, "author-issue-subject", subject);
                }
                add(moment.is_unchecked, Unchecked, "author-issue-changed", "");
                add(is_blank(&moment.moment.text), Unfinished, "author-issue-caption", "");
                let lacks_subject = moment.moment.spotlight.subjects.is_empty()
                    && !is_blank(&moment.moment.spotlight.callout);
                add(lacks_subject, Unfinished, "author-issue-callout", "");
                if let Some(Err(id)) = moment.active_question().map(complete_question) {
                    add(true, Unfinished, id, "");
                }
            }
            (Page::Ending, Some(ending)) => {
                add(!reason.is_empty(), Impossible, "author-issue-invalid-ending", reason);
                add(ending.is_unchecked, Unchecked, "author-issue-changed-ending", "");
                add(is_blank(&ending.cause), Unfinished, "author-issue-cause", "");
                let replay = ending.active_replay();
                add(replay.is_some_and(|it| !it.has_changes()), Unfinished, "author-issue-replay", "");
                let headlines = [Some(&ending.headline), replay.map(|it| &it.headline)];
                let lacks = |index: usize| {
                    headlines[index].is_some_and(|it| is_blank(it)) && self.outcomes[index].text.is_empty()
                };
                add(lacks(0) || lacks(1), Unfinished, "author-issue-headline", "");
            }
            (Page::Ending, None) => {
                add(!reason.is_empty(), Impossible, "author-issue-invalid-ending", reason)
            }
        }
        issues
    }
}
