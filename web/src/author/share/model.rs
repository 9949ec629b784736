//! The data behind the share dialog, and the URL and HTML snippet for embedding a run in another page.
//!
//! Learning platforms may sanitize pasted HTML, so their snippets use only simple `<iframe>` attributes:
//!
//! - Canvas (`canvas_sanitize.rb`) keeps `src`, `width`, `height`, `sandbox`, `allow`, `allowfullscreen`, `title`, and a
//!   `style` with `border` and `max-width`.
//! - Moodle leaves a teacher's page or label unchanged. When it does sanitize (HTML Purifier), it keeps `src`,
//!   `width`, `height`, `title`, `frameborder` and `scrolling`, so its snippet also has `frameborder`.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::svg::escape;

use crate::author::embed;
use crate::session::intent::FeatureMsg;
use crate::ui::widgets::sharing::IFRAME_PERMISSIONS;

#[derive(Clone, Copy, Debug)]
pub(crate) enum ShareMsg {
    /// Opens the dialog at this tab.
    Open(ShareTab),
    /// Downloads the run as a self-contained HTML page.
    ExportPage,
    /// Discards the trace that is being written.
    CancelExport,
}

impl FeatureMsg for ShareMsg {}

/// The links to a run, captured when the share dialog opens.
#[derive(Clone, Debug, PartialEq)]
pub struct ShareInfo {
    /// The URL that opens the run at the cursor.
    pub cursor_url: String,
    /// The URL that opens the run at its start.
    pub start_url: String,
    /// Whether both URLs do that, because the story is being written.
    pub opens_at_start: bool,
    /// The current branch, for a figure.
    pub scenario: Scenario,
    /// The run's heading, which is not empty even if the scenario has no title.
    pub title: String,
    /// The kind of content that an embed of the run would have.
    pub embed_content: embed::Content,
    pub has_request_traces: bool,
    /// Whether the run is a lesson or a story with questions, which can become a SCORM package.
    pub is_gradable: bool,
    /// Whether the story asks its predictions, if it has any.
    pub asks_predictions: Option<bool>,
    /// The tab that opens first.
    pub tab: ShareTab,
    /// A summary of the link's contents, as pairs of a label's message id and a description.
    pub contents: Vec<(&'static str, String)>,
}

/// The kind of site that a snippet will be pasted into.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Platform {
    Html,
    /// mdBook, MkDocs and others that keep HTML in Markdown.
    Markdown,
    /// Docusaurus, which uses MDX.
    Docusaurus,
    /// A `.qmd` file.
    Quarto,
    /// A notebook cell.
    Jupyter,
    /// The editor's HTML view in Moodle.
    Moodle,
    /// The editor's HTML view in Canvas.
    Canvas,
}

/// An entry in the share dialog's list of platforms.
#[derive(Clone, Copy)]
pub struct PlatformOption {
    pub platform: Platform,
    pub name: &'static str,
    /// The id of the message that explains where to paste the snippet.
    pub hint_id: &'static str,
}

impl Platform {
    /// All platforms, in display order.
    pub const ALL: [PlatformOption; 7] = [
        PlatformOption { platform: Self::Html, name: "HTML", hint_id: "embed-in-html" },
        PlatformOption { platform: Self::Markdown, name: "Markdown", hint_id: "embed-in-markdown" },
        PlatformOption { platform: Self::Docusaurus, name: "Docusaurus", hint_id: "embed-in-docusaurus" },
        PlatformOption { platform: Self::Quarto, name: "Quarto", hint_id: "embed-in-quarto" },
        PlatformOption { platform: Self::Jupyter, name: "Jupyter", hint_id: "embed-in-jupyter" },
        PlatformOption { platform: Self::Moodle, name: "Moodle", hint_id: "embed-in-moodle" },
        PlatformOption { platform: Self::Canvas, name: "Canvas", hint_id: "embed-in-canvas" },
    ];
}

/// The user's choices in the Embed tab.
#[derive(Clone, Debug, PartialEq)]
pub struct EmbedOptions {
    pub platform: Platform,
    /// The width of the iframe (px). It shrinks to fit a narrower column.
    pub width: u32,
    /// The height of the iframe (px).
    pub height: u32,
    /// Forces the light or the dark theme. `None` follows the host page.
    pub light_theme: Option<bool>,
    /// Whether to start playing once the embed is visible.
    pub autoplay: bool,
    /// Whether to open at the current cursor instead of at the start of the run.
    pub start_at_cursor: bool,
    /// Whether to show the playback controls.
    pub show_controls: bool,
    /// The kind of content that the embed needs room for.
    pub content: embed::Content,
    /// Whether readers can inject faults.
    pub editable: bool,
    /// Whether the story asks its predictions, if it has any.
    pub predict: Option<bool>,
    /// Whether the run's own link asks them, which the embed's URL then has to override.
    pub link_predicts: bool,
    /// The panel that readers can open, as a value of the `panels` URL parameter.
    pub panel: &'static str,
    /// A language code, or empty to use the reader's language.
    pub language: String,
    /// The iframe's `title`, which screen readers announce.
    pub title: String,
    /// The title that stands in if the user clears that one.
    pub default_title: String,
}

/// Common column widths, each as a label's message id and a width (px).
pub const EMBED_WIDTHS: [(&str, u32); 3] =
    [("embed-small", 480), ("embed-column", 720), ("embed-wide", 1000)];

impl EmbedOptions {
    /// Creates the default options, sized for a typical text column.
    pub fn new(title: &str, content: embed::Content) -> Self {
        let (_, width) = EMBED_WIDTHS[1];
        let mut options = Self {
            platform: Platform::Html,
            width,
            height: 0,
            light_theme: Some(true),
            autoplay: false,
            start_at_cursor: true,
            show_controls: true,
            content,
            editable: true,
            predict: None,
            link_predicts: false,
            panel: "none",
            language: String::new(),
            title: title.to_owned(),
            default_title: title.to_owned(),
        };
        options.fit_height();
        options
    }

    /// Sets the height that suits the current width and controls.
    pub fn fit_height(&mut self) {
        self.height = embed::preferred_height(f64::from(self.width), self.show_controls, self.content) as u32;
    }

    /// Builds the iframe's URL by adding the options to `run_url`.
    pub fn url(&self, run_url: &str) -> String {
        let (page, fragment) = run_url.split_once('#').unwrap_or((run_url, ""));
        let mut url = format!("{page}?embed=1");
        let mut add_param_if = |condition: bool, param: &str| {
            if condition {
                url += &format!("&{param}");
            }
        };
        add_param_if(self.light_theme == Some(true), "theme=light");
        add_param_if(self.light_theme == Some(false), "theme=dark");
        add_param_if(self.autoplay, "autoplay=1");
        add_param_if(!self.show_controls, "controls=0");
        add_param_if(!self.editable, "editable=0");
        add_param_if(self.predict == Some(true), "predict=1");
        add_param_if(self.predict == Some(false) && self.link_predicts, "predict=0");
        add_param_if(self.panel != "none", &format!("panels={}", self.panel));
        add_param_if(!self.language.is_empty(), &format!("lang={}", self.language));
        format!("{url}#{fragment}")
    }

    /// Like [`Self::url`], but the embed keeps the reader's progress only in memory (see `web/progress/frame.js`).
    pub fn preview_url(&self, run_url: &str) -> String {
        self.url(run_url).replacen('#', "&storage=preview#", 1)
    }

    pub fn snippet(&self, run_url: &str) -> String {
        // A line break would end the tag in Markdown.
        let escape_attribute = |text: &str| escape(&text.replace(char::is_control, " "));
        let url = escape_attribute(&self.url(run_url));
        let title = if self.title.trim().is_empty() { &self.default_title } else { &self.title };
        let (title, width, height) = (escape_attribute(title), self.width, self.height);
        let size = format!("width=\"{width}\" height=\"{height}\"");
        let iframe = |attributes: &str| {
            format!("<iframe src=\"{url}\"\n  title=\"{title}\" {size}\n  {attributes}></iframe>")
        };
        let standard =
            iframe(&format!("loading=\"lazy\" {IFRAME_PERMISSIONS}\n  style=\"border:0;max-width:100%\""));
        match self.platform {
            Platform::Html => standard,
            // The `<div>` stops Markdown from wrapping the iframe in a paragraph.
            Platform::Markdown => format!("<div>\n{standard}\n</div>"),
            Platform::Docusaurus => iframe(&format!(
                "loading=\"lazy\" {IFRAME_PERMISSIONS}\n  style={{{{ border: 0, maxWidth: '100%' }}}}"
            )),
            Platform::Quarto => format!("```{{=html}}\n{standard}\n```"),
            Platform::Jupyter => format!("%%html\n{standard}"),
            Platform::Moodle => iframe(&format!(
                "frameborder=\"0\" {IFRAME_PERMISSIONS}\n  style=\"border:0;max-width:100%\""
            )),
            Platform::Canvas => {
                iframe(&format!("{IFRAME_PERMISSIONS}\n  style=\"border: 0; max-width: 100%;\""))
            }
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareTab {
    Link,
    /// A fenced block for Markdown.
    Figure,
    /// A snippet for another page.
    Embed,
    /// The stage as an image.
    Image,
    /// Downloads of the scenario, the trace and the metrics.
    File,
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::url_params::parameter;

    use super::*;

    const RUN_URL: &str = "https://example.org/netsplit/#s=1.abc-_.01234567";

    #[test]
    fn url_contains_exactly_the_chosen_options() {
        let mut embed = EmbedOptions::new("Two leaders", embed::Content::Run);
        assert_eq!(
            embed.url(RUN_URL),
            "https://example.org/netsplit/?embed=1&theme=light#s=1.abc-_.01234567"
        );
        embed.light_theme = None;
        embed.autoplay = true;
        embed.show_controls = false;
        embed.editable = false;
        embed.panel = "events";
        embed.language = "de".to_owned();
        let url = embed.url(RUN_URL);
        for param in ["autoplay=1", "controls=0", "editable=0", "panels=events", "lang=de"] {
            let (name, value) = param.split_once('=').expect("a pair");
            assert_eq!(parameter(&url, name).as_deref(), Some(value), "{url}");
        }
        assert_eq!(parameter(&url, "theme"), None);
        assert_eq!(parameter(&url, "s").as_deref(), Some("1.abc-_.01234567"));
    }

    #[test]
    fn title_cannot_inject_markup() {
        let mut embed = EmbedOptions::new("\"><script>alert(1)</script>\n\n``` & more", embed::Content::Run);
        for PlatformOption { platform, .. } in Platform::ALL {
            embed.platform = platform;
            let snippet = embed.snippet(RUN_URL);
            assert_eq!(
                snippet.matches('<').count(),
                if platform == Platform::Markdown { 4 } else { 2 },
                "{snippet}"
            );
            assert!(snippet.contains(" allow=\"clipboard-write\""), "{snippet}");
            assert!(!snippet.contains("\n\n"), "Markdown would end the block: {snippet}");
            assert!(snippet.contains("&amp;theme=light#s=1.abc-_.01234567\""), "{snippet}");
        }
    }

    #[test]
    fn the_height_follows_the_width() {
        let mut embed = EmbedOptions::new("", embed::Content::Run);
        let before = embed.height;
        embed.width = 480;
        embed.fit_height();
        assert!(embed.height < before && embed.height > 300);
    }
}
