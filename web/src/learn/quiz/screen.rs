//! Holds the playhead at a question, and records the answers.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{for_grading, scorm_package};
use serde_json::json;

use super::entry::QuizMsg;
use super::view::{question_card, score};
use crate::learn::lesson::report::{report_completion, send_lesson_event};
use crate::learn::lesson::result::copy_result_link;
use crate::session::context::Context;
use crate::session::course::model::ActiveLesson;
use crate::session::course::result::ResultCard;
use crate::session::course::store;
use crate::session::intent::FeatureMsg;
use crate::session::intent::overlay::Toast;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::navigation::dialog::show_run_title;
use crate::session::save_status::start_over_button;
use crate::session::simulation::Session;
use crate::ui::browser;
use crate::ui::util::format::file_stem;
use crate::ui::widgets::dom::El;
use crate::workbench::screen::{Region, Screen, Stages};

/// The question at the playhead.
#[derive(Clone, Copy, Default)]
pub struct OpenQuestion {
    pub step: usize,
    time: u64,
    pub choice: Option<usize>,
    /// Whether the correct answer is shown. A presenter can show it without choosing one.
    pub is_revealed: bool,
    /// Whether the reader can continue without an answer.
    pub is_optional: bool,
    is_dismissed: bool,
}

struct Quiz {
    /// The questions, as the steps of a lesson.
    lesson: ActiveLesson,
    /// The index of each step's moment.
    moments: Vec<usize>,
    /// Those of `moments` whose question is a prediction.
    predictions: Vec<usize>,
    /// Those of `predictions` whose outcome is still hidden. The title is hidden too, until there are none.
    unseen_predictions: Vec<usize>,
    open_question: Option<OpenQuestion>,
}

#[derive(Default)]
struct QuizScreen {
    quiz: Option<Quiz>,
    hides_title: bool,
}

pub fn new_screen() -> Box<dyn Screen> {
    browser::add_style_sheet(include_str!("../../../../static/css/quiz.css"));
    Box::<QuizScreen>::default()
}

/// Returns the session if its questions apply. After a change to the run, the answers may be wrong.
fn asking_session(cx: &Context) -> Option<&Session> {
    let session = cx.run.session.as_ref().filter(|it| it.scenario.has_questions())?;
    let is_original = !session.differs_from_story() && session.original_story.is_none();
    (is_original && !session.narration.is_edited && cx.ui.narrates(&cx.run)).then_some(session)
}

/// An author's preview neither reads nor writes saved answers.
fn is_preview(cx: &Context) -> bool {
    !cx.run.suspended.is_empty()
}

impl Quiz {
    fn open(cx: &Context) -> Option<Self> {
        let mut story = Scenario::clone(&asking_session(cx)?.scenario);
        story.view.clear_cursor();
        let moments = (0..story.moments.len()).filter(|index| story.question(*index).is_some()).collect();
        let predictions: Vec<usize> =
            (0..story.moments.len()).filter(|index| story.is_prediction(*index)).collect();
        let mut lesson = ActiveLesson::with_steps(&story, for_grading(&story)?);
        if lesson.result.is_some() {
            cx.dispatch.emit(PlaybackMsg::PauseAt(story.duration.0).into());
        } else if !is_preview(cx) {
            store::load(&mut lesson);
        }
        lesson.result.get_or_insert_with(ResultCard::default);
        Some(Self {
            lesson,
            moments,
            unseen_predictions: predictions.clone(),
            predictions,
            open_question: None,
        })
    }

    fn shows_shared_result(&self) -> bool {
        self.lesson.result.as_ref().is_some_and(|card| card.shared.is_some())
    }

    /// Notes each prediction whose outcome the reader may know by now, because they have answered it or gone past it.
    fn note_passed_predictions(&mut self, cx: &Context) {
        let Some(session) = asking_session(cx) else { return self.unseen_predictions.clear() };
        let times = session.lookahead.as_ref().map_or(&[][..], |it| &it.moment_times);
        let ended =
            self.open_question.filter(|it| it.is_revealed || it.is_dismissed).map(|it| self.moments[it.step]);
        let is_passed =
            |index: usize| times.get(index).and_then(|it| it.at()).is_some_and(|at| at < session.now());
        self.unseen_predictions.retain(|index| ended != Some(*index) && !is_passed(*index));
    }

    /// Returns whether the reader has skipped every question, and so has no score.
    fn is_skipped(&self) -> bool {
        self.predictions == self.moments && self.lesson.displayed_attempt().next_step() == 0
    }

    /// Pauses at a question, and returns to one that was passed although it requires an answer.
    fn follow_playhead(&mut self, cx: &mut Context) {
        let Some(session) = asking_session(cx) else { return self.open_question = None };
        let now = session.seek_target.unwrap_or(session.now());
        // In a presentation, the clicker's first press reveals the answer and its second moves on.
        if let Some(open_question) =
            self.open_question.as_mut().filter(|it| cx.ui.presenting && !it.is_revealed && now > it.time)
        {
            open_question.is_revealed = true;
            return pause_at(open_question.time, cx);
        }
        let may_skip = cx.ui.presenting || self.shows_shared_result();
        let Some(due) = self.due_question(session, now, may_skip) else {
            self.open_question.take_if(|it| it.time != now);
            return;
        };
        if self.open_question.is_none_or(|it| it.step != due.step) {
            self.open_question = Some(due);
            // An embed must not take the focus from its host page.
            cx.focus.pending_selector = browser::document().has_focus().unwrap_or(false).then_some(".quiz");
            pause_at(due.time, cx);
        } else if due.time < now {
            cx.show_toast(Toast::notice(translate("quiz-answer-first", &[]), 3000.0));
            pause_at(due.time, cx);
        }
    }

    /// Returns the first question that is at `now`, or that is before it and still requires an answer.
    fn due_question(&self, session: &Session, now: u64, may_skip: bool) -> Option<OpenQuestion> {
        self.moments.iter().enumerate().find_map(|(step, index)| {
            let time = session.lookahead.as_ref()?.moment_times.get(*index)?.at()?;
            // A learning platform records the attempt only once every question has an answer.
            let is_optional = self.predictions.contains(index) && !store::is_hosted();
            let needs_answer = !may_skip && !is_optional && !self.lesson.attempt.steps[step].done;
            // Two questions at the same time take turns.
            let had_its_turn = self.open_question.is_some_and(|it| {
                it.time == time && (step < it.step || (step == it.step && it.is_dismissed))
            });
            let is_due = (time == now && !had_its_turn) || (time < now && needs_answer);
            is_due.then_some(OpenQuestion { step, time, is_optional, ..OpenQuestion::default() })
        })
    }

    fn answer(&mut self, choice: usize, cx: &mut Context) {
        let Some(open_question) = self.open_question.as_mut().filter(|it| !it.is_revealed) else { return };
        (open_question.choice, open_question.is_revealed, self.lesson.step_index) =
            (Some(choice), true, open_question.step);
        (cx.ui.toast, cx.focus.pending_selector) = (None, Some(".quiz footer .btn"));
        // An answer is not recorded if the reader may already have seen the outcome.
        let is_late =
            open_question.is_optional && !self.unseen_predictions.contains(&self.moments[open_question.step]);
        if is_late || self.shows_shared_result() {
            return;
        }
        let lesson = &mut self.lesson;
        if !is_preview(cx) {
            store::refresh(lesson);
        }
        lesson.record_answer(choice);
        lesson.record_completed_step();
        if is_preview(cx) {
            return;
        }
        store::save(lesson);
        let is_right =
            lesson.step().question.as_ref().and_then(|it| it.answers.get(choice)).is_some_and(|it| it.right);
        send_lesson_event(
            cx,
            "answer",
            json!({ "step": lesson.step_index + 1, "chosen": choice + 1, "right": is_right }),
        );
        if let Some(progress) = store::hosted_progress(lesson) {
            send_lesson_event(cx, "progress", progress);
        }
        if lesson.is_last_step() {
            report_completion(cx);
        }
    }
}

/// Moves the playhead at once, so that no frame gives the outcome away. The message then refreshes the page.
fn pause_at(time: u64, cx: &mut Context) {
    cx.run.update_playback(PlaybackMsg::PauseAt(time));
    cx.dispatch.emit(PlaybackMsg::PauseAt(time).into());
}

fn save_package(cx: &mut Context) -> Option<()> {
    let session = cx.run.session.as_ref()?;
    // The questions are about the story's own run, whatever the reader has changed since.
    let mut document = cx.ui.lesson.as_ref().map_or(&session.scenario, |active| &active.document).clone();
    document.set_asks_predictions(true);
    let site = browser::base_url();
    let package = scorm_package(&document, &for_grading(&document)?, &site);
    browser::download_bytes(&package, &format!("{}-scorm.zip", file_stem(&document.title))).then_some(())?;
    cx.show_toast(Toast::notice(translate("quiz-package-saved", &[("site", site)]), 10_000.0));
    Some(())
}

impl Screen for QuizScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        let Some(msg) = msg.get::<QuizMsg>().cloned() else { return };
        match (msg, &mut self.quiz) {
            (QuizMsg::SavePackage, _) => _ = save_package(cx),
            (QuizMsg::Answer(choice), Some(quiz)) => quiz.answer(choice, cx),
            (QuizMsg::Continue, Some(Quiz { open_question: Some(open_question), .. })) => {
                open_question.is_dismissed = true;
                cx.run.session.iter_mut().filter(|it| !it.finished()).for_each(Session::toggle_play);
            }
            (QuizMsg::StartOver, Some(quiz)) => {
                store::forget(&mut quiz.lesson);
                self.quiz = None;
                pause_at(0, cx);
                cx.focus.pending_selector = Some(".play");
            }
            (QuizMsg::SetName(name), Some(quiz)) => quiz.lesson.set_result_name(&name),
            (QuizMsg::CopyResultLink, Some(quiz)) => {
                copy_result_link(quiz.lesson.create_result_link(&browser::base_url()), cx)
            }
            _ => {}
        }
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        self.quiz = self.quiz.take().or_else(|| Quiz::open(cx));
        if let Some(quiz) = &mut self.quiz {
            quiz.follow_playhead(cx);
            quiz.note_passed_predictions(cx);
        }
        let hides_title = self.quiz.as_ref().is_some_and(|quiz| !quiz.unseen_predictions.is_empty());
        cx.run.screen_layout.neutral_title_id = hides_title.then_some("quiz-neutral-title");
        if self.hides_title != hides_title {
            self.hides_title = hides_title;
            show_run_title(cx);
        }
    }

    fn poll(&mut self, _wall_ms: f64, _budget_ms: f64, _stages: &Stages<'_>, cx: &mut Context) -> bool {
        self.quiz.iter_mut().for_each(|quiz| quiz.follow_playhead(cx));
        false
    }

    fn invalidate(&mut self, is_new_run: bool) {
        if is_new_run {
            self.quiz = None;
        }
    }

    fn view(&self, region: Region<'_>, _stages: &Stages<'_>, cx: &Context) -> Option<El> {
        let quiz = self.quiz.as_ref()?;
        match region {
            Region::StoryCard => question_card(
                &quiz.lesson.lesson,
                quiz.open_question.filter(|it| !it.is_dismissed)?,
                &cx.dispatch,
            ),
            Region::Actions if store::is_kept_by_embed() && quiz.lesson.has_progress() && !is_preview(cx) => {
                Some(start_over_button(&cx.dispatch, QuizMsg::StartOver))
            }
            Region::StoryScore if !cx.ui.presenting && !quiz.is_skipped() => {
                score(&quiz.lesson, &cx.dispatch)
            }
            _ => None,
        }
    }
}
