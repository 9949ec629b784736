//! The share dialog, with tabs for a link, a figure, an embed snippet, an image and other files.
//!
//! The dialog is an *island*: a part of the page that keeps its own state. `on_edit` changes that state, and
//! `props.dispatch` sends messages to the app.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::{raw_message, translate_count};
use netsplit_lab::scenario::figure::Figure;
use netsplit_on_demand::part;
use yew::prelude::*;

use super::figure::figure_tab;
use super::model::{EMBED_WIDTHS, EmbedOptions, Platform, PlatformOption, ShareInfo, ShareMsg, ShareTab};
use crate::author::embed::Content;
use crate::author::lecture::entry::LectureMsg;
use crate::learn::quiz::entry::QuizMsg;
use crate::session::intent::Intent;
use crate::session::intent::files::ExportFormat;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts::if_loaded;
use crate::ui::language;
use crate::ui::widgets::controls;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::sharing::local_address_warning;
use crate::workbench::form::FormProps;

/// The tabs, each with the message id of its label and its icon id.
const TABS: [(ShareTab, &str, &str); 5] = [
    (ShareTab::Link, "share-link", "i-share"),
    (ShareTab::Figure, "share-figure", "i-code"),
    (ShareTab::Embed, "share-embed", "i-embed"),
    (ShareTab::Image, "share-picture", "i-eye"),
    (ShareTab::File, "share-file", "i-list"),
];

/// The panels that an embed can offer, each as a `panels` URL value and the message id of its label.
const PANELS: [(&str, &str); 5] = [
    ("none", "share-no-panel"),
    ("metrics", "label-metrics"),
    ("inspector", "label-inspector"),
    ("events", "label-events"),
    ("space-time", "label-space-time"),
];

/// The file that a Save button downloads.
#[derive(Clone, Copy)]
enum Download {
    /// A self-contained HTML page.
    Page,
    Scorm,
    File(ExportFormat),
}

/// The downloads in the Image and File tabs, each with the message id of its label.
const IMAGE_EXPORTS: [(Download, &str); 2] = [
    (Download::File(ExportFormat::StagePng), "share-png"),
    (Download::File(ExportFormat::StageSvg), "share-svg"),
];
const FILE_EXPORTS: [(Download, &str); 5] = [
    (Download::Page, "share-page"),
    (Download::File(ExportFormat::Scenario), "share-scenario"),
    (Download::File(ExportFormat::JsonLines), "save-trace"),
    (Download::File(ExportFormat::ShiViz), "share-shiviz"),
    (Download::File(ExportFormat::Csv), "share-numbers"),
];

/// The maximum width of the embed preview (px).
const MAX_PREVIEW_WIDTH: u32 = 480;

pub struct ShareForm {
    tab: ShareTab,
    embed: EmbedOptions,
    /// The choices in the Figure tab, once the user has made one.
    figure: Option<Box<Figure>>,
}

#[derive(Clone)]
pub enum ShareFormMsg {
    SelectTab(ShareTab),
    SetEmbedOptions(Box<EmbedOptions>),
    SetFigure(Box<Figure>),
}

impl ShareForm {
    /// Creates the initial state, for a run if one is being shared.
    pub fn new(info: Option<&ShareInfo>) -> Self {
        let (title, content, tab) =
            info.map_or(("", Content::Run, ShareTab::Link), |it| (&it.title, it.embed_content, it.tab));
        let predict = info.and_then(|it| it.asks_predictions);
        let embed = EmbedOptions {
            // A fault could change the answer to a story's question. A prediction is just skipped then.
            editable: predict.is_some()
                || !(content == Content::Story && info.is_some_and(|it| it.is_gradable)),
            predict,
            link_predicts: predict == Some(true),
            language: language::explicit_choice().to_owned(),
            ..EmbedOptions::new(title, content)
        };
        Self { tab, embed, figure: None }
    }

    pub fn update(&mut self, msg: ShareFormMsg) {
        match msg {
            ShareFormMsg::SelectTab(tab) => self.tab = tab,
            ShareFormMsg::SetEmbedOptions(embed) => self.embed = *embed,
            ShareFormMsg::SetFigure(figure) => self.figure = Some(figure),
        }
    }
}

/// Renders the tabs and the content of the selected one.
pub fn share_dialog(
    props: &FormProps,
    info: &ShareInfo,
    form: &ShareForm,
    on_edit: &Callback<ShareFormMsg>,
) -> El {
    let tab_button = |(tab, label_id, icon_id): (ShareTab, &'static str, &'static str)| {
        el("button")
            .attr("role", "tab")
            .attr("aria-selected", tab == form.tab)
            .emit_on_click(on_edit, ShareFormMsg::SelectTab(tab))
            .child(icon(icon_id, "i16"))
            .child(raw_message(label_id))
    };
    let is_for_a_site = |tab: ShareTab| matches!(tab, ShareTab::Figure | ShareTab::Embed);
    let offered = TABS.into_iter().filter(|(tab, ..)| !is_for_a_site(*tab) || !is_local(info));
    let tabs = el("div").class("tabs").attr("role", "tablist").children(offered.map(tab_button));
    let body = match form.tab {
        ShareTab::Link => link_tab(props, info),
        ShareTab::Figure => fragment().child(if_loaded!(part::FIGURE_EXPORT, {
            let figure = form.figure.as_deref().cloned().unwrap_or_else(|| info.scenario.figure(catalog()));
            let on_edit = on_edit.reform(|figure| ShareFormMsg::SetFigure(Box::new(figure)));
            Some(figure_tab(props, &info.scenario, &figure, &on_edit))
        })),
        ShareTab::Embed => embed_tab(props, info, &form.embed, on_edit),
        ShareTab::Image => download_list(props, "share-stage", &IMAGE_EXPORTS),
        ShareTab::File => {
            let mut exports = FILE_EXPORTS.to_vec();
            if info.has_request_traces {
                exports.push((Download::File(ExportFormat::Otlp), "share-otlp"));
            }
            if info.is_gradable {
                exports.push((Download::Scorm, "share-scorm"));
            }
            download_list(props, "share-files", &exports)
        }
    };
    let offers_lecture =
        info.embed_content == crate::author::embed::Content::Story && !is_for_a_site(form.tab);
    // A saved file has a note of its own.
    let has_address = !is_local(info) && (form.tab == ShareTab::Link || is_for_a_site(form.tab));
    let warning = has_address.then(local_address_warning).flatten();
    fragment().child(tabs).child(warning).child(body).child(offers_lecture.then(|| lecture_footer(props)))
}

/// Whether the page is a saved file, whose address is of no use to anyone else.
fn is_local(info: &ShareInfo) -> bool {
    info.cursor_url.starts_with("file:")
}

fn lecture_footer(props: &FormProps) -> El {
    let button = |msg: LectureMsg| el("button").class("btn line").emit_on_click(&props.dispatch, msg);
    el("div")
        .class("share-lecture")
        .child(el("span").class("grow").child(raw_message("share-whole-story")))
        .child(button(LectureMsg::OpenSlides).child(raw_message("share-slides")))
        .child(
            (!crate::ui::browser::is_one_file())
                .then(|| button(LectureMsg::OpenVideo).child(raw_message("share-video"))),
        )
}

fn link_tab(props: &FormProps, info: &ShareInfo) -> El {
    let length = info.cursor_url.chars().count();
    // Some sites and apps truncate long URLs, so the note warns about them.
    let length_note_id = match length {
        0..=2000 => "share-short",
        2001..=8000 => "share-long",
        _ => "share-too-long",
    };
    let field = el("input")
        .class("field")
        .attr("id", "share-link")
        .bool_attr("readonly", true)
        .value(&info.cursor_url)
        .attr("aria-label", raw_message("share-link"))
        .on_focus(controls::select_all_text());
    let row = |(label_id, text): &(&'static str, String)| {
        let description = el("span").child(el("b").child(raw_message(label_id))).child("  ").child(text);
        el("li").child(icon("i-ok", "i16")).child(description).child(el("em"))
    };
    let lead = raw_message(if is_local(info) {
        "share-local-lead"
    } else if info.opens_at_start {
        "author-link-lead"
    } else {
        "share-lead"
    });
    let body = el("div")
        .class("body")
        .child(el("p").class("lead").child(lead))
        .child(el("div").class("row").child(field).child(copy_button(
            props,
            &info.cursor_url,
            raw_message("button-copy"),
        )))
        .child(el("ul").class("facts").children(info.contents.iter().map(row)));
    let length_note = translate_count(length_note_id, length as u64);
    fragment().child(body).child((!is_local(info)).then(|| el("footer").child(el("span").child(length_note))))
}

pub(super) fn copy_button(props: &FormProps, text: &str, label: &'static str) -> El {
    el("button")
        .class("btn solid")
        .emit_on_click(&props.dispatch, UiMsg::CopyText(text.to_owned()))
        .child(icon("i-copy", ""))
        .child(label)
}

/// Renders the options next to a live preview and the resulting snippet.
fn embed_tab(
    props: &FormProps,
    info: &ShareInfo,
    options: &EmbedOptions,
    on_edit: &Callback<ShareFormMsg>,
) -> El {
    let run_url = if options.start_at_cursor { &info.cursor_url } else { &info.start_url };
    let snippet = options.snippet(run_url);
    let body = el("div")
        .class("body embedding")
        .child(EmbedForm { options, on_edit }.view(!info.opens_at_start))
        .child(embed_preview(options, run_url, &snippet));
    let length_note = if info.opens_at_start {
        raw_message("author-embed-note").to_owned()
    } else {
        translate_count("share-length", snippet.chars().count() as u64)
    };
    let footer = el("footer").child(el("span").class("grow").child(length_note)).child(copy_button(
        props,
        &snippet,
        raw_message("share-copy"),
    ));
    fragment().child(body).child(footer)
}

/// Builds the controls for the embed options. Each control emits an edited copy of the options.
struct EmbedForm<'a> {
    options: &'a EmbedOptions,
    on_edit: &'a Callback<ShareFormMsg>,
}

impl EmbedForm<'_> {
    fn view(&self, can_start_at_cursor: bool) -> El {
        let options = self.options;
        let platform_buttons = Platform::ALL.into_iter().map(|PlatformOption { platform, name, .. }| {
            self.segment(name, platform == options.platform, &|edited| edited.platform = platform)
        });
        let platform_hint = Platform::ALL
            .iter()
            .find(|option| option.platform == options.platform)
            .map_or("", |option| raw_message(option.hint_id));
        let themes = [("share-as-page", None), ("share-light", Some(true)), ("share-dark", Some(false))];
        let theme_buttons = themes.into_iter().map(|(label_id, light_theme)| {
            self.segment(raw_message(label_id), light_theme == options.light_theme, &|edited| {
                edited.light_theme = light_theme
            })
        });
        let title_field = el("input")
            .class("field")
            .attr("type", "text")
            .value(&options.title)
            .on_change(self.on_change(|edited, title| edited.title = title));
        let controls_switch = self.switch(
            raw_message("share-transport"),
            raw_message("share-transport-about"),
            options.show_controls,
            &|edited| {
                edited.show_controls = !edited.show_controls;
                edited.fit_height();
            },
        );
        let faults_switch = self.switch(
            raw_message("label-faults"),
            raw_message("share-faults-about"),
            options.editable,
            &|edited| edited.editable = !edited.editable,
        );
        let predict_switch = options.predict.map(|is_on| {
            self.switch(raw_message("share-predict"), raw_message("share-predict-about"), is_on, &|edited| {
                edited.predict = Some(!is_on)
            })
        });
        let cursor_switch = self.switch(
            raw_message("share-here"),
            raw_message("share-here-about"),
            options.start_at_cursor,
            &|edited| edited.start_at_cursor = !edited.start_at_cursor,
        );
        let autoplay_switch = self.switch(
            raw_message("share-plays"),
            raw_message("share-plays-about"),
            options.autoplay,
            &|edited| edited.autoplay = !edited.autoplay,
        );
        el("div")
            .class("choices")
            .child(el("h3").child(raw_message("share-where")))
            .child(el("div").class("seg places").children(platform_buttons))
            .child(el("p").class("hint").child(platform_hint))
            .child(el("h3").child(raw_message("share-size")))
            .child(self.size_row())
            .child(el("h3").child(raw_message("share-what")))
            .child(controls_switch)
            .child(faults_switch)
            .child(predict_switch)
            .child(self.panel_row())
            .child(self.language_row())
            .child(el("h3").child(raw_message("share-start")))
            .child(can_start_at_cursor.then_some(cursor_switch))
            .child(autoplay_switch)
            .child(
                el("div")
                    .class("line")
                    .child(raw_message("share-theme"))
                    .child(el("div").class("seg").children(theme_buttons)),
            )
            .child(el("label").class("titled").child(raw_message("share-title")).child(title_field))
    }

    fn size_row(&self) -> El {
        let set_width = |edited: &mut EmbedOptions, width: u32| {
            edited.width = width;
            edited.fit_height();
        };
        let width_buttons = EMBED_WIDTHS.into_iter().map(|(label_id, width)| {
            self.segment(raw_message(label_id), width == self.options.width, &|edited| {
                set_width(edited, width)
            })
        });
        el("div")
            .class("size")
            .child(el("div").class("seg").children(width_buttons))
            .child(self.pixel_field(raw_message("share-width"), self.options.width, set_width))
            .child("×")
            .child(self.pixel_field(raw_message("share-height"), self.options.height, |edited, height| {
                edited.height = height
            }))
    }

    fn panel_row(&self) -> El {
        let panels = PANELS.into_iter().map(|(id, label_id)| {
            el("option").attr("value", id).selected(id == self.options.panel).child(raw_message(label_id))
        });
        let on_change = self.on_change(|edited, selected| {
            edited.panel = PANELS.iter().find(|(id, _)| *id == selected).map_or("none", |(id, _)| id);
        });
        let select = el("select").class("select sm").on_change(on_change).children(panels);
        el("label").class("line").child(raw_message("share-panel")).child(select)
    }

    fn language_row(&self) -> El {
        let readers_language = (String::new(), raw_message("share-readers").to_owned());
        let languages = [&readers_language].into_iter().chain(language::available()).map(|(code, name)| {
            el("option").attr("value", code).selected(*code == self.options.language).child(name)
        });
        let on_change = self.on_change(|edited, code| edited.language = code);
        let select = el("select").class("select sm").on_change(on_change).children(languages);
        el("label").class("line").child(raw_message("language-choice")).child(select)
    }

    fn segment(&self, label: &'static str, is_pressed: bool, edit: &dyn Fn(&mut EmbedOptions)) -> El {
        el("button")
            .attr("aria-pressed", is_pressed)
            .emit_on_click(self.on_edit, edit_msg(self.options, edit))
            .child(label)
    }

    fn switch(
        &self,
        label: &'static str,
        hint: &'static str,
        is_on: bool,
        toggle: &dyn Fn(&mut EmbedOptions),
    ) -> El {
        switch_row(label, hint, is_on, |switch| {
            switch.emit_on_click(self.on_edit, edit_msg(self.options, toggle))
        })
    }

    /// Renders a field for a size from 200 to 2,000 px.
    fn pixel_field(&self, label: &'static str, value: u32, set: fn(&mut EmbedOptions, u32)) -> El {
        let options = self.options.clone();
        el("input")
            .class("box")
            .attr("type", "number")
            .attr("min", "200")
            .attr("max", "2000")
            .attr("aria-label", label)
            .value(value.to_string())
            .on_change(self.on_edit.reform(move |event: Event| {
                let typed = controls::input_value(&event).parse::<u32>().unwrap_or(value);
                edit_msg(&options, &|edited| set(edited, typed.clamp(200, 2000)))
            }))
    }

    /// Returns a change handler that passes the value of an input or dropdown to `set`.
    fn on_change(&self, set: fn(&mut EmbedOptions, String)) -> Callback<Event> {
        let options = self.options.clone();
        self.on_edit.reform(move |event: Event| {
            edit_msg(&options, &|edited| set(edited, controls::input_value(&event)))
        })
    }
}

/// Builds the message that replaces the options with an edited copy.
fn edit_msg(options: &EmbedOptions, edit: &dyn Fn(&mut EmbedOptions)) -> ShareFormMsg {
    let mut edited = options.clone();
    edit(&mut edited);
    ShareFormMsg::SetEmbedOptions(Box::new(edited))
}

/// Renders the embed at its chosen size, scaled down if it is too wide, with the snippet below it.
fn embed_preview(options: &EmbedOptions, run_url: &str, text: &str) -> El {
    let EmbedOptions { width, height, .. } = *options;
    let scale = f64::from(width.min(MAX_PREVIEW_WIDTH)) / f64::from(width);
    let scaled_height = f64::from(height) * scale;
    // `--seen` is the height after scaling. The page applies `data-css` in place of a `style` attribute.
    let css = format!("--w:{width}px;--h:{height}px;--scale:{scale:.4};--seen:{scaled_height:.0}px");
    // Without a key, a change to only the fragment would reuse the running embed, which then ignores its options.
    let iframe = el("iframe")
        .key(options.url(run_url))
        .attr("src", options.preview_url(run_url))
        .attr("title", raw_message("share-preview"))
        .attr("sandbox", "allow-scripts allow-popups allow-popups-to-escape-sandbox");
    let heading =
        el("h3").child(raw_message("share-preview")).child(el("small").child(format!("{width} × {height}")));
    el("div")
        .class("seen")
        .child(heading)
        .child(el("div").class("preview").attr("data-css", css).child(iframe))
        .child(el("h3").child(raw_message("share-snippet")))
        .child(snippet("share-snippet", text))
}

pub(super) fn snippet(label_id: &'static str, text: &str) -> El {
    el("pre")
        .class("snippet")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message(label_id))
        .child(text.to_owned())
}

/// Renders a switch with its label. `connect` adds its click handler.
pub(super) fn switch_row(
    label: &'static str,
    hint: &'static str,
    is_on: bool,
    connect: impl FnOnce(El) -> El,
) -> El {
    let text = el("span").child(label).child(el("small").child(hint));
    el("label").class("line").child(text).child(connect(controls::switch(&label.to_owned(), is_on)))
}

/// Renders an introduction and a Save button for each download. `exports` includes the labels' message ids.
fn download_list(props: &FormProps, intro_id: &'static str, exports: &[(Download, &'static str)]) -> El {
    let row = |(download, label_id): &(Download, &'static str)| {
        let (id, msg) = match *download {
            Download::Page => ("page", Intent::from(ShareMsg::ExportPage)),
            Download::Scorm => ("scorm", Intent::from(QuizMsg::SavePackage)),
            Download::File(format) => (format.id(), Intent::Export(format)),
        };
        let save = el("button")
            .class("btn line")
            .attr("data-save", id)
            .attr("aria-description", raw_message(label_id))
            .emit_on_click(&props.dispatch, msg)
            .child(raw_message("button-save"));
        // The other files are self-contained.
        let warning = matches!(download, Download::Scorm).then(local_address_warning).flatten();
        let label = el("div").child(el("span").child(raw_message(label_id))).child(warning);
        el("li").child(icon("i-ok", "i16")).child(label).child(save)
    };
    el("div")
        .class("body")
        .child(el("p").class("lead").child(raw_message(intro_id)))
        .child(el("ul").class("facts").children(exports.iter().map(row)))
}
