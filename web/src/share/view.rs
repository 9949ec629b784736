//! The dialog that hands a run on: as a link, as a part of another page, as a picture, as a file.

use netsplit_lab::text::{counted, plain};
use yew::prelude::*;

use super::model::{EMBED_WIDTHS, EmbedOptions, Platform, PlatformOption, ShareInfo};
use crate::app::msg::Msg;
use crate::language;
use crate::shell::island::{IslandMsg, IslandProps};
use crate::shell::model::ShellMsg;
use crate::spacetime::model::DiagramMsg;
use crate::widgets::controls;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// A tab of the dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareTab {
    /// The link.
    Link,
    /// A snippet for another page.
    Embed,
    /// The stage as an image.
    Image,
    /// The scenario, the trace, the numbers.
    File,
}

/// The tabs, each with the id of its name and its icon.
const TABS: [(ShareTab, &str, &str); 4] = [
    (ShareTab::Link, "share-link", "i-share"),
    (ShareTab::Embed, "share-embed", "i-embed"),
    (ShareTab::Image, "share-picture", "i-eye"),
    (ShareTab::File, "share-file", "i-list"),
];

/// Panels that an embed can have, as the address names them, and the ids of their names.
const PANELS: [(&str, &str); 5] = [
    ("none", "share-no-panel"),
    ("metrics", "label-metrics"),
    ("inspector", "label-inspector"),
    ("events", "label-events"),
    ("space-time", "label-space-time"),
];

/// What is filled in.
pub struct ShareForm {
    tab: ShareTab,
    embed: EmbedOptions,
}

/// Something that is chosen.
#[derive(Clone)]
pub enum ShareFormMsg {
    /// Another tab.
    SelectTab(ShareTab),
    /// Another embed.
    SetEmbedOptions(Box<EmbedOptions>),
}

impl ShareForm {
    /// The link first.
    pub fn new(title: &str) -> Self {
        let embed =
            EmbedOptions { language: language::explicit_choice().to_owned(), ..EmbedOptions::new(title) };
        Self { tab: ShareTab::Link, embed }
    }

    /// Chooses something.
    pub fn update(&mut self, change: ShareFormMsg) {
        match change {
            ShareFormMsg::SelectTab(tab) => self.tab = tab,
            ShareFormMsg::SetEmbedOptions(embed) => self.embed = *embed,
        }
    }
}

/// The dialog's content.
pub fn share_dialog(
    props: &IslandProps,
    offer: &ShareInfo,
    form: &ShareForm,
    on_edit: &Callback<IslandMsg>,
) -> El {
    let tab = |(tab, name, id): (ShareTab, &'static str, &'static str)| {
        el("button")
            .attr("role", "tab")
            .attr("aria-selected", tab == form.tab)
            .emit_on_click(on_edit, IslandMsg::ShareForm(ShareFormMsg::SelectTab(tab)))
            .child(icon(id, "i16"))
            .child(plain(name))
    };
    let tabs = el("div").class("tabs").attr("role", "tablist").children(TABS.into_iter().map(tab));
    let body = match form.tab {
        ShareTab::Link => link(props, offer),
        ShareTab::Embed => embed(props, offer, &form.embed, on_edit),
        ShareTab::Image => {
            files(props, "share-stage", &[("stage-png", "share-png"), ("stage-svg", "share-svg")])
        }
        ShareTab::File => files(
            props,
            "share-files",
            &[
                (PAGE, "share-page"),
                ("scenario", "share-scenario"),
                ("jsonl", "save-trace"),
                ("shiviz", "share-shiviz"),
                ("csv", "share-numbers"),
            ],
        ),
    };
    fragment().child(tabs).child(body)
}

fn link(props: &IslandProps, offer: &ShareInfo) -> El {
    let size = offer.cursor_url.chars().count();
    let tier = match size {
        0..=2000 => "share-short",
        2001..=8000 => "share-long",
        _ => "share-too-long",
    };
    let field = el("input")
        .class("field")
        .attr("id", "share-link")
        .bool_attr("readonly", true)
        .value(&offer.cursor_url)
        .attr("aria-label", plain("share-link"))
        .on_focus(Callback::from(|event: FocusEvent| {
            if let Some(input) = event.target_dyn_into::<web_sys::HtmlInputElement>() {
                input.select();
            }
        }));
    let row = |(name, text): &(&'static str, String)| {
        let words = el("span").child(el("b").child(plain(name))).child("  ").child(text);
        el("li").child(icon("i-ok", "i16")).child(words).child(el("em"))
    };
    let lead = plain("share-lead");
    let body = el("div")
        .class("body")
        .child(el("p").class("lead").child(lead))
        .child(el("div").class("row").child(field).child(copy(
            props,
            &offer.cursor_url,
            plain("button-copy"),
        )))
        .child(el("ul").class("facts").children(offer.contents.iter().map(row)));
    let size = counted(tier, size as u64);
    fragment().child(body).child(el("footer").child(el("span").child(size)))
}

fn copy(props: &IslandProps, text: &str, name: &'static str) -> El {
    el("button")
        .class("btn solid")
        .emit_on_click(&props.dispatch, ShellMsg::CopyText(text.to_owned()))
        .child(icon("i-copy", ""))
        .child(name)
}

fn embed(props: &IslandProps, offer: &ShareInfo, embed: &EmbedOptions, on_edit: &Callback<IslandMsg>) -> El {
    let with = |alter: &dyn Fn(&mut EmbedOptions)| {
        let mut next = embed.clone();
        alter(&mut next);
        IslandMsg::ShareForm(ShareFormMsg::SetEmbedOptions(Box::new(next)))
    };
    let choice = |name: &'static str, active: bool, to: IslandMsg| {
        el("button").attr("aria-pressed", active).emit_on_click(on_edit, to).child(name)
    };
    let places = Platform::ALL.into_iter().map(|PlatformOption { platform: place, name, .. }| {
        choice(name, place == embed.platform, with(&|embed| embed.platform = place))
    });
    let widths = EMBED_WIDTHS.into_iter().map(|(name, width)| {
        let to = with(&|embed| {
            embed.width = width;
            embed.fit_height();
        });
        choice(plain(name), width == embed.width, to)
    });
    let themes = [("share-as-page", None), ("share-light", Some(true)), ("share-dark", Some(false))];
    let themes = themes.into_iter().map(|(name, light)| {
        choice(plain(name), light == embed.light_theme, with(&|embed| embed.light_theme = light))
    });
    let switch = |name: &'static str, hint: &'static str, active: bool, to: IslandMsg| {
        let words = el("span").child(name).child(el("small").child(hint));
        let switch = el("button")
            .class("switch")
            .attr("role", "switch")
            .attr("aria-checked", active)
            .attr("aria-label", name)
            .emit_on_click(on_edit, to);
        el("div").class("line").child(words).child(switch)
    };
    let panels = PANELS
        .into_iter()
        .map(|(id, name)| el("option").attr("value", id).selected(id == embed.panel).child(plain(name)));
    let number = |name: &'static str, value: u32, set: fn(&mut EmbedOptions, u32)| {
        let (on_edit, embed) = (on_edit.clone(), embed.clone());
        el("input")
            .class("box")
            .attr("type", "number")
            .attr("min", "200")
            .attr("max", "2000")
            .attr("aria-label", name)
            .value(value.to_string())
            .on_change(Callback::from(move |event: Event| {
                let typed = controls::input_value(&event).parse::<u32>().unwrap_or(value);
                let mut next = embed.clone();
                set(&mut next, typed.clamp(200, 2000));
                on_edit.emit(IslandMsg::ShareForm(ShareFormMsg::SetEmbedOptions(Box::new(next))));
            }))
    };
    let typed = |set: fn(&mut EmbedOptions, String)| {
        let (on_edit, embed) = (on_edit.clone(), embed.clone());
        Callback::from(move |event: Event| {
            let mut next = embed.clone();
            set(&mut next, controls::input_value(&event));
            on_edit.emit(IslandMsg::ShareForm(ShareFormMsg::SetEmbedOptions(Box::new(next))));
        })
    };
    let panel = typed(|embed, typed| {
        embed.panel = PANELS.iter().find(|(id, _)| *id == typed).map_or("none", |(id, _)| id);
    });
    let title = typed(|embed, typed| embed.title = typed);
    let readers = (String::new(), plain("share-readers").to_owned());
    let languages = [&readers].into_iter().chain(language::available());
    let languages = languages
        .map(|(code, name)| el("option").attr("value", code).selected(*code == embed.language).child(name));
    let hint = Platform::ALL
        .iter()
        .find(|option| option.platform == embed.platform)
        .map_or("", |option| plain(option.hint_id));
    let size = el("div")
        .class("size")
        .child(el("div").class("seg").children(widths))
        .child(number(plain("share-width"), embed.width, |embed, to| {
            embed.width = to;
            embed.fit_height();
        }))
        .child("×")
        .child(number(plain("share-height"), embed.height, |embed, to| embed.height = to));
    let form = el("div")
        .class("choices")
        .child(el("h3").child(plain("share-where")))
        .child(el("div").class("seg places").children(places))
        .child(el("p").class("hint").child(hint))
        .child(el("h3").child(plain("share-size")))
        .child(size)
        .child(el("h3").child(plain("share-what")))
        .child(switch(
            plain("share-transport"),
            plain("share-transport-about"),
            embed.show_controls,
            with(&|embed| {
                embed.show_controls = !embed.show_controls;
                embed.fit_height();
            }),
        ))
        .child(switch(
            plain("label-faults"),
            plain("share-faults-about"),
            embed.editable,
            with(&|embed| {
                embed.editable = !embed.editable;
            }),
        ))
        .child(
            el("label")
                .class("line")
                .child(plain("share-panel"))
                .child(el("select").class("select sm").on_change(panel).children(panels)),
        )
        .child(
            el("label").class("line").child(plain("language-choice")).child(
                el("select")
                    .class("select sm")
                    .on_change(typed(|embed, typed| embed.language = typed))
                    .children(languages),
            ),
        )
        .child(el("h3").child(plain("share-start")))
        .child(switch(
            plain("share-here"),
            plain("share-here-about"),
            embed.start_at_cursor,
            with(&|embed| {
                embed.start_at_cursor = !embed.start_at_cursor;
            }),
        ))
        .child(switch(
            plain("share-plays"),
            plain("share-plays-about"),
            embed.autoplay,
            with(&|embed| {
                embed.autoplay = !embed.autoplay;
            }),
        ))
        .child(
            el("div")
                .class("line")
                .child(plain("share-theme"))
                .child(el("div").class("seg").children(themes)),
        )
        .child(
            el("label")
                .class("titled")
                .child(plain("share-title"))
                .child(el("input").class("field").attr("type", "text").value(&embed.title).on_change(title)),
        );
    let run = if embed.start_at_cursor { &offer.cursor_url } else { &offer.start_url };
    let snippet = embed.snippet(run);
    // In a frame of the size that was chosen, scaled down where there is less room.
    let scale = f64::from(embed.width.min(PREVIEW)) / f64::from(embed.width);
    let css = format!(
        "--w:{}px;--h:{}px;--scale:{scale:.4};--seen:{:.0}px",
        embed.width,
        embed.height,
        f64::from(embed.height) * scale
    );
    let frame = el("iframe")
        .attr("src", embed.url(run))
        .attr("title", plain("share-preview"))
        .attr("sandbox", "allow-scripts allow-popups allow-popups-to-escape-sandbox");
    let preview = el("div")
        .class("seen")
        .child(
            el("h3")
                .child(plain("share-preview"))
                .child(el("small").child(format!("{} × {}", embed.width, embed.height))),
        )
        .child(el("div").class("preview").attr("data-css", css).child(frame))
        .child(el("h3").child(plain("share-snippet")))
        .child(
            el("pre")
                .class("snippet")
                .attr("tabindex", "0")
                .attr("aria-label", plain("share-snippet"))
                .child(&snippet),
        );
    let body = el("div").class("body embedding").child(form).child(preview);
    let said = counted("share-length", snippet.chars().count() as u64);
    fragment().child(body).child(el("footer").child(el("span").class("grow").child(said)).child(copy(
        props,
        &snippet,
        plain("share-copy"),
    )))
}

/// The file that is a page.
const PAGE: &str = "page";

/// How wide the preview can be (px).
const PREVIEW: u32 = 480;

/// What can be saved: the ids of the words above, and each kind of file with the id of its name.
fn files(props: &IslandProps, lead: &'static str, kinds: &[(&'static str, &'static str)]) -> El {
    let kind = |(id, name): &(&'static str, &'static str)| {
        let save = el("button")
            .class("btn line")
            .attr("data-save", *id)
            .emit_on_click(
                &props.dispatch,
                if *id == PAGE { Msg::from(ShellMsg::ExportPage) } else { Msg::from(DiagramMsg::Export(id)) },
            )
            .child(plain("button-save"));
        el("li").child(icon("i-ok", "i16")).child(el("span").child(plain(name))).child(save)
    };
    el("div")
        .class("body")
        .child(el("p").class("lead").child(plain(lead)))
        .child(el("ul").class("facts").children(kinds.iter().map(kind)))
}
