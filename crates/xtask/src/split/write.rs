//! Encodes the main module and the *parts*, the modules with the systems' code that are downloaded on demand.
//! A *stub* stands in for a function in a part: it calls the import `need` to load the part, and then
//! forwards the call.
//!
//! The function index spaces of the output modules are laid out as follows:
//!
//! ```text
//! main module:  original imports | `need` | own functions | stubs
//! part:         functions imported from the main module | own functions
//! ```
//!
//! In the main module, every reference to a function in a part is replaced by that function's stub. Parts
//! never import from each other: a call from one part to another goes through a stub that the main module
//! exports.
//!
//! The main module exports functions for the parts as `0`, `1`, …, tables as `t0`, `t1`, … and globals as
//! `g0`, `g1`, …. It already exports its memory as `memory`.
//!
//! In this file, a variable called `function` is always an index in the input module.

use std::collections::{BTreeMap, BTreeSet};

use wasm_encoder::reencode::Reencode;
use wasm_encoder::{
    ConstExpr, DataSection, ElementSection, Elements, EntityType, ExportKind, ExportSection, Function,
    GlobalSection, ImportSection, MemorySection, TableSection,
};

use super::module::Module;
use super::plan::Plan;
use super::renumber::{Renumberer, reencode_error};
use crate::Result;

/// The module name of all imports that splitting adds. It must match `web/parts.js`.
const IMPORT_MODULE: &str = "netsplit";
/// The JavaScript function that loads a part synchronously, given its index. It returns at once if the part
/// is already loaded.
const NEED_IMPORT: &str = "need";

/// Encodes the output modules of a [`Plan`].
pub struct Writer<'a> {
    module: &'a Module<'a>,
    plan: &'a Plan,
    /// The functions that need a stub, each with its table slots. These are the functions in parts that are
    /// in the original table or are called from another module.
    stub_slots: BTreeMap<u32, Vec<u32>>,
    /// The functions in `stub_slots` that were not in the original table, in the order of their new slots at
    /// its end.
    appended_to_table: Vec<u32>,
    /// The functions that parts import from the main module. A function's position is its export name.
    exported_to_parts: BTreeSet<u32>,
}

impl<'a> Writer<'a> {
    /// Finds the calls that cross module boundaries, and allocates table slots and exports for them.
    pub fn new(module: &'a Module<'a>, plan: &'a Plan) -> Result<Self> {
        let table = &module.function_table;
        let table_type = module.tables.first().ok_or("the module has no function table")?;
        let first_new_slot = table.first_slot + table.functions.len() as u32;
        if u64::from(first_new_slot) != table_type.initial {
            return Err("the element segment must end at the end of the function table".into());
        }

        let mut stub_slots: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
        for (slot, &function) in (table.first_slot..).zip(&table.functions) {
            if plan.part_of(function).is_some() {
                stub_slots.entry(function).or_default().push(slot);
            }
        }

        let mut appended_to_table = Vec::new();
        let mut exported_to_parts = BTreeSet::new();
        for caller in module.defined_functions() {
            let caller_part = plan.part_of(caller);
            for &callee in module.callees(caller) {
                let callee_part = plan.part_of(callee);
                if callee_part == caller_part {
                    continue;
                }
                // A part reaches all outside code through the main module, which exports the callee or
                // its stub.
                if caller_part.is_some() {
                    exported_to_parts.insert(callee);
                }
                let needs_new_slot = callee_part.is_some() && !stub_slots.contains_key(&callee);
                if needs_new_slot {
                    stub_slots.insert(callee, vec![first_new_slot + appended_to_table.len() as u32]);
                    appended_to_table.push(callee);
                }
            }
        }
        Ok(Self { module, plan, stub_slots, appended_to_table, exported_to_parts })
    }

    pub fn encode_main_module(&self) -> Result<Vec<u8>> {
        let module = self.module;
        let own_functions = self.functions_in(None);
        let need_index = module.import_count();
        // The original imports keep their indices.
        let mut function_indices: BTreeMap<u32, u32> = (0..need_index).map(|index| (index, index)).collect();
        let own_functions_and_stubs = own_functions.iter().chain(self.stub_slots.keys()).copied();
        function_indices.extend(own_functions_and_stubs.zip(need_index + 1..));
        let mut renumberer = Renumberer::new(module, function_indices);

        let mut imports = ImportSection::new();
        for (function, import) in (0..).zip(&module.imports) {
            imports.import(
                import.module,
                import.name,
                EntityType::Function(renumberer.map_type_of(function)),
            );
        }
        imports.import(IMPORT_MODULE, NEED_IMPORT, EntityType::Function(renumberer.map_need_type()));

        let (mut declarations, mut code) = renumberer.copy_functions(&own_functions)?;
        for &function in self.stub_slots.keys() {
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
        let elements = self.main_elements(&renumberer);
        let mut data = DataSection::new();
        for segment in &module.data {
            data.active(0, &ConstExpr::i32_const(segment.address as i32), segment.bytes.iter().copied());
        }
        let types = renumberer.type_section()?;

        let mut output = wasm_encoder::Module::new();
        output.section(&types).section(&imports).section(&declarations).section(&tables).section(&memories);
        output.section(&globals).section(&exports).section(&elements).section(&code).section(&data);
        validated(output.finish())
    }

    /// Builds the stub for `function`. It loads the function's part, which overwrites the table slot, and
    /// then forwards its arguments to the function in that slot.
    fn stub(&self, function: u32, new_type_index: u32, need_index: u32) -> Function {
        // Only functions in parts get a stub, and any of a function's slots leads to it.
        let part = self.plan.part_of(function).unwrap_or_default();
        let slot = self.stub_slots[&function][0];
        let signature = &self.module.types[self.module.function_types[function as usize] as usize];

        let mut stub = Function::new([]);
        let mut instructions = stub.instructions();
        instructions.i32_const(part as i32).call(need_index);
        for param in 0..signature.params().len() as u32 {
            instructions.local_get(param);
        }
        instructions.i32_const(slot as i32).call_indirect(0, new_type_index).end();
        stub
    }

    /// Copies the tables, and enlarges table 0 for the appended slots.
    fn main_tables(&self, renumberer: &mut Renumberer) -> Result<TableSection> {
        let extra_slots = self.appended_to_table.len() as u64;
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
        let mut exports = ExportSection::new();
        for export in &self.module.exports {
            renumberer.parse_export(&mut exports, *export).map_err(reencode_error)?;
        }
        for (position, &function) in self.exported_to_parts.iter().enumerate() {
            exports.export(&position.to_string(), ExportKind::Func, renumberer.map_function(function));
        }
        for index in 0..self.module.tables.len() as u32 {
            exports.export(&format!("t{index}"), ExportKind::Table, index);
        }
        for index in 0..self.module.globals.len() as u32 {
            exports.export(&format!("g{index}"), ExportKind::Global, index);
        }
        Ok(exports)
    }

    /// Fills the function table with the main module's functions and stubs. The original slots keep their
    /// numbers, so the function pointers in code and data remain valid.
    fn main_elements(&self, renumberer: &Renumberer) -> ElementSection {
        let table = &self.module.function_table;
        let functions = table.functions.iter().chain(&self.appended_to_table);
        let entries: Vec<u32> = functions.map(|&function| renumberer.map_function(function)).collect();
        let mut elements = ElementSection::new();
        elements.active(
            None,
            &ConstExpr::i32_const(table.first_slot as i32),
            Elements::Functions(entries.into()),
        );
        elements
    }

    pub fn encode_part(&self, part: usize) -> Result<Vec<u8>> {
        let own_functions = self.functions_in(Some(part));
        let imported_functions: BTreeSet<u32> = own_functions
            .iter()
            .flat_map(|&function| self.module.callees(function))
            .copied()
            .filter(|&callee| self.plan.part_of(callee) != Some(part))
            .collect();
        let function_indices = imported_functions.iter().chain(&own_functions).copied().zip(0..).collect();
        let mut renumberer = Renumberer::new(self.module, function_indices);

        let imports = self.part_imports(&imported_functions, &mut renumberer)?;
        let (declarations, code) = renumberer.copy_functions(&own_functions)?;
        let elements = self.part_elements(part, &renumberer);
        let types = renumberer.type_section()?;

        let mut output = wasm_encoder::Module::new();
        output.section(&types).section(&imports).section(&declarations).section(&elements).section(&code);
        validated(output.finish())
    }

    /// Imports `functions`, the tables, the memory and the globals from the main module.
    fn part_imports(&self, functions: &BTreeSet<u32>, renumberer: &mut Renumberer) -> Result<ImportSection> {
        let mut imports = ImportSection::new();
        for &function in functions {
            let position = self.exported_to_parts.iter().position(|&exported| exported == function);
            let name = position.ok_or("a part calls a function that is not exported")?.to_string();
            imports.import(IMPORT_MODULE, &name, EntityType::Function(renumberer.map_type_of(function)));
        }
        // The tables and the memory are imported with loose limits, because the main module sets their sizes.
        for (index, table) in self.module.tables.iter().enumerate() {
            let mut table = renumberer.table_type(*table).map_err(reencode_error)?;
            table.minimum = 0;
            table.maximum = None;
            imports.import(IMPORT_MODULE, &format!("t{index}"), EntityType::Table(table));
        }
        let mut memory = renumberer.memory_type(self.module.memory).map_err(reencode_error)?;
        memory.minimum = 0;
        imports.import(IMPORT_MODULE, "memory", EntityType::Memory(memory));
        for (index, global) in self.module.globals.iter().enumerate() {
            let global_type = renumberer.global_type(global.ty).map_err(reencode_error)?;
            imports.import(IMPORT_MODULE, &format!("g{index}"), EntityType::Global(global_type));
        }
        Ok(imports)
    }

    /// Builds the element segments that replace a part's stubs with its real functions on instantiation.
    fn part_elements(&self, part: usize, renumberer: &Renumberer) -> ElementSection {
        let mut entries_by_slot: BTreeMap<u32, u32> = BTreeMap::new();
        for (&function, slots) in &self.stub_slots {
            if self.plan.part_of(function) == Some(part) {
                entries_by_slot.extend(slots.iter().map(|&slot| (slot, renumberer.map_function(function))));
            }
        }
        // Each run of consecutive slots becomes one segment.
        let mut runs: Vec<(u32, Vec<u32>)> = Vec::new();
        for (slot, entry) in entries_by_slot {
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

    /// Returns the defined functions in `part`, or those in the main module if `part` is `None`.
    fn functions_in(&self, part: Option<usize>) -> Vec<u32> {
        self.module.defined_functions().filter(|&function| self.plan.part_of(function) == part).collect()
    }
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
