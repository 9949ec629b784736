//! The box with the two main findings, and the progress until they are final.

use netsplit_lab::batch::review::Tone;
use netsplit_lab::i18n::text::{raw_message, translate};
use yew::Callback;

use super::{View, meter, sentence, text, tone_icon, with_elements};
use crate::build::review::entry::ReviewMsg;
use crate::build::review::model::Status;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el};

pub fn answer(view: &View<'_>) -> El {
    let footer = match view.job.status {
        Status::Complete => basis(view),
        Status::Running => progress(view, "review-page-running", "review-page-stop", ReviewMsg::Stop),
        Status::Stopped => progress(view, "review-page-stopped", "review-page-continue", ReviewMsg::Continue),
        Status::Failed => progress(view, "review-page-failed", "review-page-continue", ReviewMsg::Continue),
    };
    let headlines = view.job.report.headlines.iter().map(|it| headline(it.tone, sentence(&it.text)));
    el("div").class("review-answer").children(headlines).child(footer)
}

pub fn headline(tone: Tone, content: El) -> El {
    el("p").class("review-headline").child(tone_icon(tone)).child(el("span").child(content))
}

/// Says which runs the results come from.
fn basis(View { job, .. }: &View<'_>) -> El {
    let link = text("button", "review-page-basis-link")
        .class("link")
        .on_click(Callback::from(|_| _ = browser::focus(".review-assumptions")));
    let seeds = &job.options.seeds;
    let args = [("count", job.report.runs as u64), ("first", seeds.start), ("last", seeds.end - 1)];
    let args = args.map(|(name, value)| (name, value.to_string()));
    el("p").class("review-basis").child(with_elements("review-page-basis", &args, vec![("link", link)]))
}

fn progress(view: &View<'_>, status_id: &str, button_id: &'static str, msg: ReviewMsg) -> El {
    let (done, expected) = (view.job.report.runs as u64, view.job.report.expected_runs.max(1) as u64);
    let bar = meter(done as f64 / expected as f64)
        .attr("role", "progressbar")
        .attr("aria-label", raw_message("review-title"))
        .attr("aria-valuenow", done)
        .attr("aria-valuemax", expected);
    el("div")
        .class("review-progress")
        .child(
            el("p").child(translate(status_id, &[("done", done.to_string()), ("all", expected.to_string())])),
        )
        .child(bar)
        .child(view.button("btn line", msg).child(raw_message(button_id)))
}
