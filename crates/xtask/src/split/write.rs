//! Encodes the main module and the parts. Their function index spaces are laid out as follows:
//!
//! ```text
//! main module:  original imports | `need` | own functions | stubs
//! part:         functions imported from the main module and the bases | own functions
//! ```
//!
//! Functions are exported as `0`, `1`, …, tables as `t0`, `t1`, … and globals as `g0`, `g1`, …. The loader collects
//! the exports of all modules in one object, from which parts import.
//!
//! In this file, a variable called `function` is always an index in the input module.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use wasm_encoder::reencode::Reencode;
use wasm_encoder::{
    BlockType, ConstExpr, DataSection, ElementSection, Elements, EntityType, ExportKind, ExportSection,
    Function, GlobalSection, ImportSection, MemorySection, TableSection,
};

use super::graph::Entries;
use super::module::Module;
use super::parts::MAIN;
use super::plan::{Contents, Plan};
use super::relocations::Relocations;
use super::renumber::{Renumberer, reencode_error};
use crate::Result;

/// The widest gap between two constants that is cheaper to copy than to start another data segment (bytes).
const MAX_DATA_GAP: usize = 8;

/// Encodes the output modules of a [`Plan`].
pub struct Writer<'a> {
    module: &'a Module<'a>,
    relocations: &'a Relocations<'a>,
    entries: &'a Entries<'a>,
    plan: &'a Plan,
    /// The slot of each entry, after the end of the original table. It is empty until the entry's part has loaded.
    entry_slots: BTreeMap<u32, u32>,
    /// The export name of each function that some part imports.
    export_names: BTreeMap<u32, String>,
}

impl<'a> Writer<'a> {
    pub fn new(
        module: &'a Module<'a>,
        relocations: &'a Relocations<'a>,
        entries: &'a Entries<'a>,
        plan: &'a Plan,
    ) -> Self {
        let entry_slots = entries.keys().copied().zip(module.slot_count()..).collect();
        let parts = plan.iter().filter(|(name, _)| *name != MAIN);
        let imported: BTreeSet<u32> = parts.flat_map(|(_, part)| imported_functions(module, part)).collect();
        // Consecutive names compress better, so the main module's functions come first.
        let (first, rest): (Vec<u32>, Vec<u32>) =
            imported.iter().partition(|function| plan[MAIN].functions.contains(function));
        let export_names =
            first.into_iter().chain(rest).zip((0_u32..).map(|number| number.to_string())).collect();
        Self { module, relocations, entries, plan, entry_slots, export_names }
    }

    pub fn encode_main_module(&self) -> Result<Vec<u8>> {
        let module = self.module;
        let contents = &self.plan[MAIN];
        let need_index = module.import_count();
        let own_functions: Vec<u32> = contents.functions.range(need_index..).copied().collect();
        // The original imports keep their indices.
        let mut function_indices: BTreeMap<u32, u32> = (0..need_index).map(|index| (index, index)).collect();
        function_indices
            .extend(own_functions.iter().chain(self.entries.keys()).copied().zip(need_index + 1..));
        let mut renumberer = Renumberer::new(module, function_indices);

        let mut imports = ImportSection::new();
        for ((function, import), name) in (0..).zip(&module.imports).zip(module.short_import_names()) {
            imports.import(import.module, &name, EntityType::Function(renumberer.map_type_of(function)));
        }
        imports.import("netsplit", "need", EntityType::Function(renumberer.map_need_type()));

        let (mut declarations, mut code) = renumberer.copy_functions(&own_functions)?;
        for &function in self.entries.keys() {
            let type_index = renumberer.map_type_of(function);
            declarations.function(type_index);
            code.function(&self.stub(function, type_index, need_index));
        }

        let tables = self.main_tables(&mut renumberer)?;
        let mut memories = MemorySection::new();
        memories.memory(renumberer.memory_type(module.memory).map_err(reencode_error)?);
        let mut globals = GlobalSection::new();
        for global in &module.globals {
            renumberer.parse_global(&mut globals, global.clone()).map_err(reencode_error)?;
        }
        let exports = self.main_exports(&mut renumberer)?;
        let elements = self.elements(contents, &renumberer);
        let mut data = self.main_constants();
        for segment in &self.relocations.variables {
            data.active(0, &ConstExpr::i32_const(segment.address as i32), segment.bytes.iter().copied());
        }
        let types = renumberer.type_section()?;

        let mut output = wasm_encoder::Module::new();
        output.section(&types).section(&imports).section(&declarations).section(&tables).section(&memories);
        output.section(&globals).section(&exports).section(&elements).section(&code).section(&data);
        validated(output.finish())
    }

    /// Builds the stub for an entry. It loads the entry's first part if its slot is empty, and then forwards the call.
    fn stub(&self, function: u32, new_type_index: u32, need_index: u32) -> Function {
        let part_names = self.plan.keys().filter(|name| *name != MAIN);
        let part = part_names.take_while(|name| *name != self.entries[&function][0]).count();
        let slot = self.entry_slots[&function] as i32;
        let signature = &self.module.types[self.module.function_types[function as usize] as usize];

        let mut stub = Function::new([]);
        let mut instructions = stub.instructions();
        instructions.i32_const(slot).table_get(0).ref_is_null().if_(BlockType::Empty);
        instructions.i32_const(part as i32).call(need_index).end();
        for param in 0..signature.params().len() as u32 {
            instructions.local_get(param);
        }
        instructions.i32_const(slot).call_indirect(0, new_type_index).end();
        stub
    }

    /// Copies the tables, and enlarges table 0 for the slots of the entries.
    fn main_tables(&self, renumberer: &mut Renumberer) -> Result<TableSection> {
        let extra_slots = self.entry_slots.len() as u64;
        let mut tables = TableSection::new();
        for (index, table) in self.module.tables.iter().enumerate() {
            let mut table = renumberer.table_type(*table).map_err(reencode_error)?;
            if index == 0 {
                table.minimum += extra_slots;
                table.maximum = table.maximum.map(|maximum| maximum + extra_slots);
            }
            tables.table(table);
        }
        Ok(tables)
    }

    /// Copies the original exports, and adds everything that the parts import.
    fn main_exports(&self, renumberer: &mut Renumberer) -> Result<ExportSection> {
        let mut exports =
            self.function_exports(self.plan[MAIN].functions.iter().chain(self.entries.keys()), renumberer);
        for export in &self.module.exports {
            renumberer.parse_export(&mut exports, *export).map_err(reencode_error)?;
        }
        for index in 0..self.module.tables.len() as u32 {
            exports.export(&format!("t{index}"), ExportKind::Table, index);
        }
        for index in 0..self.module.globals.len() as u32 {
            exports.export(&format!("g{index}"), ExportKind::Global, index);
        }
        Ok(exports)
    }

    fn function_exports(
        &self,
        functions: impl Iterator<Item = &'a u32>,
        renumberer: &Renumberer,
    ) -> ExportSection {
        let mut exports = ExportSection::new();
        for function in functions {
            if let Some(name) = self.export_names.get(function) {
                exports.export(name, ExportKind::Func, renumberer.map_function(*function));
            }
        }
        exports
    }

    /// Encodes a part, which imports from the module named `source`.
    pub fn encode_part(&self, contents: &'a Contents, source: &str) -> Result<Vec<u8>> {
        let own_functions = Vec::from_iter(contents.functions.iter().copied());
        let imported_functions = imported_functions(self.module, contents);
        let function_indices = imported_functions.iter().chain(&own_functions).copied().zip(0..).collect();
        let mut renumberer = Renumberer::new(self.module, function_indices);

        let imports = self.part_imports(source, &imported_functions, &mut renumberer)?;
        let (declarations, code) = renumberer.copy_functions(&own_functions)?;
        let exports = self.function_exports(contents.functions.iter(), &renumberer);
        let elements = self.elements(contents, &renumberer);
        let types = renumberer.type_section()?;

        let mut output = wasm_encoder::Module::new();
        output.section(&types).section(&imports).section(&declarations).section(&exports);
        output.section(&elements).section(&code).section(&self.constants(contents));
        validated(output.finish())
    }

    /// Imports `functions`, the tables, the memory and the globals.
    fn part_imports(
        &self,
        source: &str,
        functions: &BTreeSet<u32>,
        renumberer: &mut Renumberer,
    ) -> Result<ImportSection> {
        let mut imports = ImportSection::new();
        for &function in functions {
            imports.import(
                source,
                &self.export_names[&function],
                EntityType::Function(renumberer.map_type_of(function)),
            );
        }
        // The tables and the memory are imported with loose limits, because the main module sets their sizes.
        for (index, table) in self.module.tables.iter().enumerate() {
            let mut table = renumberer.table_type(*table).map_err(reencode_error)?;
            table.minimum = 0;
            table.maximum = None;
            imports.import(source, &format!("t{index}"), EntityType::Table(table));
        }
        let mut memory = renumberer.memory_type(self.module.memory).map_err(reencode_error)?;
        memory.minimum = 0;
        imports.import(source, "memory", EntityType::Memory(memory));
        for (index, global) in self.module.globals.iter().enumerate() {
            let global_type = renumberer.global_type(global.ty).map_err(reencode_error)?;
            imports.import(source, &format!("g{index}"), EntityType::Global(global_type));
        }
        Ok(imports)
    }

    /// Fills a module's slots of the function table, including those of its entries.
    fn elements(&self, contents: &Contents, renumberer: &Renumberer) -> ElementSection {
        let pointers = contents.slots.iter().filter_map(|slot| self.module.slots.get_key_value(slot));
        let own_entries =
            self.entry_slots.iter().filter(|(function, _)| contents.functions.contains(function));
        // Each run of consecutive slots becomes one segment.
        let mut runs: Vec<(u32, Vec<u32>)> = Vec::new();
        for (&slot, &function) in pointers.chain(own_entries.map(|(function, slot)| (slot, function))) {
            let entry = renumberer.map_function(function);
            match runs.last_mut() {
                Some((first_slot, entries)) if *first_slot + entries.len() as u32 == slot => {
                    entries.push(entry)
                }
                _ => runs.push((slot, vec![entry])),
            }
        }
        let mut elements = ElementSection::new();
        for (first_slot, entries) in runs {
            elements.active(
                None,
                &ConstExpr::i32_const(first_slot as i32),
                Elements::Functions(entries.into()),
            );
        }
        elements
    }

    /// Writes the main module's constants as one segment. Zeros in place of the others compress better than many segments.
    fn main_constants(&self) -> DataSection {
        let Relocations { constants, symbols, .. } = self.relocations;
        let mut bytes = vec![0; constants.bytes.len()];
        for &symbol in &self.plan[MAIN].symbols {
            bytes[symbols[symbol as usize].range.clone()].copy_from_slice(self.relocations.constant(symbol));
        }
        let mut data = DataSection::new();
        data.active(0, &ConstExpr::i32_const(constants.address as i32), bytes);
        data
    }

    /// Writes a part's constants to their addresses. Another module may write the same bytes again.
    fn constants(&self, contents: &Contents) -> DataSection {
        let Relocations { constants, symbols, .. } = self.relocations;
        let ranges = contents.symbols.iter().map(|&symbol| symbols[symbol as usize].range.clone());
        let mut ranges: Vec<Range<usize>> = ranges.filter(|range| !range.is_empty()).collect();
        ranges.sort_by_key(|range| range.start);
        ranges.dedup_by(|next, previous| {
            let is_near = next.start <= previous.end + MAX_DATA_GAP;
            if is_near {
                previous.end = previous.end.max(next.end);
            }
            is_near
        });
        let mut data = DataSection::new();
        for range in ranges {
            let address = ConstExpr::i32_const(constants.address as i32 + range.start as i32);
            data.active(0, &address, constants.bytes[range].iter().copied());
        }
        data
    }
}

/// Returns the functions that a part calls or points to, but does not define.
fn imported_functions(module: &Module, part: &Contents) -> BTreeSet<u32> {
    let callees = part.functions.iter().flat_map(|&function| module.callees(function));
    let pointed_to = part.slots.iter().filter_map(|slot| module.slots.get(slot));
    callees.chain(pointed_to).copied().filter(|function| !part.functions.contains(function)).collect()
}

/// Returns `bytes` if they are a valid module, so that a bug here fails the build and not the visitor's
/// browser.
fn validated(bytes: Vec<u8>) -> Result<Vec<u8>> {
    let mut validator = wasmparser::Validator::new();
    validator
        .validate_all(&bytes)
        .map_err(|error| format!("splitting produced an invalid module: {error}"))?;
    Ok(bytes)
}
