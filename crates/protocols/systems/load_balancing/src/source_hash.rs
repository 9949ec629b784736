//! Source hashing picks a backend by the hash of the client's address, modulo the total weight in rotation. A
//! client always reaches the same backend, regardless of load, but most clients move when a backend joins or
//! leaves.
//!
//! This is HAProxy's `balance source` with the default `hash-type map-based`, and NGINX's `hash
//! $remote_addr`. NGINX's `ip_hash` uses only the first three octets of the address. The rule can hash the requested
//! key instead, like `balance uri` and `hash $request_uri`.

use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use super::rule::{HashOn, RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::build_on_demand;
use netsplit_parts::declare::choice;
use netsplit_parts::parameters;
use netsplit_parts::record::Algorithm;

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "source_hash",
    params: &declare::with::<{ Config::TABLE.len() + declare::SHARED }>(Config::TABLE),
    uses: |settings| Config::of(settings).hash_on.uses(),
    start: declare::HASHED_START,
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::HASHED
};

parameters! {
    pub(crate) struct Config {
        hash_on: HashOn = choice(&["client", "key"]),
    }
}

pub fn make(settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    Box::new(SourceHash { hash_on: Config::of(settings).hash_on, last_pick: None })
}

#[derive(Clone, Debug)]
struct SourceHash {
    hash_on: HashOn,
    /// The last backend picked, and the number of candidates.
    last_pick: Option<(u32, u32)>,
}

/// Returns the position among the backends in rotation to which a hash maps.
fn position_of(hash: u64, view: &View<'_>) -> Option<usize> {
    // Use the full weights, because the changing weights of a slow start would keep moving clients.
    let weight = |index: &u32| u64::from(view.peers[*index as usize].weight);
    crate::rule::weighted_position(&mut view.usable.iter().map(weight), hash % view.weight_in_rotation.max(1))
}

impl Rule for SourceHash {
    fn algorithm(&self) -> &'static str {
        "source_hash"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        let index = position_of(self.hash_on.of(request), view)?;
        // If that backend is not eligible, use the next one that is.
        let (before, after) = view.usable.split_at(index);
        let pick = after.iter().chain(before).copied().find(|index| view.is_ready(*index))?;
        self.last_pick = Some((pick, view.usable.len() as u32));
        Some(pick)
    }
    fn hash_on(&self) -> Option<HashOn> {
        Some(self.hash_on)
    }
    fn has_static_map(&self) -> bool {
        true
    }
    fn backend_of(&self, hash: u64, view: &View<'_>) -> Option<u32> {
        position_of(hash, view).map(|position| view.usable[position])
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let (pick, candidates) = self.last_pick?;
        let text = match self.hash_on {
            HashOn::Client => Text::new("lb-choice-source"),
            HashOn::Key => Text::new("lb-choice-key"),
        };
        Some(text.with("n", candidates).with("c", view.node(pick)))
    }
    fn digest(&self) -> u64 {
        0
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
