//! The stretch of a token ring that decides which nodes hold a key.

use netsplit_sim::scene::{Chip, Fill, Header, Section, SectionForm, count};
use netsplit_sim::text;

use super::FollowedKey;
use crate::names::format_key;

/// A shorter walk is followed by further tokens, so that the section keeps its proportions.
const MIN_TOKENS: usize = 7;

impl FollowedKey<'_> {
    /// Creates the section that walks from the key to its replicas. `owners` has the owner of each token in ring order,
    /// and `first` is the index of the first token after the key. `hue_of` gives a replica's color.
    pub fn ring_walk(&self, owners: &[u32], first: usize, hue_of: fn(u32) -> u32) -> Section {
        let token = |owner: u32| Chip::new(self.context.name(owner)).fill(Fill::Missing);
        let (before, after) = owners.split_at(first.min(owners.len()));
        let mut walk = after.iter().chain(before).copied();
        let (mut chips, mut found, mut skipped) = (Vec::new(), Vec::new(), Vec::new());
        while found.len() < self.holders.len()
            && let Some(owner) = walk.next()
        {
            if !self.holders.contains(&owner) || found.contains(&owner) {
                skipped.push(owner);
                continue;
            }
            let skipped_tokens = match skipped[..] {
                [] => None,
                [only] => Some(token(only)),
                ref several => Some(Chip::new(format!("+{}", several.len())).fill(Fill::Missing)),
            };
            chips.extend(skipped_tokens.map(|chip| chip.detail(text!("scene-key-token-skipped"))));
            skipped.clear();
            found.push(owner);
            let fill = if self.context.is_running(owner) { Fill::Solid } else { Fill::Lost };
            let rank = text!("scene-key-token-rank", rank = found.len());
            chips.push(token(owner).hue(hue_of(owner)).fill(fill).detail(rank));
        }
        let previous = walk.next_back().map(token);
        let key_index = usize::from(previous.is_some());
        chips.extend(walk.take(MIN_TOKENS.saturating_sub(chips.len() + key_index)).map(token));
        let key = Chip::new(format_key(self.key)).id("key");
        let chips = previous.into_iter().chain([key]).chain(chips).collect();
        let size = text!("scene-key-tokens", count = owners.len(), number = count(owners.len() as u64));
        Section::new(Header::new(text!("scene-key-ring")).note(size), SectionForm::RingWalk(key_index), chips)
    }
}
