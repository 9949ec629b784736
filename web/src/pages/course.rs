//! The course page, which lists the lessons and challenges with the learner's progress. None are locked.

use netsplit_lab::gallery::lessons;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::json;
use serde_json::Value;
use yew::prelude::*;

use super::PageMsg;
use super::assets::{Asset, use_asset};
use super::card::open_on_click;
use super::gallery::parse_thumbnails;
use super::keyboard::on_list_key;
use super::{course_plan, exercises};
use crate::browser;
use crate::lesson::progress::{LessonRecord, Score};
use crate::lesson::result::model::Suggestion;
use crate::lesson::store;
use crate::navigation::manual::contents_url;
use crate::open_file::view::open_file_button;
use crate::util::format;
use crate::widgets::icons::icon;
use crate::work::bookmark::{Bookmark, Position};

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub dispatch: Callback<PageMsg>,
}

/// A lesson or challenge, with the learner's progress in it.
struct CourseEntry {
    id: &'static str,
    title: &'static str,
    topic: String,
    /// The lesson's number. For a challenge, the number of the lesson that it follows.
    number: u64,
    is_challenge: bool,
    /// The estimated time to complete it, or 0 if the lesson gives none.
    minutes: u64,
    step_count: usize,
    progress: LessonRecord,
}

impl CourseEntry {
    /// Loads all lessons and challenges, sorted by number.
    fn load_all() -> Vec<Self> {
        let progress = store::load_progress();
        let parse_entry = |entry: &netsplit_lab::GalleryEntry| {
            let document = json::parse(entry.json).ok()?;
            let lesson = document.get("lesson")?;
            // A lesson has a "number". A challenge has "after" instead: the number of the lesson before it.
            let number = |name: &str| lesson.get(name).and_then(Value::as_u64);
            Some(Self {
                id: entry.id,
                title: entry.title,
                topic: lesson.get("topic").and_then(Value::as_str).unwrap_or(entry.title).to_owned(),
                number: number("number").or(number("after")).unwrap_or(0),
                is_challenge: number("after").is_some(),
                minutes: number("minutes").unwrap_or(0),
                step_count: lesson.get("steps").and_then(Value::as_array).map_or(0, Vec::len),
                progress: progress.get(entry.id).cloned().unwrap_or_default(),
            })
        };
        let mut entries: Vec<Self> = lessons().iter().filter_map(parse_entry).collect();
        netsplit_lab::small::sort_by_key(&mut entries, |entry| entry.number);
        entries
    }

    fn is_complete(&self) -> bool {
        self.progress.steps_completed >= self.step_count
    }

    /// Describes the progress: the best score, "done", the current step, or when to attempt a challenge.
    fn status_label(&self) -> Html {
        let best_score = self.progress.best_score.map(|Score { faults, time }| {
            translate("course-best", &[("count", faults.to_string()), ("time", format::duration(time))])
        });
        if self.is_complete() {
            let text = best_score.unwrap_or_else(|| translate("course-done", &[]));
            html! { <span>{icon("i-check", "i16").build()}{text}</span> }
        } else if self.is_challenge {
            let args = [("number", self.number.to_string())];
            html! { <span>{translate("course-after", &args)}</span> }
        } else if self.progress.steps_completed > 0 {
            let args = [
                ("step", (self.progress.steps_completed + 1).to_string()),
                ("of", self.step_count.to_string()),
            ];
            html! { <span>{translate("lesson-place", &args)}</span> }
        } else {
            html! {}
        }
    }
}

/// Returns what to offer after the lesson or challenge `id`: the next lesson, and then the unsolved challenges
/// that build on the same lesson.
pub fn suggestions_after(id: &str) -> Vec<Suggestion> {
    let entries = CourseEntry::load_all();
    let Some(current) = entries.iter().find(|entry| entry.id == id) else { return Vec::new() };
    let next_lesson = entries.iter().find(|entry| !entry.is_challenge && entry.number > current.number);
    let challenges = entries
        .iter()
        .filter(|entry| entry.is_challenge && entry.number == current.number && !entry.is_complete());
    let suggest = |entry: &CourseEntry| Suggestion {
        id: entry.id,
        title: entry.title,
        is_challenge: entry.is_challenge,
    };
    next_lesson.into_iter().chain(challenges).map(suggest).collect()
}

/// Returns the lesson after the last completed one, or else the first one that was skipped.
fn next_lesson(entries: &[CourseEntry]) -> Option<&CourseEntry> {
    let last_completed = entries.iter().rposition(|entry| !entry.is_challenge && entry.is_complete());
    entries[last_completed.unwrap_or(0)..]
        .iter()
        .chain(entries)
        .find(|entry| !entry.is_challenge && !entry.is_complete())
}

pub(super) fn unfinished_lesson(bookmark: Bookmark) -> Option<Bookmark> {
    let entries = CourseEntry::load_all();
    let is_finished = entries.iter().any(|entry| entry.id == bookmark.gallery_id && entry.is_complete());
    if !is_finished && bookmark.position != Position::Course {
        return Some(bookmark);
    }
    let next = next_lesson(&entries)?;
    let (step, step_count) = (next.progress.steps_completed as u64 + 1, next.step_count as u64);
    Some(Bookmark {
        link: format!("?scenario={}", next.id),
        title: next.title.to_owned(),
        gallery_id: next.id.to_owned(),
        position: Position::Lesson { number: next.number, step, step_count },
    })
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
                    <small>{minutes}{entry.status_label()}</small>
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
