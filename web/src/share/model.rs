//! What is handed on of a run; above all what a course's page needs so that it stands there: an address, and markup that
//! its platform keeps.
//!
//! What platforms keep of a frame: Canvas's allowlist (`canvas_sanitize.rb`: `src`, `width`, `height`, `sandbox`,
//! `allowfullscreen`, `title`, a `style` with `border` and `max-width`) and HTML Purifier's, which Moodle uses (`src`,
//! `width`, `height`, `title`, `frameborder`, `scrolling`).

use crate::embed;

/// What there is to hand on.
#[derive(Clone, Debug, PartialEq)]
pub struct ShareInfo {
    /// The address of this moment.
    pub cursor_url: String,
    /// The address of the same run from its start.
    pub start_url: String,
    /// What the run is called.
    pub title: String,
    /// What the link holds: the message that names it, and words.
    pub contents: Vec<(&'static str, String)>,
}

/// Where a snippet is pasted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Platform {
    /// A page of one's own.
    Html,
    /// mdBook, MkDocs and others that keep HTML in Markdown.
    Markdown,
    /// MDX: Docusaurus.
    Docusaurus,
    /// A `.qmd` file.
    Quarto,
    /// A notebook's cell.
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
    /// All, with their names and the messages that say where in them the snippet goes.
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

/// What an embed is to be like.
#[derive(Clone, Debug, PartialEq)]
pub struct EmbedOptions {
    /// Where it goes.
    pub platform: Platform,
    /// Its width (px); it is never wider than the text.
    pub width: u32,
    /// Its height (px).
    pub height: u32,
    /// Light, dark, or as the page around it says.
    pub light_theme: Option<bool>,
    /// It plays as soon as it is seen.
    pub autoplay: bool,
    /// It begins where the run stands now.
    pub start_at_cursor: bool,
    /// The transport is shown.
    pub show_controls: bool,
    /// Readers may break things.
    pub editable: bool,
    /// The panel that can be opened (`UrlOptions::panel`).
    pub panel: &'static str,
    /// The code of its language; empty for that of whoever reads it.
    pub language: String,
    /// What it is called; screen readers read it aloud.
    pub title: String,
}

/// Widths that text columns have (px), each with the message that names it.
pub const EMBED_WIDTHS: [(&str, u32); 3] =
    [("embed-small", 480), ("embed-column", 720), ("embed-wide", 1000)];

impl EmbedOptions {
    /// One for a column of text.
    pub fn new(title: &str) -> Self {
        let (_, width) = EMBED_WIDTHS[1];
        let mut embed = Self {
            platform: Platform::Html,
            width,
            height: 0,
            light_theme: Some(true),
            autoplay: false,
            start_at_cursor: true,
            show_controls: true,
            editable: true,
            panel: "none",
            language: String::new(),
            title: title.to_owned(),
        };
        embed.fit_height();
        embed
    }

    /// Gives it the height that suits its width.
    pub fn fit_height(&mut self) {
        self.height = embed::preferred_height(f64::from(self.width), self.show_controls) as u32;
    }

    /// The address of the frame; `run` is the run's own.
    pub fn url(&self, run: &str) -> String {
        let (page, link) = run.split_once('#').unwrap_or((run, ""));
        let mut address = format!("{page}?embed=1");
        let mut ask = |said: bool, what: &str| {
            if said {
                address += &format!("&{what}");
            }
        };
        ask(self.light_theme == Some(true), "theme=light");
        ask(self.light_theme == Some(false), "theme=dark");
        ask(self.autoplay, "autoplay=1");
        ask(!self.show_controls, "controls=0");
        ask(!self.editable, "editable=0");
        ask(self.panel != "none", &format!("panels={}", self.panel));
        ask(!self.language.is_empty(), &format!("lang={}", self.language));
        format!("{address}#{link}")
    }

    /// What is to be pasted.
    pub fn snippet(&self, run: &str) -> String {
        let address = escaped(&self.url(run));
        let (title, width, height) = (escaped(&self.title), self.width, self.height);
        // Without an origin of its own it can reach nothing of the page; "Open in netsplit" needs the other two.
        let sandbox = "sandbox=\"allow-scripts allow-popups allow-popups-to-escape-sandbox\"";
        let size = format!("width=\"{width}\" height=\"{height}\"");
        let frame =
            |rest: &str| format!("<iframe src=\"{address}\"\n  title=\"{title}\" {size}\n  {rest}></iframe>");
        let plain = frame(&format!("loading=\"lazy\" {sandbox}\n  style=\"border:0;max-width:100%\""));
        match self.platform {
            Platform::Html => plain,
            // A block of its own: no reader of Markdown puts a paragraph around it.
            Platform::Markdown => format!("<div>\n{plain}\n</div>"),
            Platform::Docusaurus => {
                frame(&format!("loading=\"lazy\" {sandbox}\n  style={{{{ border: 0, maxWidth: '100%' }}}}"))
            }
            Platform::Quarto => format!("```{{=html}}\n{plain}\n```"),
            Platform::Jupyter => format!("%%html\n{plain}"),
            Platform::Moodle => frame("frameborder=\"0\""),
            Platform::Canvas => frame(&format!("{sandbox}\n  style=\"border: 0; max-width: 100%;\"")),
        }
    }
}

/// A text as it stands in an attribute, also in JSX and Markdown.
fn escaped(text: &str) -> String {
    let mut out = String::new();
    for letter in text.chars() {
        match letter {
            '&' => out += "&amp;",
            '"' => out += "&quot;",
            '<' => out += "&lt;",
            '>' => out += "&gt;",
            c if c.is_control() => out.push(' '),
            c => out.push(c),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::address::parameter;

    use super::*;

    const RUN: &str = "https://example.org/netsplit/#s=1.abc-_.01234567";

    #[test]
    fn the_address_says_what_was_chosen_and_nothing_else() {
        let mut embed = EmbedOptions::new("Two leaders");
        assert_eq!(embed.url(RUN), "https://example.org/netsplit/?embed=1&theme=light#s=1.abc-_.01234567");
        (embed.light_theme, embed.autoplay, embed.show_controls) = (None, true, false);
        (embed.editable, embed.panel, embed.language) = (false, "events", "de".to_owned());
        let address = embed.url(RUN);
        for said in ["autoplay=1", "controls=0", "editable=0", "panels=events", "lang=de"] {
            let (name, value) = said.split_once('=').expect("a pair");
            assert_eq!(parameter(&address, name).as_deref(), Some(value), "{address}");
        }
        assert_eq!(parameter(&address, "theme"), None);
        assert_eq!(parameter(&address, "s").as_deref(), Some("1.abc-_.01234567"));
    }

    #[test]
    fn nothing_that_a_title_says_becomes_markup() {
        let mut embed = EmbedOptions::new("\"><script>alert(1)</script>\n\n``` & more");
        for PlatformOption { platform: place, .. } in Platform::ALL {
            embed.platform = place;
            let snippet = embed.snippet(RUN);
            assert_eq!(
                snippet.matches('<').count(),
                if place == Platform::Markdown { 4 } else { 2 },
                "{snippet}"
            );
            assert!(!snippet.contains("\n\n"), "Markdown would end the block: {snippet}");
            assert!(snippet.contains("&amp;theme=light#s=1.abc-_.01234567\""), "{snippet}");
        }
    }

    #[test]
    fn the_height_follows_the_width() {
        let mut embed = EmbedOptions::new("");
        let before = embed.height;
        embed.width = 480;
        embed.fit_height();
        assert!(embed.height < before && embed.height > 300);
    }
}
