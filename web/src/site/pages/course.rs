//! The course page, which lists the lessons and challenges with the learner's progress. None are locked.

use netsplit_lab::i18n::text::translate;
use yew::prelude::*;

use super::assets::{Asset, use_asset};
use super::card::open_on_click;
use super::gallery::parse_thumbnails;
use super::keyboard::on_list_key;
use super::{PageMsg, course_plan, exercises};
use crate::session::course::outline::{CourseEntry, next_lesson};
use crate::session::course::progress::Score;
use crate::session::navigation::manual::contents_url;
use crate::ui::browser;
use crate::ui::util::format;
use crate::ui::widgets::controls::open_file_button;
use crate::ui::widgets::icons::icon;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub dispatch: Callback<PageMsg>,
}

/// Describes the progress: the best score, "done", the current step, or when to attempt a challenge.
fn status_label(entry: &CourseEntry) -> Html {
    let best_score = entry.progress.best_score.map(|Score { faults, time }| {
        translate("course-best", &[("count", faults.to_string()), ("time", format::duration(time))])
    });
    if entry.is_complete() {
        let text = best_score.unwrap_or_else(|| translate("course-done", &[]));
        html! { <span>{icon("i-check", "i16").build()}{text}</span> }
    } else if entry.is_challenge {
        let args = [("number", entry.number.to_string())];
        html! { <span>{translate("course-after", &args)}</span> }
    } else if entry.progress.steps_completed > 0 {
        let args = [
            ("step", (entry.progress.steps_completed + 1).to_string()),
            ("of", entry.step_count.to_string()),
        ];
        html! { <span>{translate("lesson-place", &args)}</span> }
    } else {
        html! {}
    }
}

/// The course page.
#[component]
pub fn Course(props: &Props) -> Html {
    let sprite_sheet = use_asset(Asset::Thumbnails);
    let thumbnails = use_memo(sprite_sheet, |file| file.as_deref().map(parse_thumbnails).unwrap_or_default());
    let plan = use_asset(Asset::CoursePlan).and_then(|file| course_plan::shelf(&file, &props.dispatch));
    use_effect_with((), |()| {
        browser::focus(".coursehead h1");
    });
    let entries = CourseEntry::load_all();
    let lessons: Vec<&CourseEntry> = entries.iter().filter(|entry| !entry.is_challenge).collect();
    let challenges = || entries.iter().filter(|entry| entry.is_challenge);
    let suggested = next_lesson(&entries);
    let completed_count = lessons.iter().filter(|entry| entry.is_complete()).count();
    let minutes_left: u64 =
        lessons.iter().filter(|entry| !entry.is_complete()).map(|entry| entry.minutes).sum();
    let card = |entry: &CourseEntry| {
        let is_suggested = suggested.is_some_and(|suggested| suggested.id == entry.id);
        let minutes =
            (entry.minutes > 0).then(|| translate("course-minutes", &[("count", entry.minutes.to_string())]));
        let name = if entry.is_challenge {
            entry.title.to_owned()
        } else {
            format!("{} {}", entry.number, entry.topic)
        };
        let thumbnail = thumbnails.get(entry.id).cloned();
        html! {
            <li key={entry.id}
                class={classes!(entry.is_complete().then_some("done"), is_suggested.then_some("now"))}>
                <a class="scene" href={format!("?scenario={}", entry.id)} data-scenario={entry.id}
                    aria-current={is_suggested.then_some("step")}
                        onclick={open_on_click(&props.dispatch, entry.id)}>
                    <span class="frame">{for thumbnail.map(Html::from_html_unchecked)}</span>
                    <b>{name}</b>
                    if !entry.is_challenge { <span class="notes">{entry.title}</span> }
                    <small>{minutes}{status_label(entry)}</small>
                </a>
            </li>
        }
    };
    let progress_segments = lessons.iter().map(|entry| {
        let is_suggested = suggested.is_some_and(|suggested| suggested.id == entry.id);
        html! { <i class={if entry.is_complete() { "on" } else if is_suggested { "now" } else { "" }} /> }
    });
    let progress_id = if suggested.is_some() { "course-far" } else { "course-all-done" };
    let progress_args = [
        ("done", completed_count.to_string()),
        ("of", lessons.len().to_string()),
        ("count", minutes_left.to_string()),
    ];
    let solved_count = challenges().filter(|entry| entry.is_complete()).count();
    let challenge_args = [("done", solved_count.to_string()), ("of", challenges().count().to_string())];
    let continue_button = suggested.map(|entry| {
        let is_first_visit = completed_count == 0 && entry.progress.steps_completed == 0;
        let label_id = if is_first_visit { "course-begin" } else { "course-go-on" };
        html! {
            <a class="btn solid" href={format!("?scenario={}", entry.id)}
                onclick={open_on_click(&props.dispatch, entry.id)}>
                {translate(label_id, &[("number", entry.number.to_string())])}{icon("i-right", "i16").build()}
            </a>
        }
    });
    html! {
        <main class="shelves course" onkeydown={|event: KeyboardEvent| on_list_key(&event, ".scene")}>
            <div class="coursehead">
                <div>
                    <h1 tabindex="-1">{translate("course-title", &[])}</h1>
                    <p>
                        {translate("course-about", &[])}
                        if contents_url().is_some() {
                            {" "}<a class="link" href={course_plan::PLAN_URL}>{translate("plan-title", &[])}</a>
                        }
                    </p>
                </div>
                <div class="far">
                    <p>{translate(progress_id, &progress_args)}</p>
                    <span class="parts" aria-hidden="true">{for progress_segments}</span>
                </div>
                {for continue_button}
                {open_file_button("btn line").build()}
            </div>
            <ul class="scenes lessons">{for lessons.iter().copied().map(card)}</ul>
            <section class="shelf">
                <div>
                    <h2>{icon("i-flag", "i22").build()}{translate("course-challenges", &[])}</h2>
                    <p>{translate("course-challenges-about", &challenge_args)}</p>
                </div>
                <ul class="scenes">{for challenges().map(card)}</ul>
            </section>
            {exercises::shelf()}
            {for plan}
        </main>
    }
}
