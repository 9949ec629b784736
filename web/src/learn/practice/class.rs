//! The pages on which a lecturer makes sheets and sets, and a student enters a sheet's code.

use gloo_timers::callback::Timeout;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_practice::{Class, Error, KINDS, Kind, Problem, ProblemSet, Sheets};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::form::on_enter;
use super::open::missing_parts;
use super::random_seed;
use super::view::copy_field;
use crate::session::loading::parts;
use crate::ui::browser;
use crate::ui::widgets::controls::input_value;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::sharing::local_address_warning;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub asks_for_code: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Text {
    Code,
    Students,
    Count,
    Seed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Task {
    OpenCode,
    MakeSheets,
    MakeLink,
}

#[derive(Clone, Debug)]
pub(super) enum Msg {
    Type(Text, String),
    ToggleKind(&'static Kind),
    ToggleCredit,
    Start(Task),
    DownloadFailed(Task),
    /// Generates the next student's sheet.
    AddSheet,
    /// Stops making sheets.
    Cancel,
    Download(Download),
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Download {
    Sheets,
    Keys,
    Package,
}

/// The result of the latest task. Any change to the form discards it.
enum Outcome {
    Failed(Task, String),
    /// The sheets of the first `done` students.
    Sheets {
        class: Class,
        sheets: Sheets,
        done: usize,
    },
    /// A set with its code.
    Set(ProblemSet, String),
}

pub(super) struct ClassPage {
    /// The contents of the text fields, in the order of [`Text`].
    texts: [String; 4],
    kinds: Vec<&'static Kind>,
    is_for_credit: bool,
    outcome: Option<Outcome>,
    /// The pause between two students, in which the page stays responsive.
    next_sheet: Option<Timeout>,
    /// The selector of the element that gets the focus after the next render.
    pending_focus: Option<&'static str>,
}

impl Component for ClassPage {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let texts =
            [String::new(), String::new(), ProblemSet::DEFAULT_LENGTH.to_string(), random_seed().to_string()];
        let kinds = KINDS.iter().take(ProblemSet::DEFAULT_LENGTH).collect();
        let pending_focus = Some(if ctx.props().asks_for_code { ".practice input" } else { ".practice h1" });
        Self { texts, kinds, is_for_credit: false, outcome: None, next_sheet: None, pending_focus }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        if !matches!(msg, Msg::AddSheet | Msg::Download(_)) {
            (self.outcome, self.next_sheet) = (None, None);
        }
        match msg {
            Msg::Type(field, text) => self.texts[field as usize] = text,
            Msg::ToggleKind(kind) if self.kinds.contains(&kind) => self.kinds.retain(|other| *other != kind),
            Msg::ToggleKind(kind) => {
                self.kinds.push(kind);
                self.texts[Text::Count as usize] = self.count().max(self.kinds.len()).to_string();
            }
            Msg::ToggleCredit => self.is_for_credit ^= true,
            Msg::Start(task) => {
                self.outcome = self
                    .start(ctx, task)
                    .unwrap_or_else(|error| Some(Outcome::Failed(task, error.to_string())));
            }
            Msg::DownloadFailed(task) => {
                self.outcome = Some(Outcome::Failed(task, translate("practice-error-download", &[])))
            }
            Msg::Cancel => self.pending_focus = Some(".practice .btn.solid"),
            Msg::AddSheet => self.add_sheet(),
            Msg::Download(download) => self.download(download),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let dispatch = ctx.link().callback(|msg: Msg| msg);
        let page =
            if ctx.props().asks_for_code { self.code_form(&dispatch) } else { self.class_form(&dispatch) };
        el("main").class("practice").child(el("div").class("practice-page").child(page)).build()
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        // Yew calls this only when no message is waiting, so the next sheet must not be scheduled earlier.
        if matches!(&self.outcome, Some(Outcome::Sheets { class, done, .. }) if *done < class.students().len())
        {
            let link = ctx.link().clone();
            self.next_sheet = Some(Timeout::new(0, move || link.send_message(Msg::AddSheet)));
        }
        if let Some(selector) = self.pending_focus.take() {
            browser::focus(selector);
        }
        if is_first {
            browser::set_title(raw_message("practice-title"));
        }
    }
}

impl ClassPage {
    fn text(&self, field: Text) -> &str {
        self.texts[field as usize].trim()
    }

    fn count(&self) -> usize {
        self.text(Text::Count).parse().unwrap_or(0)
    }

    fn start(&mut self, ctx: &Context<Self>, task: Task) -> Result<Option<Outcome>, Error> {
        if task == Task::OpenCode {
            ProblemSet::from_code(self.text(Text::Code))?;
            let code: String =
                self.text(Text::Code).chars().filter(|it| it.is_alphanumeric() || *it == '-').collect();
            browser::navigate_to_fragment(&ProblemSet::link(&code));
            return Ok(None);
        }
        let set = ProblemSet::new(&self.kinds, self.count(), Problem::parse_seed(self.text(Text::Seed))?)?;
        let class = (task == Task::MakeSheets)
            .then(|| Class::new(&self.texts[Text::Students as usize], &set, self.is_for_credit))
            .transpose()?;
        let (missing, link) = (missing_parts(&self.kinds), ctx.link().clone());
        if !missing.is_empty() {
            let retry = move |is_loaded| {
                link.send_message(if is_loaded { Msg::Start(task) } else { Msg::DownloadFailed(task) })
            };
            parts::load_all(&missing, retry);
            return Ok(None);
        }
        let Some(class) = class else {
            let code = set.code(&set.problems()?);
            return Ok(Some(Outcome::Set(set, code)));
        };
        // This also scrolls to the progress, which may be below the edge of the window.
        self.pending_focus = Some("#sheet-buttons button");
        Ok(Some(Outcome::Sheets { class, sheets: Sheets::new(self.is_for_credit), done: 0 }))
    }

    fn add_sheet(&mut self) {
        let Some(Outcome::Sheets { class, sheets, done }) = &mut self.outcome else { return };
        let Some((student, set)) = class.students().get(*done) else { return };
        *done += 1;
        if let Err(error) = sheets.add(student, set) {
            self.outcome = Some(Outcome::Failed(Task::MakeSheets, error.to_string()));
        }
    }

    fn download(&self, download: Download) {
        match (download, &self.outcome) {
            (Download::Sheets, Some(Outcome::Sheets { sheets, .. })) => {
                browser::download_text(&sheets.sheets_html(), "sheets.html", "text/html")
            }
            (Download::Keys, Some(Outcome::Sheets { sheets, .. })) => {
                browser::download_text(&sheets.keys_html(), "keys.html", "text/html")
            }
            (Download::Package, Some(Outcome::Set(set, code))) => {
                browser::download_bytes(&set.scorm_package(code, &browser::base_url()), "practice.zip")
            }
            _ => false,
        };
    }

    fn input(&self, field: Text, label_id: &'static str, dispatch: &Callback<Msg>) -> El {
        let on_input = dispatch.reform(move |event: InputEvent| Msg::Type(field, input_value(&event)));
        let input = el("input").class("field").attr("autocomplete", "off").value(&self.texts[field as usize]);
        let input = if field == Text::Code {
            input.on_key_down(on_enter(dispatch, Msg::Start(Task::OpenCode)))
        } else {
            input
        };
        el("label").child(raw_message(label_id)).child(input.on_input(on_input))
    }

    /// Renders a task's button, and below it the reason why the task has failed.
    fn task_button(&self, task: Task, label_id: &'static str, dispatch: &Callback<Msg>) -> El {
        let error = match &self.outcome {
            Some(Outcome::Failed(failed, reason)) if *failed == task => {
                Some(el("p").class("c-bad").attr("role", "alert").child(reason))
            }
            _ => None,
        };
        fragment()
            .child(
                el("button")
                    .class("btn solid")
                    .emit_on_click(dispatch, Msg::Start(task))
                    .child(raw_message(label_id)),
            )
            .child(error)
    }

    fn code_form(&self, dispatch: &Callback<Msg>) -> El {
        fragment()
            .child(el("h1").child(raw_message("practice-code-title")))
            .child(el("p").child(raw_message("practice-code-about")))
            .child(self.input(Text::Code, "practice-sheet-code", dispatch))
            .child(self.task_button(Task::OpenCode, "practice-code-open", dispatch))
    }

    fn class_form(&self, dispatch: &Callback<Msg>) -> El {
        let checkbox = |label: String, is_checked: bool, msg: Msg| {
            let input = el("input").attr("type", "checkbox").checked(is_checked).emit_on_click(dispatch, msg);
            el("label").class("practice-checkbox").child(input).child(label)
        };
        let kinds =
            KINDS.iter().map(|kind| checkbox(kind.name(), self.kinds.contains(&kind), Msg::ToggleKind(kind)));
        let on_students = dispatch.reform(|event: InputEvent| {
            Msg::Type(Text::Students, event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let students =
            el("textarea").class("field").attr("rows", "6").value(&self.texts[Text::Students as usize]);
        // `web/openfile.js` handles the button, and puts the file's text into the field.
        let students = students.attr("data-takes-table", "");
        let open = el("button").class("btn line").attr("data-open-file", "").child(raw_message("file-open"));
        let numbers = [
            self.input(Text::Count, "practice-sheets-count", dispatch),
            self.input(Text::Seed, "practice-sheets-seed", dispatch),
        ];
        fragment()
            .child(el("h1").attr("tabindex", "-1").child(raw_message("practice-class-title")))
            .child(
                el("fieldset")
                    .class("practice-kinds")
                    .child(el("legend").child(raw_message("practice-sheets-kinds")))
                    .children(kinds),
            )
            .child(el("div").class("practice-row").children(numbers))
            .child(el("h2").child(raw_message("practice-sheets-title")))
            .child(el("p").child(raw_message("practice-sheets-about")))
            .child(
                el("label")
                    .child(raw_message("practice-sheets-students"))
                    .child(students.on_input(on_students)),
            )
            .child(open)
            .child(checkbox(translate("practice-sheets-credit", &[]), self.is_for_credit, Msg::ToggleCredit))
            .child(self.is_for_credit.then(|| el("p").child(raw_message("practice-sheets-credit-note"))))
            .child(self.task_button(Task::MakeSheets, "practice-sheets-make", dispatch))
            .child(self.sheet_downloads(dispatch))
            .child(el("h2").child(raw_message("practice-sets-title")))
            .child(el("p").child(raw_message("practice-sets-about")))
            .child(self.task_button(Task::MakeLink, "practice-sets-make", dispatch))
            .child(self.set_link(dispatch))
    }

    /// Renders the progress of the sheets, and their downloads once all are done.
    fn sheet_downloads(&self, dispatch: &Callback<Msg>) -> Option<El> {
        let Some(Outcome::Sheets { class, done, .. }) = &self.outcome else { return None };
        let args = [("done", done.to_string()), ("total", class.students().len().to_string())];
        let seed = [("seed", self.text(Text::Seed).to_owned())];
        let is_done = *done == class.students().len();
        // The first download takes over the Cancel button's element, and with it the focus.
        let first_button = if is_done {
            download_button(Download::Sheets, "practice-sheets-download", dispatch)
        } else {
            el("button")
                .class("btn line")
                .emit_on_click(dispatch, Msg::Cancel)
                .child(raw_message("button-cancel"))
        };
        let keys =
            is_done.then(|| download_button(Download::Keys, "practice-sheets-download-keys", dispatch));
        let buttons =
            el("div").class("practice-row").attr("id", "sheet-buttons").child(first_button).child(keys);
        let hint = is_done.then(|| el("p").announced().child(translate("practice-sheets-print", &seed)));
        Some(
            fragment()
                .child(el("p").child(translate("practice-sheets-progress", &args)))
                .child(buttons)
                .child(hint),
        )
    }

    fn set_link(&self, dispatch: &Callback<Msg>) -> Option<El> {
        let Some(Outcome::Set(_, code)) = &self.outcome else { return None };
        let link =
            copy_field(raw_message("practice-sets-link"), browser::base_url() + &ProblemSet::link(code));
        let package = download_button(Download::Package, "practice-sets-scorm", dispatch);
        Some(fragment().child(link).child(package).child(local_address_warning()))
    }
}

fn download_button(download: Download, label_id: &'static str, dispatch: &Callback<Msg>) -> El {
    el("button")
        .class("btn line")
        .emit_on_click(dispatch, Msg::Download(download))
        .child(raw_message(label_id))
}
