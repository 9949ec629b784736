//! Renders the sentences of a description, in the wording of the system that the board belongs to.
//!
//! A *general message* is one of the `speech-*` messages in `speech.ftl`. A *topic* is a text of the scene, such as a
//! board's title. If a topic's own message has the attribute `.items`, that replaces `speech-items`, and so on.

use std::fmt::Display;

use netsplit_sim::scene::{Chip, Fill, Header, Note, Tone};
use netsplit_sim::text;
use netsplit_sim::view::{Localized, localized};

use crate::boards::headers;
use crate::snapshot::{Snapshot, Status};

/// Further items of a list are only counted.
const MAX_ITEMS: usize = 16;
/// The same for rows, of which a large cluster has thousands.
pub(super) const MAX_ROWS: usize = 64;

pub(crate) struct Words<'a> {
    pub snapshot: &'a Snapshot,
    /// The scene's texts whose attributes may replace a general message, most specific first.
    topics: Vec<&'a str>,
}

impl<'a> Words<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot) -> Self {
        Self { snapshot, topics: Vec::new() }
    }

    /// Adds topics that are more specific than the current ones.
    pub(crate) fn about(&self, topics: &[&'a str]) -> Self {
        Self { snapshot: self.snapshot, topics: [topics, &self.topics].concat() }
    }

    /// Renders an attribute of `owner`, if there is one, with the arguments of both texts.
    fn attribute(&self, owner: &str, name: &str, message: Localized<'_>) -> Option<String> {
        let owner = Localized::parse(owner)?;
        let id = format!("{}.{name}", owner.id());
        let args: Vec<_> = message.args().chain(owner.args()).collect();
        let args: Vec<_> = args.iter().map(|(name, value)| (*name, value as &dyn Display)).collect();
        // `localized` takes only static ids. An unknown message is rendered as its id.
        Some(self.snapshot.text(&localized("?", &args).replacen('?', &id, 1)))
            .filter(|text| !text.contains(&id))
    }

    /// Returns a topic's replacement for a general message.
    fn replacement(&self, topic: &str, text: &str) -> Option<String> {
        let message = Localized::parse(text)?;
        self.attribute(topic, message.id().strip_prefix("speech-")?, message)
    }

    /// Renders a general message or a text of the scene.
    pub(crate) fn text(&self, text: &str) -> String {
        let replacement = self.topics.iter().find_map(|topic| self.replacement(topic, text));
        replacement
            .or_else(|| self.attribute(text, "spoken", Localized::parse(text)?))
            .unwrap_or_else(|| self.snapshot.text(text))
    }

    /// Renders a text without a final period, followed in parentheses by those details that add something to it.
    pub(crate) fn phrase(&self, text: &str, details: &[&str]) -> String {
        let mut phrase = self.about(details).text(text).trim_end_matches('.').to_owned();
        let mut has_details = false;
        for detail in details.iter().filter(|detail| self.replacement(detail, text).is_none()) {
            let detail = self.text(detail);
            if !phrase.is_empty() && !normalize(&phrase).contains(&normalize(&detail)) {
                phrase += if has_details { ", " } else { " (" };
                has_details = true;
                phrase += detail.trim_end_matches('.');
            }
        }
        if has_details { phrase + ")" } else { phrase }
    }

    /// Renders a [phrase](Self::phrase) as a sentence. An empty text gives an empty one.
    pub(crate) fn sentence(&self, text: &str, details: &[&str]) -> String {
        let phrase = self.phrase(text, details);
        if phrase.is_empty() || phrase.ends_with(['?', '!']) { phrase } else { phrase + "." }
    }

    /// Renders a sentence whose only arguments are `who` and `what`, unless `what` is empty or a mere dash.
    pub(crate) fn fact(&self, id: &'static str, who: &str, what: &str) -> String {
        if matches!(what, "" | "–") {
            String::new()
        } else {
            self.sentence(&text!(id, who = who, what = what), &[])
        }
    }

    /// Counts the rows beyond [`MAX_ROWS`], if there are any.
    pub(crate) fn omitted_rows(&self, total: usize) -> Option<String> {
        (total > MAX_ROWS).then(|| self.text(&text!("speech-omitted", count = total - MAX_ROWS)))
    }

    /// Joins rendered items, as in "a, b and c".
    pub(crate) fn list(&self, items: &[String]) -> String {
        let (first, last) = match items {
            [] | [_] => return items.concat(),
            [first @ .., last] if first.len() < MAX_ITEMS => (first, last.clone()),
            _ => (&items[..MAX_ITEMS], self.text(&text!("speech-more", count = items.len() - MAX_ITEMS))),
        };
        self.text(&text!("summary-list", first = first.join(", "), last = last))
    }

    /// Joins rendered [phrases](Self::phrase). Three or more in a row that have the same details state them once.
    pub(crate) fn list_phrases(&self, phrases: &[String]) -> String {
        // Each phrase is split into its name and its details in parentheses.
        let split = Vec::from_iter(phrases.iter().map(|it| it.split_at(it.find(" (").unwrap_or(it.len()))));
        let mut parts = Vec::new();
        for run in split.chunk_by(|a, b| a.1 == b.1) {
            if let Some(details) = run.get(2).and_then(|it| it.1.strip_prefix(" (")?.strip_suffix(')')) {
                let who = self.list(&Vec::from_iter(run.iter().map(|(name, _)| (*name).to_owned())));
                parts.push(self.text(&text!("speech-alike", who = who, count = run.len(), what = details)));
            } else {
                parts.extend(run.iter().map(|&(name, details)| name.to_owned() + details));
            }
        }
        // A shortened list must count phrases, not groups.
        self.list(if parts.len() > MAX_ITEMS { phrases } else { &parts })
    }

    /// Names a row or a column, with its remark and whether its node has crashed.
    pub(crate) fn name(&self, header: &Header) -> String {
        let actor = header.node.and_then(|node| self.snapshot.actor(node));
        let crashed = actor.filter(|actor| actor.status == Status::Crashed).map(|_| text!("scene-crashed"));
        let name = headers::name(self.snapshot, header, true);
        let route = name.split_once(" → ").map(|(from, to)| text!("summary-from-to", from = from, to = to));
        self.phrase(&route.unwrap_or(name), &[&header.note.text, &crashed.unwrap_or_default()])
    }

    /// Joins the sentences about a row, and adds one for its remark. Only the first has the name in full.
    pub(crate) fn row(&self, who: &str, mut sentences: Vec<String>, note: &Note) -> String {
        sentences.retain(|sentence| !sentence.is_empty());
        let what = self.phrase(&note.text, &[]);
        let last = match (sentences.is_empty(), what.is_empty()) {
            (true, _) if who.is_empty() => what,
            (true, true) => text!("speech-empty-row", who = who),
            (true, false) => {
                text!("speech-status", who = who, what = what, is_good = note.tone == Tone::Good)
            }
            (false, false) => text!("speech-remark", who = who, what = what),
            (false, true) => String::new(),
        };
        sentences.push(self.sentence(&last, &[&note.text]));
        let (name, subject) = (who.split(" (").next().unwrap_or(who), format!("{who} "));
        let pronoun = self.text(&text!("speech-same-subject", who = name));
        let rest = sentences.windows(2).map(|pair| {
            let has_same_subject = pair.iter().all(|sentence| sentence.starts_with(&subject));
            pair[1].replacen(who, if has_same_subject { &pronoun } else { name }, 1)
        });
        rest.fold(sentences[0].clone(), |all, next| all + " " + &next).trim_end().to_owned()
    }

    /// Returns the legend's text for a chip's style. Otherwise a general term stands in, unless the label says enough.
    pub(crate) fn meaning(&self, &Chip { hue, fill, tone, ref label, .. }: &Chip) -> String {
        let same_style =
            || self.snapshot.scene.legend.iter().filter(|chip| (chip.fill, chip.tone) == (fill, tone));
        // Gray is never a variant of a colored sample.
        let is_unambiguous = hue != 0 && same_style().count() == 1;
        if let Some(chip) = same_style()
            .find(|chip| is_unambiguous || chip.hue == hue || tone != Tone::Normal && chip.hue == 0)
        {
            return chip.label.clone();
        }
        match (tone, fill) {
            _ if Localized::parse(label).is_some() && !matches!(fill, Fill::Partial(_)) => String::new(),
            (Tone::Good, _) => text!("scene-tone-good"),
            (Tone::Waiting, _) => text!("scene-tone-waiting"),
            (Tone::Warning, _) => text!("scene-tone-warning"),
            (Tone::Bad, _) => text!("speech-problem"),
            (_, Fill::Faded) => text!("scene-fill-old"),
            (_, Fill::Pending) => text!("scene-fill-pending"),
            (_, Fill::Partial(percent)) => text!("scene-fill-partial", percent = percent),
            (_, Fill::Hatched) => text!("scene-fill-waiting"),
            (_, Fill::Missing) => text!("scene-fill-missing"),
            (_, Fill::Lost) => text!("speech-lost"),
            _ => String::new(),
        }
    }

    /// Names something by the first of its texts that is not empty, with the others as details.
    pub(crate) fn item(&self, texts: &[&str]) -> String {
        match texts {
            [] => String::new(),
            ["", rest @ ..] => self.item(rest),
            [name, details @ ..] => self.phrase(name, details),
        }
    }

    /// Lists chips, each with its detail and its meaning.
    pub(crate) fn chips(&self, chips: &mut dyn Iterator<Item = &Chip>) -> String {
        let items =
            chips.map(|chip| self.or_present(self.item(&[&chip.label, &chip.detail, &self.meaning(chip)])));
        self.list_phrases(&Vec::from_iter(items))
    }

    /// Supplies a word for something that has neither a label nor a meaning.
    pub(crate) fn or_present(&self, name: String) -> String {
        if name.is_empty() { self.text(&text!("scene-fill-present")) } else { name }
    }
}

/// Reduces a text to lowercase words between spaces, so that a search matches only whole words.
fn normalize(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.fold(" ".to_owned(), |all, word| all + word + " ").to_ascii_lowercase()
}

/// Adds `value` to the group with this key. Groups stay in the order of their first values.
pub(super) fn add_to_group<K: PartialEq, V>(groups: &mut Vec<(K, Vec<V>)>, key: K, value: V) {
    match groups.iter_mut().find(|(other, _)| *other == key) {
        Some((_, values)) => values.push(value),
        None => groups.push((key, vec![value])),
    }
}
