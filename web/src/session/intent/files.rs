//! The files that a user opens or exports, and the reasons why a file or a link cannot be opened.

/// A file that the user has picked or dropped.
#[derive(Clone, Debug, PartialEq)]
pub struct ChosenFile {
    /// The file's name. If several files were dropped, this lists their names.
    pub name: String,
    /// The decoded text, or the id of the message that explains why there is none.
    pub text: Result<String, String>,
    /// The file's own text, if `text` is the result of converting it to JSON.
    pub source: Option<String>,
}

/// A translated explanation of why a file cannot be opened.
#[derive(Clone, Debug, PartialEq)]
pub struct FileError {
    /// A headline with the file's name.
    pub title: String,
    pub reason: String,
    /// The syntax error or the validation errors, if there are any.
    pub problems: Vec<LinkProblem>,
}

/// A translated explanation of why a link cannot be opened.
#[derive(Clone, Debug, PartialEq)]
pub struct BadLink {
    /// A headline, such as "This link was cut short".
    pub title: String,
    /// An explanation in one or two sentences.
    pub reason: String,
    /// The validation problems, if the link contains an invalid scenario.
    pub problems: Vec<LinkProblem>,
    /// Whether the scenario was requested by a name or URL, so that pasting a complete link would not help.
    pub requested_by_name: bool,
}

/// A validation error in a linked scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkProblem {
    /// The path of the invalid field, or empty.
    pub path: String,
    pub message: String,
}

/// A kind of file that the user can download.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportFormat {
    /// The scenario document.
    Scenario,
    /// The space-time diagram as a vector image.
    DiagramSvg,
    /// The space-time diagram as a bitmap.
    DiagramPng,
    /// The stage as a vector image.
    StageSvg,
    /// The stage as a bitmap.
    StagePng,
    /// The trace, with one JSON object per event.
    JsonLines,
    /// The trace with vector clocks, for the ShiViz visualizer.
    ShiViz,
    /// The latest requests as OpenTelemetry traces.
    Otlp,
    /// The charts' values.
    Csv,
    /// The metrics in Prometheus's text format.
    Prometheus,
}

impl ExportFormat {
    /// Returns the `data-save` attribute of the format's button.
    pub fn id(self) -> &'static str {
        match self {
            Self::Scenario => "scenario",
            Self::DiagramSvg => "svg",
            Self::DiagramPng => "png",
            Self::StageSvg => "stage-svg",
            Self::StagePng => "stage-png",
            Self::JsonLines => "jsonl",
            Self::ShiViz => "shiviz",
            Self::Otlp => "otlp",
            Self::Csv => "csv",
            Self::Prometheus => "prometheus",
        }
    }
}
