//! The card with a question, and the score on the end card.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::teach::lesson::{Answer, FirstTryScore, Lesson};
use yew::prelude::*;

use super::entry::QuizMsg;
use super::screen::OpenQuestion;
use crate::learn::lesson::result::hand_in_form;
use crate::session::course::model::ActiveLesson;
use crate::session::course::store::is_hosted;
use crate::session::intent::Intent;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

pub fn question_card(lesson: &Lesson, asked: OpenQuestion, dispatch: &Callback<Intent>) -> Option<El> {
    let question = lesson.steps.get(asked.step)?.question.as_ref()?;
    let choice = |(index, answer): (usize, &Answer)| {
        let (class, mark) = match asked.is_revealed {
            true if answer.right => ("right", Some(icon("i-ok", "c-ok"))),
            true if asked.choice == Some(index) => ("wrong", Some(icon("i-bad", "c-bad"))),
            _ => ("", None),
        };
        el("button")
            .class(class)
            .bool_attr("disabled", asked.is_revealed)
            .emit_on_click(dispatch, QuizMsg::Answer(index))
            .child(el("i").attr("aria-hidden", true).child(char::from(b'A' + index as u8).to_string()))
            .child(el("span").announced().child(&answer.text))
            .child(mark)
    };
    let chosen = asked.choice.and_then(|index| question.answers.get(index));
    let correct = chosen.into_iter().chain(&question.answers).find(|it| it.right)?;
    let feedback = asked.is_revealed.then(|| {
        let verdict = chosen
            .map(|it| el("b").child(raw_message(if it.right { "lesson-right" } else { "lesson-overlooks" })));
        let solution =
            el("span").class("sr").child(translate("quiz-solution", &[("answer", correct.text.clone())]));
        let mistake = chosen.filter(|it| !it.right).map_or("", |it| &it.why);
        el("p").child(verdict).child(solution).child(format!(" {mistake} {}", correct.why))
    });
    let resume = (asked.is_revealed || asked.is_optional).then(|| {
        let (class, label_id) =
            if asked.is_revealed { ("btn solid", "story-continue") } else { ("btn quiz-skip", "quiz-skip") };
        el("button").class(class).emit_on_click(dispatch, QuizMsg::Continue).child(raw_message(label_id))
    });
    let args = [("number", (asked.step + 1).to_string()), ("count", lesson.steps.len().to_string())];
    let is_only_prediction = asked.is_optional && lesson.steps.len() == 1;
    let position = translate(if is_only_prediction { "quiz-prediction" } else { "quiz-position" }, &args);
    // On a projector, the style sheet widens the card to fit its text.
    let texts = question.answers.iter().map(|it| &it.text).chain([&question.text]);
    let length: usize = texts.map(|text| text.chars().count()).sum();
    let card = el("section")
        .class("quiz")
        .attr("data-css", format!("--chars:{length};--answers:{}", question.answers.len()))
        .attr("tabindex", "-1")
        .attr("aria-label", &position)
        .child(el("small").child(position))
        .child(el("h2").announced().child(&question.text))
        .child(el("div").class("quiz-answers").children(question.answers.iter().enumerate().map(choice)))
        .child(el("footer").child(el("div").attr("role", "status").child(feedback)).child(resume));
    Some(card)
}

/// Renders the number of correct predictions, and the form that hands them in unless a learning platform records them.
pub fn score(active: &ActiveLesson, dispatch: &Callback<Intent>) -> Option<El> {
    let card = active.result.as_ref()?;
    let FirstTryScore { right, questions } = active.displayed_attempt().first_try_score(&active.lesson);
    let total = el("b")
        .announced()
        .child(translate("quiz-score", &[("right", right.to_string()), ("of", questions.to_string())]));
    let score = el("div").class("quiz-score");
    if let Some(shared) = &card.shared {
        let id = if shared.name.is_empty() { "result-shared" } else { "result-of" };
        return Some(
            score.child(el("p").child(translate(id, &[("name", shared.name.clone())]))).child(total),
        );
    }
    let form = (!is_hosted()).then(|| {
        let form = hand_in_form(
            card,
            |name| QuizMsg::SetName(name).into(),
            QuizMsg::CopyResultLink.into(),
            dispatch,
        );
        el("details").child(el("summary").child(raw_message("quiz-hand-in"))).child(form)
    });
    Some(score.child(total).child(form))
}
