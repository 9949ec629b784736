//! A replica's state: its objects by key, and one causal context that they share.

use netsplit_sim::small::Map;

use super::clock::{Context, Dot, SITES};
use super::counter::Counter;
use super::plain::Plain;
use super::settings::{Data, Kind, Rules};
use super::tagged::Tagged;
use super::text::{Letter, Text};
use super::update::{Edit, Effect, Update};
use super::value::Value;

/// The internal representation of one object.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Object {
    Counter(Counter),
    /// A register, or a set.
    Tagged(Tagged),
    Text(Text),
    /// A naive type that is not a CRDT.
    Plain(Plain),
}

impl Object {
    fn new(kind: Kind) -> Self {
        match kind.data() {
            _ if kind.is_plain() => Self::Plain(Plain::new(kind)),
            Data::Counter => Self::Counter(Counter::default()),
            Data::Register | Data::Set => Self::Tagged(Tagged::default()),
            Data::Text => Self::Text(Text::default()),
        }
    }

    /// The value that clients see.
    pub(crate) fn value(&self, kind: Kind) -> Value {
        match self {
            Self::Counter(counter) => Value::Number(counter.value()),
            Self::Tagged(tagged) if kind.data() == Data::Set => Value::Elements(tagged.values()),
            Self::Tagged(tagged) => Value::Versions(tagged.values()),
            Self::Text(text) => Value::Text(text.read()),
            Self::Plain(Plain::Counter(sum)) => Value::Number(*sum),
            Self::Plain(Plain::Register(value)) => Value::Versions(value.iter().copied().collect()),
            Self::Plain(Plain::Set(elements)) => Value::Elements(elements.keys().copied().collect()),
            Self::Plain(Plain::Text(elements)) => {
                Value::Text(elements.iter().map(|letter| letter.0).collect())
            }
        }
    }

    /// Turns a client's edit into an effect (the prepare phase). Returns `None` if there is nothing to
    /// remove.
    fn prepare(&self, edit: Edit, kind: Kind) -> Option<Effect> {
        Some(match (self, edit) {
            (_, Edit::Add(amount)) => Effect::Add(amount),
            // A write replaces all values of a register, but only the same element of a set.
            (Self::Tagged(elements), Edit::Put(value)) => {
                Effect::Put(value, elements.dots_of((kind.data() == Data::Set).then_some(value)))
            }
            (_, Edit::Put(value)) => Effect::Put(value, Vec::new()),
            (Self::Tagged(elements), Edit::Remove(value)) => {
                let dots = elements.dots_of(Some(value));
                if dots.is_empty() {
                    return None;
                }
                Effect::Remove(value, dots)
            }
            (Self::Text(text), Edit::Insert(position, letter)) => {
                Effect::Insert(text.before(position as usize), letter)
            }
            (Self::Text(text), Edit::Delete(position)) => Effect::Delete(text.at(position as usize)?.dot),
            (Self::Plain(Plain::Set(elements)), Edit::Remove(value)) if elements.contains(&value) => {
                Effect::Remove(value, Vec::new())
            }
            (Self::Plain(Plain::Text(elements)), Edit::Insert(position, letter)) => {
                Effect::InsertAt(position.min(elements.len() as u32), letter)
            }
            (Self::Plain(Plain::Text(elements)), Edit::Delete(position))
                if (position as usize) < elements.len() =>
            {
                Effect::DeleteAt(position)
            }
            _ => return None,
        })
    }

    fn apply(&mut self, update: &Update, rules: Rules) {
        match (self, &update.effect) {
            (Self::Counter(counter), Effect::Add(amount)) => counter.add(update.dot.site, *amount),
            (Self::Tagged(elements), Effect::Put(value, removed_dots)) => {
                elements.replace(removed_dots, Some((update.dot, *value)), rules.kind);
            }
            (Self::Tagged(elements), Effect::Remove(_, removed_dots)) => {
                elements.replace(removed_dots, None, rules.kind)
            }
            (Self::Text(text), Effect::Insert(predecessor, letter)) => {
                let letter = Letter {
                    dot: update.dot,
                    predecessor: *predecessor,
                    letter: *letter,
                    is_tombstone: false,
                };
                text.put(letter, rules.broken);
            }
            (Self::Text(text), Effect::Delete(dot)) => text.erase(*dot),
            (Self::Plain(plain), _) => plain.apply(update),
            _ => {}
        }
    }

    /// The delta for an update: the part that it changes, in its new state.
    fn delta(&self, update: &Update) -> Self {
        match (self, &update.effect) {
            (Self::Counter(counter), Effect::Add(amount)) => {
                Self::Counter(counter.delta(update.dot.site, *amount))
            }
            (Self::Tagged(_), Effect::Put(value, _)) => Self::Tagged(Tagged::one(update.dot, *value)),
            (Self::Tagged(_), _) => Self::Tagged(Tagged::default()),
            (Self::Text(_), Effect::Insert(predecessor, letter)) => {
                let dot = update.dot;
                let predecessor = *predecessor;
                let letter = *letter;
                Self::Text(Text::part(Letter { dot, predecessor, letter, is_tombstone: false }))
            }
            (Self::Text(text), Effect::Delete(dot)) => {
                let erased = text.letters().iter().find(|letter| letter.dot == *dot);
                Self::Text(erased.map_or_else(Text::default, |letter| {
                    Text::part(Letter { is_tombstone: true, ..*letter })
                }))
            }
            // A naive type has no deltas, so send the whole object.
            (object, _) => {
                let mut object = object.clone();
                if let Self::Plain(plain) = &mut object {
                    plain.apply(update);
                }
                object
            }
        }
    }

    /// Merges `other`, and returns whether this object changed.
    fn join(&mut self, our_context: &Context, other: &Self, their_context: &Context, rules: Rules) -> bool {
        // A text grows without limit, so it reports its changes instead of being copied and compared.
        if let (Self::Text(ours), Self::Text(other)) = (&mut *self, other) {
            return ours.join(other, rules.broken);
        }
        let before = self.clone();
        match (&mut *self, other) {
            (Self::Counter(ours), Self::Counter(other)) => ours.join(other, rules.broken),
            (Self::Tagged(ours), Self::Tagged(other)) => ours.join(our_context, other, their_context, rules),
            (Self::Plain(ours), Self::Plain(other)) => ours.join(other, rules.kind),
            _ => {}
        }
        *self != before
    }

    fn bytes(&self) -> usize {
        match self {
            Self::Counter(_) => 16 * SITES,
            Self::Tagged(elements) => 24 * elements.iter().count(),
            Self::Text(text) => 40 * text.letters().len(),
            Self::Plain(Plain::Set(elements)) => 8 * elements.len(),
            Self::Plain(Plain::Text(elements)) => elements.len(),
            Self::Plain(_) => 8,
        }
    }
}

/// A replica's full state, or a delta.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The causal context.
    pub seen: Context,
    /// The objects, by key.
    pub objects: Map<u64, Object>,
}

impl State {
    /// The value that clients see for a key.
    pub(crate) fn value(&self, key: u64, kind: Kind) -> Value {
        self.objects.get(&key).map_or_else(|| Object::new(kind).value(kind), |object| object.value(kind))
    }

    /// Whether clients see the same value for a key in both states.
    pub(crate) fn agrees_with(&self, other: &Self, key: u64, kind: Kind) -> bool {
        match (self.objects.get(&key), other.objects.get(&key)) {
            (Some(Object::Text(ours)), Some(Object::Text(theirs))) => ours.reads_like(theirs),
            _ => self.value(key, kind) == other.value(key, kind),
        }
    }

    /// Turns a client's edit into an update. Returns `None` if there is nothing to remove.
    pub(crate) fn prepare(&self, site: u32, key: u64, edit: Edit, kind: Kind) -> Option<Update> {
        let empty = Object::new(kind);
        let effect = self.objects.get(&key).unwrap_or(&empty).prepare(edit, kind)?;
        let after = *self.seen.vector();
        Some(Update { dot: Dot::next(site, &after), after, key, effect })
    }

    /// Applies an update as an operation.
    pub(crate) fn apply(&mut self, update: &Update, rules: Rules) {
        self.objects.get_or_insert_with(update.key, || Object::new(rules.kind)).apply(update, rules);
        self.seen.add(&update.dot);
    }

    /// The delta for an update. Joining it into this state is equivalent to [`State::apply`].
    #[must_use]
    pub(crate) fn delta(&self, update: &Update, kind: Kind) -> Self {
        let mut seen = Context::default();
        seen.add(&update.dot);
        if let Effect::Put(_, removed_dots) | Effect::Remove(_, removed_dots) = &update.effect {
            removed_dots.iter().for_each(|dot| seen.add(dot));
        }
        let empty = Object::new(kind);
        let delta = self.objects.get(&update.key).unwrap_or(&empty).delta(update);
        Self { seen, objects: std::iter::once((update.key, delta)).collect() }
    }

    /// Merges `other` and appends the changed keys to `changed`. Returns whether it contained new updates.
    pub(crate) fn join(&mut self, other: &Self, rules: Rules, changed: &mut Vec<u64>) -> bool {
        for (key, theirs) in other.objects.iter() {
            let ours = self.objects.get_or_insert_with(*key, || Object::new(rules.kind));
            let has_changed = ours.join(&self.seen, theirs, &other.seen, rules);
            if has_changed {
                changed.push(*key);
            }
        }
        self.seen.join(&other.seen)
    }

    pub(crate) fn bytes(&self) -> usize {
        let objects: usize = self.objects.values().map(|object| 8 + object.bytes()).sum();
        8 * SITES + 12 * self.seen.dot_cloud_len() + objects
    }
}
