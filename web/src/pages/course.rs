//! The course: its lessons in their order, none of them locked, and the challenges.

use netsplit_lab::gallery::lessons;
use netsplit_lab::scenario::json;
use netsplit_lab::text::say;
use serde_json::Value;
use yew::prelude::*;

use super::PageMsg;
use super::assets::{Asset, use_asset};
use super::card::open_on_click;
use super::gallery::parse_thumbnails;
use super::keyboard::on_list_key;
use crate::browser;
use crate::lesson::progress::{LessonRecord, PROGRESS_STORAGE_KEY, Progress, Score};
use crate::util::format;
use crate::widgets::icons::icon;

/// What the course is made of.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// Hears what it asks of the run.
    pub dispatch: Callback<PageMsg>,
}

/// A lesson or a challenge, with what somebody has done of it.
struct Entry {
    id: &'static str,
    title: &'static str,
    topic: String,
    /// Its number, or that of the lesson that a challenge comes after.
    number: u64,
    challenge: bool,
    minutes: u64,
    steps: usize,
    known: LessonRecord,
}

impl Entry {
    fn all() -> Vec<Self> {
        let progress = Progress::parse(&browser::storage_get(PROGRESS_STORAGE_KEY).unwrap_or_default());
        let entry = |entry: &netsplit_lab::GalleryEntry| {
            let document = json::parse(entry.json).ok()?;
            let lesson = document.get("lesson")?;
            let number = |name: &str| lesson.get(name).and_then(Value::as_u64);
            Some(Self {
                id: entry.id,
                title: entry.title,
                topic: lesson.get("topic").and_then(Value::as_str).unwrap_or(entry.title).to_owned(),
                number: number("number").or(number("after")).unwrap_or(0),
                challenge: number("after").is_some(),
                minutes: number("minutes").unwrap_or(0),
                steps: lesson.get("steps").and_then(Value::as_array).map_or(0, Vec::len),
                known: progress.record_for(entry.title),
            })
        };
        let mut all: Vec<Self> = lessons().iter().filter_map(entry).collect();
        netsplit_lab::small::sort_by_key(&mut all, |entry| entry.number);
        all
    }

    fn done(&self) -> bool {
        self.known.steps_completed >= self.steps
    }

    /// How far somebody has come with it.
    fn state(&self) -> Html {
        let result = self.known.best_score.map(|Score { faults, time }| {
            say("course-best", &[("count", faults.to_string()), ("time", format::duration(time))])
        });
        let args = [("step", (self.known.steps_completed + 1).to_string()), ("of", self.steps.to_string())];
        let after = [("number", self.number.to_string())];
        match () {
            () if self.done() => {
                let words = result.unwrap_or_else(|| say("course-done", &[]));
                html! { <span>{icon("i-check", "i16").build()}{words}</span> }
            }
            () if self.challenge => html! { <span>{say("course-after", &after)}</span> },
            () if self.known.steps_completed > 0 => html! { <span>{say("lesson-place", &args)}</span> },
            () => html! {},
        }
    }
}

/// The course.
#[component]
pub fn Course(props: &Props) -> Html {
    let cards = use_asset(Asset::Thumbnails);
    let thumbnails = use_memo(cards, |file| file.as_deref().map(parse_thumbnails).unwrap_or_default());
    use_effect_with((), |()| {
        browser::focus(".coursehead h1");
    });
    let all = Entry::all();
    let of = |challenge: bool| all.iter().filter(move |entry| entry.challenge == challenge);
    // After the last one that is done; whoever has left some out comes back to them at the end.
    let lessons: Vec<&Entry> = of(false).collect();
    let next = lessons.iter().rposition(|entry| entry.done()).map_or(0, |at| at + 1);
    let now = lessons[next..].iter().chain(&lessons).copied().find(|entry| !entry.done());
    let (done, count) = (of(false).filter(|entry| entry.done()).count(), of(false).count());
    let left: u64 = of(false).filter(|entry| !entry.done()).map(|entry| entry.minutes).sum();
    let card = |entry: &Entry| {
        let current = now.is_some_and(|now| now.id == entry.id);
        let minutes =
            (entry.minutes > 0).then(|| say("course-minutes", &[("count", entry.minutes.to_string())]));
        let name = if entry.challenge {
            entry.title.to_owned()
        } else {
            format!("{} {}", entry.number, entry.topic)
        };
        let thumbnail = thumbnails.get(entry.id).cloned();
        html! {
            <li key={entry.id} class={classes!(entry.done().then_some("done"), current.then_some("now"))}>
                <a class="scene" href={format!("?scenario={}", entry.id)} data-scenario={entry.id}
                    aria-current={current.then_some("step")} onclick={open_on_click(&props.dispatch, entry.id)}>
                    <span class="frame">{for thumbnail.map(Html::from_html_unchecked)}</span>
                    <b>{name}</b>
                    if !entry.challenge { <span class="notes">{entry.title}</span> }
                    <small>{minutes}{entry.state()}</small>
                </a>
            </li>
        }
    };
    let parts = of(false).map(|entry| {
        let current = now.is_some_and(|now| now.id == entry.id);
        html! { <i class={if entry.done() { "on" } else if current { "now" } else { "" }} /> }
    });
    let args = [("done", done.to_string()), ("of", count.to_string()), ("count", left.to_string())];
    let solved = of(true).filter(|entry| entry.done()).count();
    let challenges = [("done", solved.to_string()), ("of", of(true).count().to_string())];
    let go = now.map(|now| {
        let id = if done == 0 && now.known.steps_completed == 0 { "course-begin" } else { "course-go-on" };
        html! {
            <a class="btn solid" href={format!("?scenario={}", now.id)} onclick={open_on_click(&props.dispatch, now.id)}>
                {say(id, &[("number", now.number.to_string())])}{icon("i-right", "i16").build()}
            </a>
        }
    });
    html! {
        <main class="shelves course" onkeydown={|event: KeyboardEvent| on_list_key(&event, ".scene")}>
            <div class="coursehead">
                <div><h1 tabindex="-1">{say("course-title", &[])}</h1><p>{say("course-about", &[])}</p></div>
                <div class="far">
                    <p>{say(if now.is_some() { "course-far" } else { "course-all-done" }, &args)}</p>
                    <span class="parts" aria-hidden="true">{for parts}</span>
                </div>
                {for go}
            </div>
            <ul class="scenes lessons">{for of(false).map(card)}</ul>
            <section class="shelf">
                <div>
                    <h2>{icon("i-flag", "i22").build()}{say("course-challenges", &[])}</h2>
                    <p>{say("course-challenges-about", &challenges)}</p>
                </div>
                <ul class="scenes">{for of(true).map(card)}</ul>
            </section>
        </main>
    }
}
