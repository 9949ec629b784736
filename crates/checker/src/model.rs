//! Sequential specifications of the two built-in objects: what each operation does when there is no
//! concurrency.
//!
//! A [`Model::Register`] is initially null, and a [`Model::Kv`] string is initially empty. Values are
//! represented by IDs that the caller assigns, for example with an [`Interner`]. ID 0 is the initial value,
//! and `u32::MAX` is reserved.

use crate::table::{IntMap, IntTable, mix};

/// An operation on one key, together with its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// A read that returned this value.
    Read(u32),
    /// An unconditional write of this value.
    Write(u32),
    /// A successful compare-and-set: `Cas(expected, new)`.
    Cas(u32, u32),
    /// A compare-and-set whose comparison failed: the key held anything but this value.
    CasMismatch(u32),
    /// An append of this string. Only valid for [`Model::Kv`].
    Append(u32),
}

impl Action {
    /// Returns whether the action is read-only. Such an action can be dropped if its result is unknown, and
    /// can be linearized at any point where its result matches the state.
    pub fn is_read_only(self) -> bool {
        matches!(self, Self::Read(_) | Self::CasMismatch(_))
    }
}

/// The kind of object stored under a key.
#[derive(Clone, Copy, Debug)]
pub enum Model<'a> {
    /// A register with read, write and compare-and-set.
    Register,
    /// A string with get, put and append. The interner resolves the IDs in the actions.
    Kv(&'a Interner),
}

/// Assigns IDs to strings in order of first appearance.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Interner {
    texts: Vec<String>,
    /// Maps a string's digest to its ID. On a collision, the later string takes the next free digest.
    ids: IntTable,
}

impl Default for Interner {
    fn default() -> Self {
        Self { texts: vec![String::new()], ids: IntTable::default() }
    }
}

impl Interner {
    /// Creates an interner that holds only ID 0.
    pub fn new() -> Self {
        Self::default()
    }

    /// Interns a register value. The ID is never 0, which means null; the empty string is an ordinary value.
    pub fn value(&mut self, text: &str) -> u32 {
        let (digest, id) = self.digest_and_id(text);
        id.unwrap_or_else(|| {
            self.texts.push(text.to_owned());
            self.ids.get_or_insert(digest, self.texts.len() as u32 - 1)
        })
    }

    /// Interns a [`Model::Kv`] string. The empty string is the initial value and has ID 0.
    pub fn string(&mut self, text: &str) -> u32 {
        if text.is_empty() { 0 } else { self.value(text) }
    }

    /// Returns the ID of a [`Model::Kv`] string without interning it.
    pub fn find(&self, text: &str) -> Option<u32> {
        if text.is_empty() { Some(0) } else { self.digest_and_id(text).1 }
    }

    /// Returns the digest under which `text` is or would be stored, and its ID if it has one.
    fn digest_and_id(&self, text: &str) -> (u64, Option<u32>) {
        // Seven bytes fit into a `u64` behind a leading 1, which keeps chunks of different lengths apart.
        let pack = |chunk: &[u8]| chunk.iter().fold(1, |packed, byte| packed << 8 | u64::from(*byte));
        let mut digest = text.as_bytes().chunks(7).fold(0, |digest, chunk| mix(digest ^ pack(chunk)));
        loop {
            match self.ids.get(digest) {
                Some(id) if self.texts[id as usize] != text => digest = digest.wrapping_add(1),
                id => return (digest, id),
            }
        }
    }

    /// Returns the string with this ID. ID 0 and unassigned IDs give the empty string.
    pub fn text(&self, id: u32) -> &str {
        self.texts.get(id as usize).map_or("", String::as_str)
    }
}

/// Returns the set of register values that some operation reads or compares against.
///
/// Each item is an action and whether it is optional, meaning that it need not have taken effect. An optional
/// CAS observes its expected value only if the value that it writes is observed in turn.
pub(crate) fn observed_values(ops: impl Iterator<Item = (Action, bool)>) -> IntTable {
    let mut observed = IntTable::default();
    let mut worklist = Vec::new();
    let mut optional_cas_by_new: IntMap<Vec<u32>> = IntMap::default();
    let mut has_failed_cas = false;
    for (action, optional) in ops {
        match action {
            Action::Cas(old, new) if optional => {
                optional_cas_by_new.get_or_insert(u64::from(new), Vec::new()).push(old)
            }
            Action::Read(value) | Action::Cas(value, _) => worklist.push(value),
            Action::CasMismatch(value) => {
                worklist.push(value);
                has_failed_cas = true;
            }
            Action::Write(_) | Action::Append(_) => {}
        }
    }
    if has_failed_cas {
        // Any other value can explain a failed comparison, so every optional CAS may matter.
        worklist.extend(optional_cas_by_new.values_mut().flat_map(core::mem::take));
    }
    while let Some(value) = worklist.pop() {
        // The table serves as a set, so the stored 0 has no meaning.
        observed.get_or_insert(u64::from(value), 0);
        worklist.extend(core::mem::take(optional_cas_by_new.get_or_insert(u64::from(value), Vec::new())));
    }
    observed
}

/// The single state that represents all values that no operation observes.
pub(crate) const UNOBSERVED: u32 = u32::MAX;

/// The state machine that the search runs.
///
/// All unobserved values are merged into [`UNOBSERVED`]. This shrinks the state space without changing the
/// verdict for any prefix of the history.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transitions {
    /// The action of each operation, with values replaced by states.
    pub actions: Vec<Action>,
    /// The states of a string. `None` for a register.
    trie: Option<PrefixTrie>,
}

impl Transitions {
    /// For a register, a state is a value ID. `optional` selects the operations that need not have taken
    /// effect.
    fn register(mut actions: Vec<Action>, optional: impl Fn(usize) -> bool) -> Self {
        let observed =
            observed_values(actions.iter().enumerate().map(|(op, action)| (*action, optional(op))));
        for action in &mut actions {
            if let Action::Write(value) | Action::Cas(_, value) = action
                && observed.get(u64::from(*value)).is_none()
            {
                *value = UNOBSERVED;
            }
        }
        Self { actions, trie: None }
    }

    /// For a string, a state is a node in the trie of all strings that were read.
    fn kv(mut actions: Vec<Action>, interner: &Interner) -> Self {
        let mut trie = PrefixTrie::default();
        for action in &mut actions {
            if let Action::Read(value) | Action::CasMismatch(value) = action {
                *value = trie.insert(interner.text(*value).as_bytes());
            }
        }
        for action in &mut actions {
            match action {
                Action::Write(value) => *value = trie.follow(0, interner.text(*value).as_bytes()),
                Action::Append(value) => {
                    trie.suffixes.push(interner.text(*value).as_bytes().to_vec());
                    *value = trie.suffixes.len() as u32 - 1;
                }
                _ => {}
            }
        }
        Self { actions, trie: Some(trie) }
    }

    pub(crate) fn new(actions: Vec<Action>, model: Model, optional: impl Fn(usize) -> bool) -> Self {
        match model {
            Model::Register => Self::register(actions, optional),
            Model::Kv(interner) => Self::kv(actions, interner),
        }
    }

    /// Returns the state after `op`, or `None` if the operation's result is impossible in `state`.
    pub(crate) fn apply(&self, op: u32, state: u32) -> Option<u32> {
        match self.actions[op as usize] {
            Action::Read(value) => (state == value).then_some(state),
            Action::CasMismatch(value) => (state != value).then_some(state),
            Action::Write(value) => Some(value),
            Action::Cas(old, new) => (state == old).then_some(new),
            Action::Append(suffix) => Some(
                self.trie
                    .as_ref()
                    .map_or(UNOBSERVED, |trie| trie.follow(state, &trie.suffixes[suffix as usize])),
            ),
        }
    }
}

/// A trie of the strings that were read. Node 0 is the root and represents the empty string.
#[derive(Clone, Debug)]
struct PrefixTrie {
    nodes: Vec<TrieNode>,
    /// The arguments of the appends.
    suffixes: Vec<Vec<u8>>,
}

/// A link of 0 means "none", because the root is never a child or a sibling.
#[derive(Clone, Copy, Debug, Default)]
struct TrieNode {
    first_child: u32,
    next_sibling: u32,
    byte: u8,
}

impl Default for PrefixTrie {
    fn default() -> Self {
        Self { nodes: vec![TrieNode::default()], suffixes: Vec::new() }
    }
}

impl PrefixTrie {
    fn child(&self, node: u32, byte: u8) -> Option<u32> {
        let mut child = self.nodes[node as usize].first_child;
        while child != 0 {
            let candidate = self.nodes[child as usize];
            if candidate.byte == byte {
                return Some(child);
            }
            child = candidate.next_sibling;
        }
        None
    }

    fn insert(&mut self, text: &[u8]) -> u32 {
        text.iter().fold(0, |node, byte| {
            self.child(node, *byte).unwrap_or_else(|| {
                let child = self.nodes.len() as u32;
                let next_sibling = self.nodes[node as usize].first_child;
                self.nodes.push(TrieNode { first_child: 0, next_sibling, byte: *byte });
                self.nodes[node as usize].first_child = child;
                child
            })
        })
    }

    /// Returns the state after appending `text`, or [`UNOBSERVED`] if no read starts with the result.
    fn follow(&self, node: u32, text: &[u8]) -> u32 {
        if node == UNOBSERVED {
            return UNOBSERVED;
        }
        text.iter().try_fold(node, |node, byte| self.child(node, *byte)).unwrap_or(UNOBSERVED)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn null_and_the_empty_string_differ_only_in_registers() {
        let mut interner = Interner::new();
        assert_eq!(interner.string(""), 0);
        let empty = interner.value("");
        assert_ne!(empty, 0);
        assert_eq!((interner.value(""), interner.text(empty), interner.text(0)), (empty, "", ""));
        assert_eq!(interner.value("a"), interner.string("a"));
    }

    #[test]
    fn unobserved_values_share_one_state() {
        let transitions = Transitions::register(
            vec![Action::Write(1), Action::Write(2), Action::Read(2), Action::Write(9)],
            |_| false,
        );
        assert_eq!((transitions.apply(0, 0), transitions.apply(3, 0)), (Some(UNOBSERVED), Some(UNOBSERVED)));
        assert_eq!(
            (transitions.apply(1, UNOBSERVED), transitions.apply(2, 2), transitions.apply(2, UNOBSERVED)),
            (Some(2), Some(2), None)
        );
    }

    #[test]
    fn string_states_are_prefixes_of_reads() {
        let mut interner = Interner::new();
        let [ab, b, abc] = ["ab", "b", "abc"].map(|text| interner.string(text));
        let transitions = Transitions::kv(
            vec![
                Action::Write(ab),
                Action::Append(b),
                Action::Read(abc),
                Action::Append(interner.string("c")),
            ],
            &interner,
        );
        let state = transitions.apply(0, 0).expect("a write always happens");
        assert_ne!(state, UNOBSERVED);
        assert_eq!(transitions.apply(1, state), Some(UNOBSERVED));
        let state = transitions.apply(3, state).expect("an append always happens");
        assert_eq!(transitions.apply(2, state), Some(state));
        assert_eq!(transitions.apply(1, UNOBSERVED), Some(UNOBSERVED));
    }
}
