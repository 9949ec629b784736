//! Maglev hashing uses the request's hash as an index into a lookup table ([`netsplit_parts::maglev`]). The
//! table gives the backends nearly equal shares, and few entries change when a backend leaves. It is used by
//! Google's network load balancer, Envoy (`MAGLEV`) and Cilium.

use std::sync::Arc;

use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use super::rule::{HashOn, RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::maglev;
use netsplit_parts::maglev::WeightedBackend;
use netsplit_parts::record::Algorithm;
use netsplit_parts::{build_on_demand, choices, parameters};

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "maglev",
    params: &declare::with::<{ Config::TABLE.len() + declare::SHARED }>(Config::TABLE),
    uses: |settings| Config::of(settings).hash_on.uses(),
    start: declare::HASHED_START,
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::HASHED
};

parameters! {
    /// Settings of Maglev hashing.
    pub(crate) struct Config {
        hash_on: HashOn = HashOn::OPTION,
        table_size: Size = Size::OPTION,
    }
}

choices! {
    /// The size of the lookup table, which must be prime.
    pub(crate) enum Size {
        /// 65,537 entries.
        Large = "65537",
        /// 2,039 entries.
        Medium = "2039",
        /// 251 entries.
        Small = "251",
    }
}

pub fn make(settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    let Config { hash_on, table_size } = Config::of(settings);
    let size = match table_size {
        Size::Large => 65_537,
        Size::Medium => 2039,
        Size::Small => 251,
    };
    Box::new(Maglev { size, hash_on, table: Arc::default(), generation: u64::MAX, last_pick: None })
}

#[derive(Clone, Debug)]
struct Maglev {
    size: u32,
    hash_on: HashOn,
    table: Arc<Vec<u32>>,
    /// The [`View::generation`] that the table was built for. It starts at a value that no view has.
    generation: u64,
    /// The last backend picked, and the table index that the request hashed to.
    last_pick: Option<(u32, u32)>,
}

impl Rule for Maglev {
    fn algorithm(&self) -> &'static str {
        "maglev"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        if self.generation != view.generation {
            self.generation = view.generation;
            let with_weight = |backend: &u32| WeightedBackend {
                number: *backend,
                weight: u64::from(view.peers[*backend as usize].weight),
            };
            let backends: Vec<_> = view.usable.iter().map(with_weight).collect();
            self.table = Arc::new(maglev::table(&backends, |backend| format!("b{}", backend + 1), self.size));
        }
        let hash = self.hash_on.of(request);
        let entry = (hash % u64::from(self.size)) as usize;
        let (before, after) = self.table.split_at(entry.min(self.table.len()));
        // If this entry's backend is not eligible, use the next entry whose backend is.
        let pick = after.iter().chain(before).copied().find(|backend| view.is_ready(*backend))?;
        self.last_pick = Some((pick, entry as u32));
        Some(pick)
    }
    fn hash_on(&self) -> Option<HashOn> {
        Some(self.hash_on)
    }
    fn backend_of(&self, hash: u64, _: &View<'_>) -> Option<u32> {
        self.table.get((hash % u64::from(self.size)) as usize).copied()
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let (pick, entry) = self.last_pick?;
        Some(Text::new("lb-choice-maglev").with("e", entry).with("c", view.node(pick)))
    }
    fn digest(&self) -> u64 {
        self.table.len() as u64
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
