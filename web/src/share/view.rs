//! The dialog that hands a run on: as a link, as a part of another page, as a picture, as a file.

use netsplit_lab::text::{counted, plain};
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::icons::icon;
use super::island::{Change as Within, Props};
use crate::app::Msg;
use crate::language;
use crate::model::snippet::{Embed, Handout, Place, WIDTHS};
use crate::model::spacetime::Deed;
use crate::model::ui::PageDeed;

/// A tab of the dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The link.
    Link,
    /// A snippet for another page.
    Embed,
    /// The stage as an image.
    Picture,
    /// The scenario, the trace, the numbers.
    File,
}

/// The tabs, each with the id of its name and its icon.
const TABS: [(Tab, &str, &str); 4] = [
    (Tab::Link, "share-link", "i-share"),
    (Tab::Embed, "share-embed", "i-embed"),
    (Tab::Picture, "share-picture", "i-eye"),
    (Tab::File, "share-file", "i-list"),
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
pub struct Form {
    tab: Tab,
    embed: Embed,
}

/// Something that is chosen.
#[derive(Clone)]
pub enum Change {
    /// Another tab.
    Tab(Tab),
    /// Another embed.
    Embed(Box<Embed>),
}

impl Form {
    /// The link first.
    pub fn new(title: &str) -> Self {
        let embed = Embed { language: language::chosen().to_owned(), ..Embed::new(title) };
        Self { tab: Tab::Link, embed }
    }

    /// Chooses something.
    pub fn change(&mut self, change: Change) {
        match change {
            Change::Tab(tab) => self.tab = tab,
            Change::Embed(embed) => self.embed = *embed,
        }
    }
}

/// The dialog's content.
pub fn share(props: &Props, offer: &Handout, form: &Form, change: &Callback<Within>) -> El {
    let tab = |(tab, name, id): (Tab, &'static str, &'static str)| {
        el("button")
            .set("role", "tab")
            .set("aria-selected", tab == form.tab)
            .sends(change, Within::Share(Change::Tab(tab)))
            .with(icon(id, "i16"))
            .with(plain(name))
    };
    let tabs = el("div").class("tabs").set("role", "tablist").each(TABS.into_iter().map(tab));
    let body = match form.tab {
        Tab::Link => link(props, offer),
        Tab::Embed => embed(props, offer, &form.embed, change),
        Tab::Picture => {
            files(props, "share-stage", &[("stage-png", "share-png"), ("stage-svg", "share-svg")])
        }
        Tab::File => files(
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
    fragment().with(tabs).with(body)
}

fn link(props: &Props, offer: &Handout) -> El {
    let size = offer.here.chars().count();
    let tier = match size {
        0..=2000 => "share-short",
        2001..=8000 => "share-long",
        _ => "share-too-long",
    };
    let field = el("input")
        .class("field")
        .set("id", "share-link")
        .flag("readonly", true)
        .value(&offer.here)
        .set("aria-label", plain("share-link"))
        .on_focus(Callback::from(|event: FocusEvent| {
            if let Some(input) = event.target_dyn_into::<web_sys::HtmlInputElement>() {
                input.select();
            }
        }));
    let row = |(name, text): &(&'static str, String)| {
        let words = el("span").with(el("b").with(plain(name))).with("  ").with(text);
        el("li").with(icon("i-ok", "i16")).with(words).with(el("em"))
    };
    let lead = plain("share-lead");
    let body = el("div")
        .class("body")
        .with(el("p").class("lead").with(lead))
        .with(el("div").class("row").with(field).with(copy(props, &offer.here, plain("button-copy"))))
        .with(el("ul").class("facts").each(offer.facts.iter().map(row)));
    let size = counted(tier, size as u64);
    fragment().with(body).with(el("footer").with(el("span").with(size)))
}

fn copy(props: &Props, text: &str, name: &'static str) -> El {
    el("button")
        .class("btn solid")
        .sends(&props.on, PageDeed::Copy(text.to_owned()))
        .with(icon("i-copy", ""))
        .with(name)
}

fn embed(props: &Props, offer: &Handout, embed: &Embed, change: &Callback<Within>) -> El {
    let with = |alter: &dyn Fn(&mut Embed)| {
        let mut next = embed.clone();
        alter(&mut next);
        Within::Share(Change::Embed(Box::new(next)))
    };
    let choice = |name: &'static str, on: bool, to: Within| {
        el("button").set("aria-pressed", on).sends(change, to).with(name)
    };
    let places = Place::ALL
        .into_iter()
        .map(|(place, name, _)| choice(name, place == embed.place, with(&|embed| embed.place = place)));
    let widths = WIDTHS.into_iter().map(|(name, width)| {
        let to = with(&|embed| {
            embed.width = width;
            embed.fit();
        });
        choice(plain(name), width == embed.width, to)
    });
    let themes = [("share-as-page", None), ("share-light", Some(true)), ("share-dark", Some(false))];
    let themes = themes
        .into_iter()
        .map(|(name, light)| choice(plain(name), light == embed.light, with(&|embed| embed.light = light)));
    let switch = |name: &'static str, hint: &'static str, on: bool, to: Within| {
        let words = el("span").with(name).with(el("small").with(hint));
        let switch = el("button")
            .class("switch")
            .set("role", "switch")
            .set("aria-checked", on)
            .set("aria-label", name)
            .sends(change, to);
        el("div").class("line").with(words).with(switch)
    };
    let panels = PANELS
        .into_iter()
        .map(|(id, name)| el("option").set("value", id).chosen(id == embed.panel).with(plain(name)));
    let number = |name: &'static str, value: u32, set: fn(&mut Embed, u32)| {
        let (change, embed) = (change.clone(), embed.clone());
        el("input")
            .class("box")
            .set("type", "number")
            .set("min", "200")
            .set("max", "2000")
            .set("aria-label", name)
            .value(value.to_string())
            .on_change(Callback::from(move |event: Event| {
                let typed = super::controls::typed(&event).parse::<u32>().unwrap_or(value);
                let mut next = embed.clone();
                set(&mut next, typed.clamp(200, 2000));
                change.emit(Within::Share(Change::Embed(Box::new(next))));
            }))
    };
    let typed = |set: fn(&mut Embed, String)| {
        let (change, embed) = (change.clone(), embed.clone());
        Callback::from(move |event: Event| {
            let mut next = embed.clone();
            set(&mut next, super::controls::typed(&event));
            change.emit(Within::Share(Change::Embed(Box::new(next))));
        })
    };
    let panel = typed(|embed, typed| {
        embed.panel = PANELS.iter().find(|(id, _)| *id == typed).map_or("none", |(id, _)| id);
    });
    let title = typed(|embed, typed| embed.title = typed);
    let readers = (String::new(), plain("share-readers").to_owned());
    let languages = [&readers].into_iter().chain(language::known());
    let languages = languages
        .map(|(code, name)| el("option").set("value", code).chosen(*code == embed.language).with(name));
    let hint =
        Place::ALL.iter().find(|(place, ..)| *place == embed.place).map_or("", |(.., hint)| plain(hint));
    let size = el("div")
        .class("size")
        .with(el("div").class("seg").each(widths))
        .with(number(plain("share-width"), embed.width, |embed, to| {
            embed.width = to;
            embed.fit();
        }))
        .with("×")
        .with(number(plain("share-height"), embed.height, |embed, to| embed.height = to));
    let form = el("div")
        .class("choices")
        .with(el("h3").with(plain("share-where")))
        .with(el("div").class("seg places").each(places))
        .with(el("p").class("hint").with(hint))
        .with(el("h3").with(plain("share-size")))
        .with(size)
        .with(el("h3").with(plain("share-what")))
        .with(switch(
            plain("share-transport"),
            plain("share-transport-about"),
            embed.controls,
            with(&|embed| {
                embed.controls = !embed.controls;
                embed.fit();
            }),
        ))
        .with(switch(
            plain("label-faults"),
            plain("share-faults-about"),
            embed.editable,
            with(&|embed| {
                embed.editable = !embed.editable;
            }),
        ))
        .with(
            el("label")
                .class("line")
                .with(plain("share-panel"))
                .with(el("select").class("select sm").on_change(panel).each(panels)),
        )
        .with(
            el("label").class("line").with(plain("language-choice")).with(
                el("select")
                    .class("select sm")
                    .on_change(typed(|embed, typed| embed.language = typed))
                    .each(languages),
            ),
        )
        .with(el("h3").with(plain("share-start")))
        .with(switch(
            plain("share-here"),
            plain("share-here-about"),
            embed.here,
            with(&|embed| {
                embed.here = !embed.here;
            }),
        ))
        .with(switch(
            plain("share-plays"),
            plain("share-plays-about"),
            embed.autoplay,
            with(&|embed| {
                embed.autoplay = !embed.autoplay;
            }),
        ))
        .with(el("div").class("line").with(plain("share-theme")).with(el("div").class("seg").each(themes)))
        .with(
            el("label")
                .class("titled")
                .with(plain("share-title"))
                .with(el("input").class("field").set("type", "text").value(&embed.title).on_change(title)),
        );
    let run = if embed.here { &offer.here } else { &offer.start };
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
        .set("src", embed.address(run))
        .set("title", plain("share-preview"))
        .set("sandbox", "allow-scripts allow-popups allow-popups-to-escape-sandbox");
    let preview = el("div")
        .class("seen")
        .with(
            el("h3")
                .with(plain("share-preview"))
                .with(el("small").with(format!("{} × {}", embed.width, embed.height))),
        )
        .with(el("div").class("preview").set("data-css", css).with(frame))
        .with(el("h3").with(plain("share-snippet")))
        .with(
            el("pre")
                .class("snippet")
                .set("tabindex", "0")
                .set("aria-label", plain("share-snippet"))
                .with(&snippet),
        );
    let body = el("div").class("body embedding").with(form).with(preview);
    let said = counted("share-length", snippet.chars().count() as u64);
    fragment().with(body).with(el("footer").with(el("span").class("grow").with(said)).with(copy(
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
fn files(props: &Props, lead: &'static str, kinds: &[(&'static str, &'static str)]) -> El {
    let kind = |(id, name): &(&'static str, &'static str)| {
        let save = el("button")
            .class("btn line")
            .set("data-save", *id)
            .sends(
                &props.on,
                if *id == PAGE { Msg::from(PageDeed::SavePage) } else { Msg::from(Deed::Save(id)) },
            )
            .with(plain("button-save"));
        el("li").with(icon("i-ok", "i16")).with(el("span").with(plain(name))).with(save)
    };
    el("div")
        .class("body")
        .with(el("p").class("lead").with(plain(lead)))
        .with(el("ul").class("facts").each(kinds.iter().map(kind)))
}
