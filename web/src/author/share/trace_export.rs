//! Saves a trace a slice at a time, because a long one takes seconds to write and has hundreds of megabytes.

use netsplit_lab::Experiment;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::export::trace::TraceReader;

use crate::session::context::export::report_export;
use crate::session::context::{Context, Timer};
use crate::session::intent::overlay::{Toast, ToastKind};
use crate::session::navigation::dialog::set_dialog;
use crate::ui::browser::{self, TextFile};

const FILE_NAME: &str = "trace.jsonl";
/// The wall-clock time for the first slice. Most traces need no other, and are saved without a display of progress.
const FIRST_SLICE_MS: f64 = 250.0;
const SLICE_MS: f64 = 50.0;
/// The longest that the progress stays on display without an update.
const PROGRESS_MS: f64 = 60_000.0;

/// A trace that is being written.
pub struct TraceExport {
    /// A copy of the run, so that the user may go on to change or close the original.
    experiment: Experiment,
    reader: TraceReader,
    file: TextFile,
}

impl TraceExport {
    /// Starts to save the events `from..=to`. Returns the export unless it has already finished.
    pub(super) fn start(experiment: Experiment, from: u64, to: u64, cx: &mut Context) -> Option<Box<Self>> {
        let reader = TraceReader::new(&experiment, from, to);
        let export = Box::new(Self { experiment, reader, file: TextFile::default() });
        // The dialog would cover the button that cancels the export.
        export.write_for(FIRST_SLICE_MS, cx).inspect(|_| set_dialog(cx, None))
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
            report_export(cx, self.file.download(FILE_NAME, "application/jsonl"), FILE_NAME);
            return None;
        }
        let notice =
            Toast::notice(translate("save-progress", &[("name", FILE_NAME.to_owned())]), PROGRESS_MS);
        cx.show_toast(Toast { kind: ToastKind::Exporting(self.reader.percent_read()), ..notice });
        cx.start_timer(Timer::ResumeExport, 0.0);
        Some(self)
    }
}
