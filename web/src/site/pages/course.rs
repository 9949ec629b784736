//! The course page: the next lesson, a review, and the units with their lessons and practice. Nothing is locked.

use netsplit_lab::i18n::text::{has_message, raw_message, translate, translate_count};
use netsplit_lab::teach::scorecard;
use netsplit_on_demand::part;
use netsplit_practice::{KINDS, Kind, MASTERY_STREAK, Progress, Record};
use yew::prelude::*;

use super::card::open_on_click;
use super::gallery::parse_thumbnails;
use super::gallery_index::pattern_label;
use super::keyboard::on_list_key;
use super::{PageMsg, course_plan, exercises};
use crate::learn::practice::progress;
use crate::session::course::outline::{CourseEntry, UNITS, next_lesson};
use crate::session::loading::assets::{Asset, use_asset};
use crate::session::loading::parts;
use crate::session::navigation::manual::{contents_url, guide_url};
use crate::session::work::lessons::Score;
use crate::ui::browser;
use crate::ui::util::format;
use crate::ui::widgets::controls::open_file_button;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::setup::view::pattern_icon;

const CHALLENGES_ID: &str = "challenges";
/// The review's card gives the mistakes in this many kinds.
const MAX_LISTED_MISTAKES: usize = 2;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub dispatch: Callback<PageMsg>,
}

/// The data that the sections of the page share.
struct Page<'a> {
    entries: &'a [CourseEntry],
    next: Option<&'a CourseEntry>,
    practice: &'a Progress,
    thumbnail: &'a dyn Fn(&str) -> Option<AttrValue>,
    dispatch: &'a Callback<PageMsg>,
}

#[component]
pub fn Course(props: &Props) -> Html {
    let sprite_sheet = use_asset(Asset::Thumbnails);
    let thumbnails = use_memo(sprite_sheet, |file| file.as_deref().map(parse_thumbnails).unwrap_or_default());
    let (entries, practice, redraw) = (CourseEntry::load_all(), progress::load(), use_force_update());
    let plan =
        use_asset(Asset::CoursePlan).and_then(|file| course_plan::shelf(&file, &entries, &props.dispatch));
    let has_mistakes =
        KINDS.iter().filter_map(|kind| practice.get(kind)).any(|record| !record.mistake().is_empty());
    use_effect_with((), move |()| {
        browser::focus(".coursehead h1");
        // The sentences about mistakes come with the problems.
        if has_mistakes {
            parts::load_in_background(part::PRACTICE, move || redraw.force_update());
        }
    });
    let page = Page {
        entries: &entries,
        next: next_lesson(&entries),
        practice: &practice,
        thumbnail: &|id| thumbnails.get(id).cloned(),
        dispatch: &props.dispatch,
    };
    el("main")
        .class("shelves course")
        .on_key_down(Callback::from(|event: KeyboardEvent| on_list_key(&event, "[data-scenario]")))
        .child(page.header())
        .child(guides())
        .child(
            el("div")
                .class("course-next")
                .child(page.next.map(|next| page.next_card(next)))
                .child(page.review_card()),
        )
        .child(el("div").class("units").children((0..UNITS.len()).map(|index| page.unit(index))))
        .child(legend())
        .child(page.challenges())
        .child(exercises::shelf())
        .child(plan.unwrap_or_default())
        .build()
}

impl Page<'_> {
    fn link(&self, entry: &CourseEntry) -> El {
        el("a")
            .attr("href", format!("?scenario={}", entry.id))
            .on_click(open_on_click(self.dispatch, entry.id))
    }

    fn picture(&self, id: &str) -> El {
        el("span")
            .class("frame")
            .child((self.thumbnail)(id).map(Html::from_html_unchecked).unwrap_or_default())
    }

    fn header(&self) -> El {
        let lessons = || self.entries.iter().filter(|entry| !entry.is_challenge);
        let done = lessons().filter(|entry| entry.is_complete()).count();
        let args = [("done", done.to_string()), ("of", lessons().count().to_string())];
        let tool = |address: &'static str, icon_id: &str, label_id: &'static str| {
            el("a")
                .class("btn")
                .attr("href", address)
                .child(icon(icon_id, "i16"))
                .child(raw_message(label_id))
        };
        el("div")
            .class("coursehead")
            .child(el("h1").attr("tabindex", "-1").child(raw_message("course-title")))
            .child(
                el("p").class("grow").child(translate(
                    if self.next.is_some() { "course-far" } else { "course-all-done" },
                    &args,
                )),
            )
            .child(tool(scorecard::FRAGMENT, "i-table", "site-scorecards"))
            .child(tool("#practice/sheets", "i-page", "course-sheets"))
            .child(tool("#practice/code", "i-edit", "course-code"))
            .child(contents_url().map(|_| tool(course_plan::PLAN_URL, "i-book", "plan-title")))
            .child(open_file_button("btn"))
    }

    fn next_card(&self, next: &CourseEntry) -> El {
        let label_id = if next.progress.steps_completed == 0 { "course-begin" } else { "course-go-on" };
        let label = translate(label_id, &[("number", next.number.to_string())]);
        let actions = el("p")
            .class("actions")
            .child(self.link(next).class("btn solid").child(label).child(icon("i-right", "i16")))
            .child(translate_count("course-minutes", next.minutes));
        let title = translate("course-next", &[("title", next.title.to_owned())]);
        let text = el("div")
            .child(el("h2").child(title))
            .child(el("p").class("notes").child(next.notes))
            .child(actions);
        el("section").class("now").child(text).child(self.picture(next.id))
    }

    fn review_card(&self) -> El {
        let mut kinds = progress::review_kinds(self.practice, self.entries);
        let Some(first) = kinds.first().copied() else {
            let choose =
                el("a").class("btn line").attr("href", "#practice").child(raw_message("course-choose-kind"));
            let text = el("div")
                .child(el("h2").child(raw_message("practice-title")))
                .child(el("p").child(raw_message("course-practice-about")));
            return el("section").child(text.child(el("p").class("actions").child(choose)));
        };
        // A review repeats its kinds if they are few.
        kinds.truncate(
            kinds.iter().skip(1).position(|kind| *kind == first).map_or(kinds.len(), |index| index + 1),
        );
        let wrong_count = kinds.iter().filter(|kind| self.streak(kind) == Some(0)).count();
        let (listed, rest) = kinds.split_at(wrong_count.min(MAX_LISTED_MISTAKES));
        let mistake = |kind: &&Kind| {
            let id = self
                .practice
                .get(kind)
                .map(Record::mistake)
                .filter(|id| parts::is_loaded(part::PRACTICE) && has_message(id));
            let text = el("span")
                .child(el("b").child(kind.name()))
                .child(id.map(|id| translate(id, &[])).unwrap_or_default());
            el("li").child(icon("i-x", "i14")).child(text)
        };
        let names = [("kinds", rest.iter().map(|kind| kind.name()).collect::<Vec<_>>().join(", "))];
        let rest_id = if listed.is_empty() { "course-review-kinds" } else { "course-review-then" };
        let start = el("a")
            .class("btn line")
            .attr("href", "#practice/review")
            .on_click(Callback::from(|_| progress::discard_review()))
            .child(raw_message("course-review-start"));
        let text = el("div")
            .child(el("h2").child(raw_message("course-review")))
            .child(el("p").child(translate_count("course-review-about", wrong_count as u64)))
            .child(el("p").class("actions").child(start.child(icon("i-right", "i16"))));
        let rest = (!rest.is_empty()).then(|| el("li").child(translate(rest_id, &names)));
        el("section").child(text).child(el("ul").children(listed.iter().map(mistake)).child(rest))
    }

    fn streak(&self, kind: &Kind) -> Option<u32> {
        self.practice.get(kind).map(Record::streak)
    }

    fn unit(&self, index: usize) -> El {
        let entries = || self.entries.iter().filter(move |entry| entry.unit == index);
        let lessons = || entries().filter(|entry| !entry.is_challenge);
        let minutes: u64 = lessons().map(|entry| entry.minutes).sum();
        let facts =
            translate("course-unit", &[("number", (index + 1).to_string()), ("count", minutes.to_string())]);
        let challenge_count = (entries().count() - lessons().count()) as u64;
        let challenges = (challenge_count > 0).then(|| {
            let button = el("button")
                .class("link")
                .on_click(Callback::from(|_| browser::scroll_into_view(CHALLENGES_ID)));
            fragment()
                .child(" · ")
                .child(button.child(translate_count("course-unit-challenges", challenge_count)))
        });
        let kind_link = |kind: &Kind| {
            let link = el("a").attr("href", progress::link(kind)).attr("title", kind.summary());
            el("li").child(link.child(kind.name()).child(progress::marks(self.streak(kind))))
        };
        let kinds = KINDS.iter().filter(|kind| lessons().any(|lesson| lesson.id == kind.lesson()));
        let practice = el("div").class("unit-practice").child(el("h3").child(raw_message("practice-title")));
        el("section")
            .child(self.picture(UNITS[index].pictured_lesson))
            .child(el("h2").child(raw_message(UNITS[index].title_id)))
            .child(el("p").child(facts).child(challenges))
            .child(el("ol").children(lessons().map(|entry| self.lesson_row(entry))))
            .child(kinds.clone().next().map(|_| practice.child(el("ul").children(kinds.map(kind_link)))))
    }

    fn lesson_row(&self, entry: &CourseEntry) -> El {
        let is_next = self.next.is_some_and(|next| next.id == entry.id);
        let mark = match entry.is_complete() {
            true => el("i")
                .class("done")
                .attr("role", "img")
                .attr("aria-label", raw_message("course-done"))
                .child(icon("i-check", "i14")),
            false => el("i").child(entry.number.to_string()),
        };
        let place = (entry.progress.steps_completed > 0 && !entry.is_complete()).then(|| {
            let args = [
                ("step", (entry.progress.steps_completed + 1).to_string()),
                ("of", entry.step_count.to_string()),
            ];
            el("small").child(translate("lesson-place", &args))
        });
        let link = self
            .link(entry)
            .attr("data-scenario", entry.id)
            .optional_attr("aria-current", is_next.then_some("step"));
        el("li").child(link.child(mark).child(el("span").child(entry.title).child(place)))
    }

    fn challenges(&self) -> El {
        let challenges = || self.entries.iter().filter(|entry| entry.is_challenge);
        let card = |entry: &CourseEntry| {
            let link =
                self.link(entry).class("scene").attr("data-scenario", entry.id).child(self.picture(entry.id));
            el("li").child(
                link.child(el("b").child(entry.title)).child(el("small").child(challenge_status(entry))),
            )
        };
        let solved_count = challenges().filter(|entry| entry.is_complete()).count();
        let args = [("done", solved_count.to_string()), ("of", challenges().count().to_string())];
        let heading = el("h2")
            .attr("id", CHALLENGES_ID)
            .child(icon("i-flag", "i22"))
            .child(raw_message("course-challenges"));
        el("section")
            .class("shelf")
            .child(el("div").child(heading).child(el("p").child(translate("course-challenges-about", &args))))
            .child(el("ul").class("scenes").children(challenges().map(card)))
    }
}

/// Links to the guides, if the page has the manual beside it.
fn guides() -> Option<El> {
    let link = |id: &&str| {
        let link = el("a").class("btn line").attr("href", guide_url(id)?);
        Some(link.child(icon(pattern_icon(id), "i16")).child(pattern_label(id)))
    };
    let links = scorecard::BUILT_IN_IDS.iter().map(link).collect::<Option<Vec<_>>>()?;
    let guides = el("nav").class("course-guides").attr("aria-label", raw_message("lookup-guides"));
    Some(guides.child(el("p").child(raw_message("plan-guides"))).children(links))
}

/// Gives the best score of a solved challenge, or says when to attempt it.
fn challenge_status(entry: &CourseEntry) -> El {
    if !entry.is_complete() {
        return el("span").child(translate("course-after", &[("number", entry.number.to_string())]));
    }
    let best_score = entry.progress.best_score.map(|Score { faults, time }| {
        translate("course-best", &[("count", faults.to_string()), ("time", format::duration(time))])
    });
    el("span")
        .child(icon("i-check", "i16"))
        .child(best_score.unwrap_or_else(|| translate("course-done", &[])))
}

fn legend() -> El {
    let sample = |streak| {
        el("span").attr("aria-hidden", true).child(progress::marks(streak)).child(progress::describe(streak))
    };
    el("p")
        .class("course-legend")
        .child(el("span").class("grow").child(raw_message("course-saved")))
        .children([None, Some(0), Some(MASTERY_STREAK - 1), Some(MASTERY_STREAK)].map(sample))
}
