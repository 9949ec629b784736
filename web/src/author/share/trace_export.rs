//! Saves a trace a slice at a time, because a long one takes seconds to write and has hundreds of megabytes.

use netsplit_lab::Experiment;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::export::trace::TraceReader;
use web_sys::Element;
use yew::Callback;

use super::model::ShareMsg;
use crate::session::context::export::report_export;
use crate::session::context::{Context, Timer};
use crate::session::intent::Intent;
use crate::session::navigation::dialog::set_dialog;
use crate::ui::browser::{self, TextFile};
use crate::ui::widgets::dom::{El, el};

const FILE_NAME: &str = "trace.jsonl";
const CANCEL_BUTTON: &str = ".exporting button";
/// The wall-clock time for the first slice. Most traces need no other, and are saved without a display of progress.
const FIRST_SLICE_MS: f64 = 250.0;
const SLICE_MS: f64 = 50.0;

/// A trace that is being written.
pub struct TraceExport {
    /// A copy of the run, so that the user may go on to change or close the original.
    experiment: Experiment,
    reader: TraceReader,
    file: TextFile,
    /// The button that opened the dialog in which the export was started.
    opener: Option<Element>,
}

impl TraceExport {
    /// Starts to save the events `from..=to`. Returns the export unless it has already finished.
    pub(super) fn start(experiment: Experiment, from: u64, to: u64, cx: &mut Context) -> Option<Box<Self>> {
        let reader = TraceReader::new(&experiment, from, to);
        let export = Box::new(Self { experiment, reader, file: TextFile::default(), opener: None });
        export.write_for(FIRST_SLICE_MS, cx)
    }

    /// Renders the progress, below the place of other toasts.
    pub fn view(&self, dispatch: &Callback<Intent>) -> El {
        let label = translate("save-progress", &[("name", FILE_NAME.to_owned())]);
        let progress =
            el("progress").attr("max", "100").attr("value", self.reader.percent_read().to_string());
        let cancel = el("button").class("btn sm").emit_on_click(dispatch, ShareMsg::CancelExport);
        el("div")
            .class("toast exporting")
            .child(el("span").attr("role", "status").child(&label))
            .child(progress.attr("aria-label", label))
            .child(cancel.child(raw_message("button-cancel")))
    }

    /// Closes the dialog that would cover the progress, and moves the focus to the Cancel button.
    pub(super) fn reveal_progress(&mut self, cx: &mut Context) {
        set_dialog(cx, None);
        self.opener = cx.focus.opener.take();
        cx.focus.pending_selector = Some(CANCEL_BUTTON);
    }

    /// Discards the export, and gives the focus back.
    pub fn cancel(self, cx: &mut Context) {
        cx.focus.opener = self.opener;
    }

    /// Writes the next slice. Returns the export unless it has finished.
    pub fn resume(self: Box<Self>, cx: &mut Context) -> Option<Box<Self>> {
        self.write_for(SLICE_MS, cx)
    }

    fn write_for(mut self: Box<Self>, slice_ms: f64, cx: &mut Context) -> Option<Box<Self>> {
        let (deadline, mut text) = (browser::now_ms() + slice_ms, String::new());
        let mut has_more = true;
        while has_more && browser::now_ms() < deadline {
            has_more = self.reader.next_json_lines(&self.experiment, &mut |line| text.push_str(line));
        }
        self.file.append(&text);
        if !has_more {
            if browser::focused_element().is_some_and(|it| it.matches(CANCEL_BUTTON) == Ok(true)) {
                cx.focus.opener = self.opener.take();
            }
            report_export(cx, self.file.download(FILE_NAME, "application/jsonl"), FILE_NAME);
            return None;
        }
        cx.start_timer(Timer::ResumeExport, 0.0);
        Some(self)
    }
}
