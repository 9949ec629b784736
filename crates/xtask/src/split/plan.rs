//! Assigns each function to the main module or to a part, by reachability in the call graph.
//!
//! The search starts from these roots:
//!
//! - Exports and imports are needed by the page. So are the functions that list each algorithm's promises.
//! - A function in the function table can be called indirectly, so its callers are unknown. If its name
//!   mentions exactly one system's crate, in its path or its generic arguments, it is assumed to be needed by
//!   that system. The same goes for the modules that draw boards and for [features](super::features).
//!   Otherwise it is needed by the page.
//!
//! A function that the page can reach stays in the main module. Of the rest, a function that only one system
//! can reach goes into that system's part, and one that several can reach goes into the shared part, unless
//! one of them is the base of the others.
//!
//! A *part* is a WebAssembly module that is downloaded on demand, and a *stub* is the small function that
//! stands in for one of its functions until then.

use wasmparser::ExternalKind;

use super::boards::owning_board;
use super::features::{builds_on, owning_feature};
use super::module::Module;

/// The name of the part with the functions that several systems need.
pub const SHARED_PART: &str = "shared";
const SHARED_PART_INDEX: usize = 0;
/// A system's crate name is this prefix followed by its folder name.
const SYSTEM_CRATE_PREFIX: &str = "netsplit_system_";
/// The largest body, in bytes, for which [`is_tiny_leaf`] is true.
const MAX_TINY_LEAF_SIZE: usize = 48;

/// The placement of every function.
pub struct Plan {
    /// The name of each part: [`SHARED_PART`], followed by the systems' folder names.
    pub part_names: Vec<String>,
    /// The result of [`Self::part_of`] for each function.
    placements: Vec<Option<usize>>,
}

impl Plan {
    /// Places the functions of `module`, treating the systems and boards in `built_in` as belonging to the page.
    pub fn new(module: &Module, built_in: &[&str]) -> Self {
        let function_count = module.function_types.len();

        // Create a part for each system or board that owns a function.
        let mut part_names = vec![SHARED_PART.to_owned()];
        let mut owning_parts = vec![None; function_count];
        for function in module.defined_functions() {
            let name = &module.names[function as usize];
            let owner = owning_system(name).map(str::to_owned).or_else(|| owning_board(name));
            let owner = owner.or_else(|| owning_feature(name).map(str::to_owned));
            if let Some(owner) = owner
                && !built_in.contains(&owner.as_str())
                && !is_tiny_leaf(module, function)
            {
                let part = part_names.iter().position(|name| *name == owner).unwrap_or_else(|| {
                    part_names.push(owner);
                    part_names.len() - 1
                });
                owning_parts[function as usize] = Some(part);
            }
        }

        let mut needed_by = vec![NeededBy::Nothing; function_count];
        let function_exports = module.exports.iter().filter(|export| export.kind == ExternalKind::Func);
        let page_roots = function_exports
            .map(|export| export.index)
            .chain(module.promise_functions.iter().copied())
            .chain(0..module.import_count());
        for root in page_roots {
            mark_reachable(module, root, NeededBy::Page, &part_names, &mut needed_by);
        }
        for &root in &module.function_table.functions {
            let owner = owning_parts[root as usize].map_or(NeededBy::Page, NeededBy::OneSystem);
            mark_reachable(module, root, owner, &part_names, &mut needed_by);
        }

        Self { part_names, placements: needed_by.into_iter().map(NeededBy::part).collect() }
    }

    /// Returns the index of the part that contains `function`, or `None` if it is in the main module.
    pub fn part_of(&self, function: u32) -> Option<usize> {
        self.placements[function as usize]
    }

    /// Returns the name of the part that contains `function`, or `page` if it is in the main module.
    pub fn module_name(&self, function: u32) -> &str {
        self.part_of(function).map_or("page", |part| &self.part_names[part])
    }
}

/// The roots from which a function can be reached.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NeededBy {
    Nothing,
    /// The system with this part index, and at most the parts that build on it.
    OneSystem(usize),
    SeveralSystems,
    /// The page, and possibly systems too.
    Page,
}

impl NeededBy {
    fn merge(self, other: Self, part_names: &[String]) -> Self {
        match (self, other) {
            (Self::Page, _) | (_, Self::Page) => Self::Page,
            (Self::Nothing, only) | (only, Self::Nothing) => only,
            _ if self == other => self,
            (Self::OneSystem(part), Self::OneSystem(base))
            | (Self::OneSystem(base), Self::OneSystem(part))
                if builds_on(&part_names[part], &part_names[base]) =>
            {
                Self::OneSystem(base)
            }
            _ => Self::SeveralSystems,
        }
    }

    fn part(self) -> Option<usize> {
        match self {
            Self::Nothing | Self::Page => None,
            Self::OneSystem(part) => Some(part),
            Self::SeveralSystems => Some(SHARED_PART_INDEX),
        }
    }
}

/// Merges `owner` into the `needed_by` entry of every function that is reachable from `root`.
fn mark_reachable(
    module: &Module,
    root: u32,
    owner: NeededBy,
    part_names: &[String],
    needed_by: &mut [NeededBy],
) {
    let mut pending = vec![root];
    while let Some(function) = pending.pop() {
        let entry = &mut needed_by[function as usize];
        let merged = entry.merge(owner, part_names);
        if merged != *entry {
            *entry = merged;
            pending.extend(module.dependencies(function));
        }
    }
}

/// Returns whether a function has no dependencies and is hardly larger than a stub.
///
/// The name of such a function does not identify its owner. The compiler merges functions with identical
/// bodies and keeps one of their names, so the page or another system may be using it too.
fn is_tiny_leaf(module: &Module, function: u32) -> bool {
    module.dependencies(function).next().is_none()
        && module.body(function).is_some_and(|body| body.range().len() <= MAX_TINY_LEAF_SIZE)
}

/// Returns the folder name of the system that `function_name` mentions, if it mentions exactly one.
fn owning_system(function_name: &str) -> Option<&str> {
    let mut systems = function_name
        .match_indices(SYSTEM_CRATE_PREFIX)
        .map(|(start, prefix)| leading_identifier(&function_name[start + prefix.len()..]));
    let first = systems.next()?;
    systems.all(|other| other == first).then_some(first)
}

/// Returns the ASCII letters, digits and underscores at the start of `text`.
pub fn leading_identifier(text: &str) -> &str {
    text.split(|c: char| !(c.is_ascii_alphanumeric() || c == '_')).next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{
        CodeSection, ConstExpr, ElementSection, Elements, ExportKind, ExportSection, Function,
        FunctionSection, MemorySection, MemoryType, NameMap, NameSection, RefType, TableSection, TableType,
        TypeSection,
    };

    #[test]
    fn owner_is_the_only_system_in_the_function_name() {
        assert_eq!(owning_system("netsplit_system_consistent_hashing::build"), Some("consistent_hashing"));
        let generic =
            "<netsplit_sim::Cluster<netsplit_parts::host::Hosted<netsplit_system_ping::Node>>>::run";
        assert_eq!(owning_system(generic), Some("ping"));
        for unowned in [
            "core::fmt::write",
            "netsplit_parts::raft::Replica",
            "f::<netsplit_system_ping::A, netsplit_system_ring::B>",
        ] {
            assert_eq!(owning_system(unowned), None, "{unowned}");
        }
    }

    /// Encodes a module from the name and the callees of each function. Function 0 is exported.
    fn encode_module(functions: &[(&str, &[u32])], table_functions: &[u32]) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], []);
        let mut declarations = FunctionSection::new();
        let mut code = CodeSection::new();
        let mut name_map = NameMap::new();
        for (index, (name, callees)) in functions.iter().enumerate() {
            declarations.function(0);
            name_map.append(index as u32, name);
            let mut body = Function::new([]);
            // Pad the body, so that it is not a tiny leaf.
            for _ in 0..MAX_TINY_LEAF_SIZE {
                body.instructions().nop();
            }
            for callee in *callees {
                body.instructions().call(*callee);
            }
            body.instructions().end();
            code.function(&body);
        }
        let mut tables = TableSection::new();
        tables.table(TableType {
            element_type: RefType::FUNCREF,
            minimum: table_functions.len() as u64 + 1,
            maximum: None,
            table64: false,
            shared: false,
        });
        let mut memories = MemorySection::new();
        memories.memory(MemoryType {
            minimum: 1,
            maximum: None,
            memory64: false,
            shared: false,
            page_size_log2: None,
        });
        let mut exports = ExportSection::new();
        exports.export("main", ExportKind::Func, 0);
        let mut elements = ElementSection::new();
        elements.active(None, &ConstExpr::i32_const(1), Elements::Functions(table_functions.into()));
        let mut names = NameSection::new();
        names.functions(&name_map);

        let mut module = wasm_encoder::Module::new();
        module.section(&types).section(&declarations).section(&tables).section(&memories).section(&exports);
        module.section(&elements).section(&code).section(&names);
        module.finish()
    }

    #[test]
    fn code_that_a_part_shares_only_with_its_base_goes_into_the_base() {
        let functions: [(&str, &[u32]); 8] = [
            /* 0 */ ("main", &[]),
            /* 1 */ ("netsplit_lab::kubernetes::manifest::import", &[5, 6]),
            /* 2 */ ("netsplit_system_etcd::run", &[6, 7]),
            /* 3 */ ("netsplit_system_kubernetes::run", &[5, 6, 7]),
            /* 4 */ ("netsplit_system_raft::run", &[7]),
            /* 5 */ ("core::sort", &[]),
            /* 6 */ ("netsplit_parts::etcd::Store::put", &[]),
            /* 7 */ ("netsplit_parts::raft::Replica::append", &[]),
        ];
        let bytes = encode_module(&functions, &[1, 2, 3, 4]);
        let plan = Plan::new(&Module::parse(&bytes).unwrap(), &[]);
        let modules = [1, 5, 6, 7].map(|function| plan.module_name(function));
        assert_eq!(modules, ["manifest", "kubernetes", "etcd", "shared"]);
    }

    #[test]
    fn functions_are_placed_by_reachability() {
        let functions: [(&str, &[u32]); 12] = [
            /* 0 */ ("main", &[1]),
            /* 1 */ ("netsplit_lab::open", &[]),
            /* 2 */ ("netsplit_system_raft::run", &[1, 5, 6]),
            /* 3 */ ("netsplit_system_etcd::run", &[6]),
            /* 4 */ ("netsplit_system_load_balancing::run", &[7]),
            /* 5 */ ("core::sort", &[]),
            /* 6 */ ("netsplit_parts::raft::Replica::append", &[8]),
            /* 7 */ ("netsplit_parts::timer::wait", &[]),
            /* 8 */ ("netsplit_system_raft::commit", &[]),
            /* 9 */ ("netsplit_lab::update", &[]),
            /* 10 */ ("netsplit_web::search::update::update", &[1, 11]),
            /* 11 */ ("serde_json::from_value", &[]),
        ];
        let table_functions = [2, 3, 4, 9, 10];
        let bytes = encode_module(&functions, &table_functions);
        let plan = Plan::new(&Module::parse(&bytes).unwrap(), &["load_balancing"]);
        let modules: Vec<&str> = (0..12).map(|function| plan.module_name(function)).collect();
        let expected = [
            "page", "page", "raft", "etcd", "page", "raft", "shared", "page", "shared", "page", "finder",
            "finder",
        ];
        assert_eq!(modules, expected);
    }
}
