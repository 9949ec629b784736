//! The graph of references among a program's functions, table slots and static data.

use std::collections::BTreeMap;

use netsplit_on_demand::MARK_PREFIX;
use wasmparser::ExternalKind;

use super::module::Module;
use super::relocations::{Pointer, Relocations};

/// A system's crate name is this prefix followed by its folder name.
const SYSTEM_CRATE_PREFIX: &str = "netsplit_system_";

/// The functions that `on_demand!` has marked, each with the names of its parts.
pub type Entries<'a> = BTreeMap<u32, Vec<&'a str>>;

/// A directed graph whose nodes are numbered: first the functions, then the slots, then the data symbols.
pub struct Graph<'a> {
    pub edges: Vec<Vec<u32>>,
    pub first_slot: u32,
    pub first_symbol: u32,
    /// The nodes that JavaScript provides or uses.
    pub roots: Vec<u32>,
    pub entries: Entries<'a>,
}

impl<'a> Graph<'a> {
    pub fn new(module: &Module, relocations: &Relocations<'a>) -> Self {
        let first_slot = module.function_types.len() as u32;
        let first_symbol = first_slot + module.slot_count();
        let node = |pointer: &Pointer| match pointer {
            Pointer::Slot(slot) => first_slot + slot,
            Pointer::Symbol(symbol) => first_symbol + symbol,
        };
        let marked_parts = |pointer: &Pointer| {
            let Pointer::Symbol(symbol) = pointer else { return None };
            let names =
                str::from_utf8(relocations.constant(*symbol).strip_prefix(MARK_PREFIX.as_bytes())?).ok()?;
            Some(names.split(' ').map(|name| name.trim_start_matches(SYSTEM_CRATE_PREFIX)).collect())
        };

        let mut edges = Vec::<Vec<u32>>::new();
        let mut entries = Entries::new();
        for function in 0..first_slot {
            let pointers = relocations.functions.get(module.name(function)).map_or(&[][..], Vec::as_slice);
            entries.extend(pointers.iter().find_map(marked_parts).map(|parts| (function, parts)));
            edges.push(module.callees(function).iter().copied().chain(pointers.iter().map(node)).collect());
        }
        edges.extend((0..module.slot_count()).map(|slot| Vec::from_iter(module.slots.get(&slot).copied())));
        edges.extend(relocations.symbols.iter().map(|symbol| symbol.pointers.iter().map(node).collect()));

        let exports = module.exports.iter().filter(|export| export.kind == ExternalKind::Func);
        let mut roots: Vec<u32> =
            exports.map(|export| export.index).chain(0..module.import_count()).collect();
        roots.extend(relocations.exported.iter().map(node));
        Self { edges, first_slot, first_symbol, roots, entries }
    }

    /// Returns the nodes that `roots` reach without passing through another entry or through a node that is `covered`.
    pub fn reach(&self, roots: Vec<u32>, mut covered: Vec<bool>) -> Vec<u32> {
        for &node in self.entries.keys().chain(&roots) {
            covered[node as usize] = true;
        }
        let mut reached = roots;
        let mut next = 0;
        while let Some(&node) = reached.get(next) {
            for &target in &self.edges[node as usize] {
                if !std::mem::replace(&mut covered[target as usize], true) {
                    reached.push(target);
                }
            }
            next += 1;
        }
        reached
    }
}
