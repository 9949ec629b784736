//! Which function goes where, by one rule. What only one system needs comes with that system; what several systems need and
//! the page does not comes with any of them; all else is the page's.
//!
//! Whose a function is follows from whom it was made for: its name mentions the folder of a system, as a type's, a generic's
//! or a closure's does.

use super::module::Module;

/// What stands before a system's folder in a function's name.
const FOLDER: &str = "netsplit_system_";
/// The part that comes with that of every system.
pub const SHARED: &str = "shared";
/// Longest body (bytes) of a function that calls nothing and is the page's whosever it is.
const COMMON: usize = 48;

/// Where each function goes.
pub struct Plan {
    /// The parts' names: the systems' folders, and [`SHARED`].
    pub parts: Vec<String>,
    /// For each function its part; nothing for the page.
    pub place: Vec<Option<usize>>,
}

/// Who needs a function.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Need {
    Nobody,
    Page,
    One(usize),
    Several,
}

impl Need {
    fn and(self, other: Self) -> Self {
        match (self, other) {
            (Self::Page, _) | (_, Self::Page) => Self::Page,
            (Self::Nobody, need) | (need, Self::Nobody) => need,
            (one, other) if one == other => one,
            _ => Self::Several,
        }
    }
}

impl Plan {
    /// Places every function of a module; the system that a first visit plays is a part of the page.
    pub fn of(module: &Module, played: &str) -> Self {
        let count = module.functions.len() as u32;
        let mut parts: Vec<String> = vec![SHARED.to_owned()];
        let mut owner = |at: u32| {
            let system = owner(&module.names[at as usize]).filter(|system| *system != played)?;
            // The compiler makes one of functions whose bodies are the same, and gives it the name of either: what calls
            // nothing and is hardly longer than what would stand in for it is there at once.
            let body = module.bodies.get(at.checked_sub(module.imported)? as usize)?;
            if module.uses(at).next().is_none() && body.range().len() <= COMMON {
                return None;
            }
            Some(parts.iter().position(|known| known == system).unwrap_or_else(|| {
                parts.push(system.to_owned());
                parts.len() - 1
            }))
        };
        let owners: Vec<Option<usize>> = (0..count).map(&mut owner).collect();

        let mut needs = vec![Need::Nobody; count as usize];
        let handed_out = module.exports.iter().filter(|export| export.kind == wasmparser::ExternalKind::Func);
        let page = handed_out.map(|export| export.index).chain(module.asked.iter().copied());
        page.chain(0..module.imported).for_each(|at| spread(module, at, Need::Page, &mut needs));
        // What is called through the table is called by whom it was made for.
        for at in &module.slots {
            let need = owners[*at as usize].map_or(Need::Page, Need::One);
            spread(module, *at, need, &mut needs);
        }
        let place = needs.iter().map(|need| match need {
            Need::Nobody | Need::Page => None,
            Need::One(part) => Some(*part),
            Need::Several => Some(0),
        });
        Self { place: place.collect(), parts }
    }
}

/// Notes who needs a function, and all that it needs.
fn spread(module: &Module, start: u32, need: Need, needs: &mut [Need]) {
    let mut open = vec![start];
    while let Some(at) = open.pop() {
        let known = &mut needs[at as usize];
        let now = known.and(need);
        if now != *known {
            *known = now;
            open.extend(module.uses(at));
        }
    }
}

/// The folder of the only system that a function's name mentions.
fn owner(name: &str) -> Option<&str> {
    let word = |at: usize| {
        let rest = &name[at + FOLDER.len()..];
        rest.split(|c: char| !(c.is_ascii_alphanumeric() || c == '_')).next().unwrap_or_default()
    };
    let mut mentioned = name.match_indices(FOLDER).map(|(at, _)| word(at));
    let first = mentioned.next()?;
    mentioned.all(|other| other == first).then_some(first)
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
    fn a_function_is_the_only_system_s_that_it_mentions() {
        assert_eq!(owner("netsplit_system_consistent_hashing::build"), Some("consistent_hashing"));
        assert_eq!(
            owner("<netsplit_sim::Cluster<netsplit_parts::host::Hosted<netsplit_system_ping::Node>>>::run"),
            Some("ping")
        );
        for nobody in [
            "core::fmt::write",
            "netsplit_parts::raft::Replica",
            "f::<netsplit_system_ping::A, netsplit_system_ring::B>",
        ] {
            assert_eq!(owner(nobody), None, "{nobody}");
        }
    }

    /// A module of such functions: name, whom it calls, whether it is called through the table.
    fn module(functions: &[(&str, &[u32], bool)]) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], []);
        let (mut declared, mut code, mut names) =
            (FunctionSection::new(), CodeSection::new(), NameMap::new());
        for (at, (name, calls, _)) in functions.iter().enumerate() {
            declared.function(0);
            names.append(at as u32, name);
            let mut body = Function::new([]);
            // Longer than what stands in for it.
            for _ in 0..COMMON {
                body.instructions().nop();
            }
            for callee in *calls {
                body.instructions().call(*callee);
            }
            body.instructions().end();
            code.function(&body);
        }
        let slots: Vec<u32> = (0..functions.len() as u32).filter(|at| functions[*at as usize].2).collect();
        let mut tables = TableSection::new();
        let (minimum, maximum) = (slots.len() as u64 + 1, None);
        tables.table(TableType {
            element_type: RefType::FUNCREF,
            minimum,
            maximum,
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
        elements.active(None, &ConstExpr::i32_const(1), Elements::Functions(slots.into()));
        let mut known = NameSection::new();
        known.functions(&names);
        let mut out = wasm_encoder::Module::new();
        out.section(&types).section(&declared).section(&tables).section(&memories).section(&exports);
        out.section(&elements).section(&code).section(&known);
        out.finish()
    }

    #[test]
    fn a_part_has_what_only_its_system_needs() {
        let bytes = module(&[
            ("main", &[1], false),
            ("netsplit_lab::open", &[], false),
            ("netsplit_system_raft::run", &[1, 5, 6], true),
            ("netsplit_system_etcd::run", &[6], true),
            ("netsplit_system_load_balancing::run", &[7], true),
            ("core::sort", &[], false),
            ("netsplit_parts::raft::Replica::append", &[8], false),
            ("netsplit_parts::calm::wait", &[], false),
            ("netsplit_system_raft::commit", &[], false),
            ("netsplit_lab::hear", &[], true),
        ]);
        let plan = Plan::of(&Module::read(&bytes).unwrap(), "load_balancing");
        let place = |at: usize| plan.place[at].map_or("page", |part| &plan.parts[part]);
        let places: Vec<&str> = (0..10).map(place).collect();
        let expected = ["page", "page", "raft", "etcd", "page", "raft", SHARED, "page", SHARED, "page"];
        assert_eq!(places, expected);
    }
}
