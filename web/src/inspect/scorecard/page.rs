//! The component: opens a scorecard, applies the user's changes, and renders the page around the table.

use std::rc::Rc;

use gloo_timers::callback::Interval;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::figure::{Block, Mistake};
use netsplit_lab::teach::scorecard::{BUILT_IN_IDS, Change, FRAGMENT, List, Outcome, Scorecard};
use yew::prelude::*;

use super::cells::Cells;
use super::editor::{Editor, text_editor};
use super::place::Place;
use super::share::Share;
use super::workers::Workers;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Dialog;
use crate::session::intent::route::{ADD_ROW, Route};
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts;
use crate::session::loading::scorecard::parts_of_scorecard;
use crate::session::workers::job::decode;
use crate::ui::browser;
use crate::ui::util::shared::Shared;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::figure;

/// The time between two looks at the workers' results (ms).
const TICK_MS: u32 = 50;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub path: String,
    /// The run to add, if the path asks for that.
    pub run: Option<Rc<Scenario>>,
    pub dispatch: Callback<Intent>,
}

/// Why the page gets a new text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    Opened,
    /// A control has changed it.
    Changed,
    Typed,
    Undone,
}

/// The section that is open below the table.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Panel {
    Editor,
    Share,
}

#[derive(Clone)]
pub(super) enum Msg {
    Change(Change),
    /// The user is typing this text, and has not applied it yet.
    Draft(String),
    Type(String),
    Undo,
    /// The download for the text with this number has succeeded or failed.
    Loaded(u32, bool),
    /// The build's results for the built-in scorecard with this id have arrived.
    Fetched(&'static str, String),
    Tick,
    /// Cancels the measuring, or continues it.
    ToggleMeasuring,
    TogglePanel(Panel),
}

#[derive(Default)]
pub(super) struct Page {
    place: Place,
    /// The last valid text, with its table.
    open: Option<(String, Cells)>,
    /// The latest text, until it has proved valid.
    candidate: Option<(String, Cause)>,
    /// The text that the user has typed since. The page renders while cells arrive, which would otherwise reset the field.
    draft: Option<String>,
    /// Counts the candidates, so that an earlier one's download is ignored.
    number: u32,
    mistakes: Vec<Mistake>,
    /// Whether they have yet to be scrolled into view.
    has_new_mistakes: bool,
    /// The earlier texts, oldest first.
    history: Vec<String>,
    /// The run from the workbench, until the table has opened. The flag says whether it becomes a row.
    addition: Option<(Rc<Scenario>, bool)>,
    panel: Option<Panel>,
    /// Whether the build's results are downloading.
    is_fetching: bool,
    workers: Workers,
    /// Runs while cells are being measured.
    ticker: Option<Interval>,
}

impl Page {
    fn open_path(&mut self, cx: &Context<Self>) {
        let Props { path, run, .. } = cx.props();
        let (place, source) = run.as_deref().map_or_else(|| Place::open(path), Place::open_for);
        let addition = run.clone().map(|run| (run, path == ADD_ROW));
        *self = Self { place, addition, number: self.number + 1, ..Self::default() };
        match source {
            Ok(source) => self.propose(cx, source, Cause::Opened),
            Err(text) => self.mistakes = vec![Mistake { line: 0, text }],
        }
    }

    /// Downloads the systems that a text needs, after which [`Self::read`] continues.
    fn propose(&mut self, cx: &Context<Self>, source: String, cause: Cause) {
        self.number += 1;
        let (link, number) = (cx.link().clone(), self.number);
        let needed = parts_of_scorecard(&source);
        (self.candidate, self.draft) = (Some((source, cause)), None);
        parts::load_all(&needed, move |is_loaded| link.send_message(Msg::Loaded(number, is_loaded)));
    }

    /// Opens the candidate, unless it has mistakes.
    fn read(&mut self, cx: &Context<Self>) {
        let Some((source, cause)) = self.candidate.clone() else { return };
        let cells = match Scorecard::read(&source) {
            Ok(scorecard) => Cells::new(scorecard),
            Err(mistakes) => return (self.mistakes, self.has_new_mistakes) = (mistakes, true),
        };
        (self.candidate, self.mistakes) = (None, Vec::new());
        // The workers may be busy with a long cell that is no longer wanted.
        if self.ticker.take().is_some() {
            self.workers.stop();
        }
        if cause != Cause::Opened {
            self.save(cx, &source, &cells);
        }
        let previous = self.open.replace((source, cells)).map(|(source, _)| source);
        self.history.extend(previous.filter(|_| cause != Cause::Undone));
        self.place.remember();
        let Some((source, Cells { scorecard, table, .. })) = &self.open else { return };
        browser::set_title(&table.title);
        if let Some((run, is_row)) = self.addition.take() {
            self.panel = Some(Panel::Editor);
            let row = is_row.then(|| Change::Add(List::Rows, Change::row(&run)));
            let change = row.or_else(|| Change::add_column(&run, scorecard));
            // A new table has the run as its first row already.
            let change = change.filter(|_| !(is_row && self.place.path.is_empty()));
            let source = match change {
                Some(change) => change.apply(source, scorecard.document()),
                None if self.place.path.is_empty() => scorecard.to_yaml(),
                None => source.clone(),
            };
            return self.propose(cx, source, Cause::Changed);
        }
        let built_in = scorecard.built_in_id().filter(|_| table.cells.contains(&None));
        self.is_fetching = built_in.is_some();
        match built_in {
            Some(id) => {
                let link = cx.link().clone();
                let url = browser::asset_url("scorecard", "scorecard.js")
                    .replace("scorecard.js", &format!("scorecards/{id}.json"));
                browser::fetch_text(&url, move |text| link.send_message(Msg::Fetched(id, text)));
            }
            None => self.measure(cx),
        }
    }

    fn save(&mut self, cx: &Context<Self>, source: &str, cells: &Cells) {
        let address = self.place.save(source, &cells.scorecard, &cells.table);
        if address == browser::url_fragment() {
            return;
        }
        // Back leads to the table as it was, but must not add the workbench's run again.
        if cx.props().run.is_some() {
            browser::replace_fragment(&address);
        } else {
            browser::push_url_suffix(&(browser::url_query() + &address));
        }
        let page = Dialog::Page(Route::Scorecard(self.place.path.clone()));
        cx.props().dispatch.emit(UiMsg::SetDialog(Some(page)).into());
    }

    fn measure(&mut self, cx: &Context<Self>) {
        let Some((source, cells)) = self.open.as_mut().filter(|(_, cells)| !cells.is_complete()) else {
            return;
        };
        self.workers.measure(source, &cells.missing());
        let link = cx.link().clone();
        self.ticker = Some(Interval::new(TICK_MS, move || link.send_message(Msg::Tick)));
    }

    fn tabs(&self) -> El {
        let tab = |id: &&str| {
            let link = el("a").attr("href", format!("{FRAGMENT}/{id}"));
            let label = catalog().pattern(id).map(|pattern| pattern.label.clone()).unwrap_or_default();
            link.optional_attr("aria-current", (self.place.path == *id).then_some("page")).child(label)
        };
        el("nav").attr("aria-label", raw_message("site-scorecards")).children(BUILT_IN_IDS.iter().map(tab))
    }

    fn mistake_list(&self) -> Option<El> {
        let has_lines = self.candidate.as_ref().is_some_and(|(_, cause)| *cause != Cause::Changed);
        let line = |Mistake { line, text }: &Mistake| {
            let args = [("line", line.to_string()), ("text", text.clone())];
            el("p").child(if has_lines && *line > 0 {
                translate("scorecard-page-line", &args)
            } else {
                text.clone()
            })
        };
        let heading = raw_message(if self.open.is_some() {
            "scorecard-page-refused"
        } else {
            "scorecard-page-invalid"
        });
        let list = el("div").class("score-mistakes").attr("role", "alert").child(el("b").child(heading));
        (!self.mistakes.is_empty()).then(|| list.children(self.mistakes.iter().map(line)))
    }

    fn text_editor(&self, text: &str, send: &Callback<Msg>) -> El {
        text_editor(self.draft.as_deref().unwrap_or(text), &send.reform(Msg::Draft), &send.reform(Msg::Type))
    }

    fn table(&self, source: &str, cells: &Cells, send: &Callback<Msg>) -> El {
        let toggle = |panel, label_id| {
            let button = el("button").class("btn line").attr("aria-expanded", self.panel == Some(panel));
            button.emit_on_click(send, Msg::TogglePanel(panel)).child(raw_message(label_id))
        };
        let undo = el("button").class("btn").emit_on_click(send, Msg::Undo).child(raw_message("button-undo"));
        let table = figure::scorecard(&cells.json)
            .optional_attr("measuring", (!self.is_fetching).then_some(self.ticker.is_some()))
            .attr("compact", self.panel.is_some())
            .on_change(send.reform(|_| Msg::ToggleMeasuring))
            .child((!self.history.is_empty()).then_some(undo))
            .child(toggle(Panel::Editor, "scorecard-page-change"))
            .child(toggle(Panel::Share, "scorecard-page-share"));
        let contents = || Shared::from((cells.scorecard.clone(), cells.table.clone()));
        let panel = match self.panel {
            Some(Panel::Editor) => {
                html! { <Editor contents={contents()} on_change={send.reform(Msg::Change)} /> }
            }
            Some(Panel::Share) => html! { <Share contents={contents()} /> },
            None => Html::default(),
        };
        let typed = self.candidate.as_ref().filter(|(_, cause)| *cause == Cause::Typed);
        let is_typed = typed.is_some();
        let editor = || match typed {
            Some((text, _)) => self.text_editor(text, send),
            // An id alone can take neither a field nor a comment.
            None if Block::is_id(source) => self.text_editor(&cells.scorecard.to_yaml(), send),
            None => self.text_editor(source, send),
        };
        let saved = el("p")
            .class("score-saved")
            .child(el("a").attr("href", "#work").child(raw_message("scorecard-page-saved")));
        fragment()
            .child(el("h1").child(&cells.table.title))
            .child(
                el("p")
                    .class("score-notes")
                    .child(&cells.table.notes)
                    .child(" ")
                    .child(raw_message("scorecard-page-hint")),
            )
            .child(table)
            .child(self.place.is_saved().then_some(saved))
            .child(self.mistake_list().filter(|_| !is_typed))
            .child(panel)
            .child((self.panel == Some(Panel::Editor)).then(editor))
            .child(self.mistake_list().filter(|_| is_typed))
    }

    /// Escape closes a panel before it leaves the page, and does nothing in a field. Ctrl+Z undoes a change.
    fn key_handler(&self, send: &Callback<Msg>) -> Callback<KeyboardEvent> {
        let (panel, send) = (self.panel, send.clone());
        Callback::from(move |event: KeyboardEvent| {
            let is_typing =
                event.target_dyn_into().is_some_and(|it| browser::is_inside(&it, "input.box,.num,textarea"));
            let msg = match (event.key().as_str(), panel) {
                ("Escape", _) if is_typing => None,
                ("Escape", Some(panel)) => Some(Msg::TogglePanel(panel)),
                ("z", _) if !is_typing && (event.ctrl_key() || event.meta_key()) => Some(Msg::Undo),
                _ => return,
            };
            event.prevent_default();
            msg.into_iter().for_each(|msg| send.emit(msg));
        })
    }
}

impl Component for Page {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        thread_local!(static STYLES: () = browser::add_style_sheet(include_str!("../../../../static/css/scorecard.css")));
        STYLES.with(|()| {});
        let mut page = Self::default();
        page.open_path(cx);
        page
    }

    fn changed(&mut self, cx: &Context<Self>, before: &Props) -> bool {
        let is_other = cx.props().path != before.path && cx.props().path != self.place.path;
        if is_other {
            self.open_path(cx);
        }
        is_other
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match (msg, &mut self.open) {
            (Msg::Change(change), Some((source, cells))) => {
                let source = change.apply(source, cells.scorecard.document());
                self.propose(cx, source, Cause::Changed);
            }
            (Msg::Draft(text), _) => {
                self.draft = Some(text);
                return false;
            }
            (Msg::Type(source), _) => self.propose(cx, source, Cause::Typed),
            (Msg::Undo, _) if let Some(source) = self.history.pop() => {
                self.propose(cx, source, Cause::Undone)
            }
            (Msg::Loaded(number, true), _) if number == self.number => self.read(cx),
            (Msg::Loaded(_, false), _) => {
                self.mistakes = vec![Mistake { line: 0, text: translate("scorecard-page-no-download", &[]) }];
            }
            (Msg::Fetched(id, text), Some((_, cells))) if cells.scorecard.built_in_id() == Some(id) => {
                cells.adopt(decode::<(String, Vec<Outcome>)>(&text).unwrap_or_default().1);
                self.is_fetching = false;
                self.measure(cx);
            }
            (Msg::Tick, Some((_, cells))) => {
                self.workers.poll();
                if !cells.collect() {
                    return false;
                }
                self.ticker.take_if(|_| cells.is_complete());
            }
            (Msg::ToggleMeasuring, _) if self.ticker.take().is_some() => self.workers.stop(),
            (Msg::ToggleMeasuring, _) => self.measure(cx),
            (Msg::TogglePanel(panel), _) => self.panel = (self.panel != Some(panel)).then_some(panel),
            _ => return false,
        }
        // Idle workers wait for the next edit, but only while the editor is open.
        match self.open.as_ref().filter(|_| self.ticker.is_none()) {
            Some((source, cells)) if self.panel == Some(Panel::Editor) && cells.is_complete() => {
                self.workers.prepare(source)
            }
            Some(_) => self.workers.stop(),
            None => {}
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if std::mem::take(&mut self.has_new_mistakes) {
            browser::scroll_all_into_view(".score-mistakes");
        }
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let send = cx.link().callback(std::convert::identity);
        let content = match (&self.open, &self.candidate) {
            (Some((source, cells)), _) => self.table(source, cells, &send),
            (None, candidate) => {
                let editor =
                    |(text, _): &(String, Cause)| self.text_editor(text, &send).bool_attr("open", true);
                fragment()
                    .child(self.mistake_list())
                    .child(candidate.as_ref().filter(|_| !self.mistakes.is_empty()).map(editor))
            }
        };
        el("main")
            .class("score-page")
            .attr("tabindex", "-1")
            .on_key_down(self.key_handler(&send))
            .child(self.tabs())
            .child(content)
            .build()
    }
}
