//! The practice screen's component: its state, its messages, and what it saves.

use netsplit_lab::i18n::text::translate;
use netsplit_on_demand::part;
use serde_json::json;
use web_sys::Element;
use yew::prelude::*;

use super::model::{Action, Origin, Series};
use super::open::{self, Opened, Refusal};
use super::{form, progress, random_seed, saved, view};
use crate::session::intent::Intent;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts;
use crate::session::work::device;
use crate::ui::browser::{self, Listener};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub path: String,
    pub is_embedded: bool,
    pub is_presented: bool,
    pub dispatch: Callback<Intent>,
}

#[derive(Clone, Debug)]
pub(super) enum Msg {
    /// Tries to open the address.
    Open,
    DownloadFailed,
    Act(Action),
    /// Adds another problem of the current kind to a review.
    AddAnother,
    /// Presses one of the digit keys on the page. An empty key deletes.
    PressKey(&'static str),
    /// Makes one of the open numbers the target of those keys.
    FocusNumber(usize),
    /// Takes the place of a Tab that would skip the number to which the focus has just moved.
    StayInNumber,
    ToggleTables,
    ToggleShare,
    TogglePresenting,
    /// Shows or hides the QR code, once the code that draws it has loaded.
    ToggleQrCode,
    SetName(String),
    /// Deletes the answers to an embedded set.
    StartOver,
    /// Renders again, because the picture's width or the success of saving has changed.
    Redraw,
    /// Shows the answers that another tab has saved.
    StorageChanged,
}

impl From<Action> for Msg {
    fn from(action: Action) -> Self {
        Self::Act(action)
    }
}

/// The state that only the screen has.
#[derive(Default)]
pub(super) struct Ui {
    pub is_embedded: bool,
    pub shows_tables: bool,
    pub is_presented: bool,
    pub shows_share: bool,
    pub shows_qr_code: bool,
    /// The index of the number that the student has last focused in this step.
    pub active_number: Option<usize>,
    /// Whether filling a number has just moved the focus to the next one.
    pub has_advanced: bool,
    pub name: String,
    /// The seed behind "Another one".
    pub next_seed: u64,
    /// The element around the picture, and its width.
    pub picture: NodeRef,
    pub picture_width: f64,
}

pub(super) struct Practice {
    /// It is `None` while the systems are loading.
    content: Option<Result<Series, Refusal>>,
    ui: Ui,
    /// The selector of the element to focus after the next render.
    pending_focus: Option<String>,
    _listeners: [Listener; 3],
}

impl Component for Practice {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(Msg::Open);
        let listen = |name, msg: Msg| {
            let link = ctx.link().clone();
            Listener::new(&browser::window(), name, move |_| link.send_message(msg.clone()))
        };
        let Props { is_embedded, is_presented, .. } = *ctx.props();
        Self {
            content: None,
            ui: Ui { is_embedded, is_presented, next_seed: random_seed(), ..Ui::default() },
            pending_focus: None,
            _listeners: [
                listen("resize", Msg::Redraw),
                listen("netsplit-saving", Msg::Redraw),
                listen("storage", Msg::StorageChanged),
            ],
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::DownloadFailed => self.content = Some(Err(Refusal::new("practice-error-download"))),
            Msg::Open => self.open(ctx),
            Msg::Act(action) => self.act(ctx, action),
            Msg::AddAnother => self.act(ctx, Action::AddAnother(random_seed())),
            Msg::PressKey(key) => self.press_key(ctx, key),
            Msg::FocusNumber(index) => {
                // The digit keys may appear where the number is.
                (self.ui.active_number, self.pending_focus) =
                    (Some(index), Some(view::number_selector(index)));
            }
            Msg::StayInNumber => self.ui.has_advanced = false,
            Msg::ToggleTables => self.ui.shows_tables ^= true,
            Msg::ToggleShare => self.ui.shows_share ^= true,
            Msg::TogglePresenting => {
                ctx.props().dispatch.emit(UiMsg::SetPresenting(!self.ui.is_presented).into())
            }
            Msg::ToggleQrCode if parts::is_loaded(part::LECTURE) => self.ui.shows_qr_code ^= true,
            Msg::ToggleQrCode => {
                let link = ctx.link().clone();
                parts::load_all(&[part::LECTURE], move |is_loaded| {
                    link.send_message(if is_loaded { Msg::ToggleQrCode } else { Msg::DownloadFailed })
                });
            }
            Msg::SetName(name) => self.ui.name = name,
            Msg::StartOver => {
                if let Some(Ok(series)) = &self.content {
                    saved::forget(series);
                }
                self.open(ctx);
                (self.ui.name, self.pending_focus) = (String::new(), Some(view::HEADING.to_owned()));
            }
            Msg::StorageChanged if open::hosted_state().is_none() => self.save(ctx),
            Msg::StorageChanged | Msg::Redraw => {}
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _previous: &Props) -> bool {
        self.ui.is_presented = ctx.props().is_presented;
        self.ui.shows_qr_code &= self.ui.is_presented;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let dispatch = ctx.link().callback(|msg: Msg| msg);
        view::screen(self.content.as_ref(), &self.ui, &dispatch).build()
    }

    fn rendered(&mut self, ctx: &Context<Self>, _is_first: bool) {
        let width = self.ui.picture.cast::<Element>().map(|element| browser::client_size(&element).0);
        if let Some(width) = width.filter(|width| (width - self.ui.picture_width).abs() >= 1.0) {
            self.ui.picture_width = width;
            ctx.link().send_message(Msg::Redraw);
        }
        if let Some(selector) = self.pending_focus.take() {
            browser::focus(&selector);
            browser::scroll_all_into_view(view::FOCUSED_NUMBER);
        }
    }
}

impl Practice {
    fn open(&mut self, ctx: &Context<Self>) {
        self.content = match open::open(&ctx.props().path) {
            Ok(Opened::Awaits(missing)) => {
                let link = ctx.link().clone();
                return parts::load_all(&missing, move |is_loaded| {
                    link.send_message(if is_loaded { Msg::Open } else { Msg::DownloadFailed })
                });
            }
            Ok(Opened::Series(series)) => Some(Ok(series)),
            Err(refusal) => Some(Err(refusal)),
        };
        browser::set_title(&translate("practice-title", &[]));
        // An embed must not take the focus from its host page.
        self.pending_focus = (!self.ui.is_embedded).then(|| view::HEADING.to_owned());
        self.save(ctx);
    }

    fn act(&mut self, ctx: &Context<Self>, action: Action) {
        let Some(Ok(series)) = &mut self.content else { return };
        let before = series.current().map(|(_, attempt)| (series.index, attempt.phase()));
        let typed = if let Action::Type(index, _) = action { Some(index) } else { None };
        series.apply(action, device::now());
        self.ui.has_advanced = false;
        let (boxes, current) = (series.number_boxes(), series.current());
        // On a keyboard, decimals or a unit may still follow a single number, so only a vector moves on.
        let moves_on = |index: &usize| match boxes.get(*index..) {
            Some([number, _, ..]) if form::has_digit_keys() => number.is_full(),
            Some([number, next, ..]) => number.field == next.field && number.ends_entry(),
            _ => false,
        };
        if before != current.map(|(_, attempt)| (series.index, attempt.phase())) {
            self.ui.active_number = None;
            self.pending_focus = Some(match current {
                Some((_, attempt)) if attempt.is_checked() => view::VERDICT.to_owned(),
                Some((_, attempt)) if attempt.step() > 0 => view::number_selector(0),
                _ => view::HEADING.to_owned(),
            });
        } else if let Some(index) = typed.filter(moves_on) {
            (self.ui.active_number, self.ui.has_advanced) = (Some(index + 1), true);
            self.pending_focus = Some(view::number_selector(index + 1));
        }
        self.save(ctx);
    }

    fn press_key(&mut self, ctx: &Context<Self>, key: &str) {
        let Some(Ok(series)) = &self.content else { return };
        let (boxes, mut index) = (series.number_boxes(), self.ui.active_number.unwrap_or(0));
        // Deleting in an empty box goes back to the previous one.
        if key.is_empty() && boxes.get(index).is_some_and(|it| it.text.is_empty()) {
            index = index.saturating_sub(1);
        }
        let Some(text) = boxes.get(index).map(|it| it.text_after_key(key)) else { return };
        (self.ui.active_number, self.pending_focus) = (Some(index), Some(view::number_selector(index)));
        self.act(ctx, Action::Type(index, text));
    }

    /// Keeps the attempts, counts the current one toward mastery, and reports a set to the host page.
    fn save(&mut self, ctx: &Context<Self>) {
        let Some(Ok(series)) = &mut self.content else { return };
        if let Some(submission) = series.submission("")
            && open::hosted_state().is_some()
        {
            // Several students may share the browser, so the host page alone keeps their work.
            let outcomes = series.outcomes();
            let fields = json!({
                "state": submission.encode(),
                "completed": series.current().is_none() || outcomes.iter().all(Option::is_some),
                "right": outcomes.iter().filter(|outcome| **outcome == Some(true)).count(),
                "questions": outcomes.len(),
                "items": series.reported_items(),
            });
            return ctx.props().dispatch.emit(Intent::ReportProgress(fields));
        } else if matches!(series.origin, Origin::Result { .. }) {
            return;
        }
        saved::save(series);
        let Some((problem, attempt)) = series.current().filter(|(_, attempt)| attempt.is_checked()) else {
            return;
        };
        if let Some(is_right) = attempt.outcome(problem) {
            let (mut progress, time) = (progress::load(), device::now() / 1000);
            let mistake = problem.explain(attempt.answer(), attempt.step()).mistake.filter(|_| !is_right);
            progress.record(problem.kind(), problem.seed(), is_right, mistake, time);
            progress::save(&progress);
        }
    }
}
