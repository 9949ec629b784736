//! Parses the page's WebAssembly module and builds its call graph, which decides the functions that can move
//! into a system's separately downloaded part.
//!
//! Direct calls are read from the function bodies. Function pointers are *slots*, that is, indices into the
//! function table, and are found in two kinds of static data:
//!
//! - The vtables of `dyn` types.
//! - `netsplit_protocols::registry::PROMISE_FUNCTIONS`, a null-terminated array with each algorithm's
//!   function that lists its promises. The page calls these before it has downloaded their systems, so they
//!   must stay in the main module.
//!
//! Only the kind of module that wasm-bindgen and wasm-opt produce is supported. It imports nothing but
//! functions, and has one memory, active data segments, a single element segment for table 0, and no start
//! function.

use std::ops::Range;

use rustc_demangle::demangle;
use wasmparser::{
    BinaryReaderError, ConstExpr, CustomSectionReader, Data, DataKind, Element, ElementItems, ElementKind,
    Export, FuncType, FunctionBody, Global, Import, KnownCustom, MemoryType, Name, Operator, Parser, Payload,
    TableType, TypeRef,
};

use super::memory::InitialMemory;
use crate::Result;

/// The name of the exported function that returns the address of `PROMISE_FUNCTIONS`. It must match the
/// function in `web/src/loading/systems.rs`.
const PROMISE_ARRAY_EXPORT: &str = "asked";

/// A parsed module. A function is identified by its index, and imported functions come before defined ones.
pub struct Module<'a> {
    pub types: Vec<FuncType>,
    pub imports: Vec<Import<'a>>,
    /// The type index of each function, imported or defined.
    pub function_types: Vec<u32>,
    /// The demangled name of each function, imported or defined. Empty if a function has no name.
    pub names: Vec<String>,
    pub tables: Vec<TableType>,
    /// The initial content of table 0.
    pub function_table: FunctionTable,
    pub memory: MemoryType,
    pub data: Vec<DataSegment<'a>>,
    pub globals: Vec<Global<'a>>,
    pub exports: Vec<Export<'a>>,
    /// The body of each defined function.
    pub bodies: Vec<FunctionBody<'a>>,
    /// The references in each body, in the same order as `bodies`.
    references: Vec<References>,
    /// The functions in `PROMISE_FUNCTIONS`. Empty if that array was not found.
    pub promise_functions: Vec<u32>,
}

/// The functions in consecutive slots of the function table.
#[derive(Default)]
pub struct FunctionTable {
    /// The slot of `functions[0]`.
    pub first_slot: u32,
    pub functions: Vec<u32>,
}

impl FunctionTable {
    pub fn function_at(&self, slot: u32) -> Option<u32> {
        self.functions.get(slot.checked_sub(self.first_slot)? as usize).copied()
    }
}

/// Bytes that are copied into memory at `address` when the module is instantiated.
pub struct DataSegment<'a> {
    pub address: u32,
    pub bytes: &'a [u8],
}

/// The functions and addresses that one function body refers to.
#[derive(Default)]
struct References {
    /// The functions that it calls directly or names in `ref.func`, sorted and without duplicates.
    callees: Vec<u32>,
    /// Its integer constants, any of which could be an address.
    constants: Vec<u32>,
    /// The functions in the vtables that `constants` point to. A body that creates a `dyn` value makes these
    /// functions reachable.
    vtable_functions: Vec<u32>,
}

impl<'a> Module<'a> {
    /// Parses a module. Fails if it is malformed or uses an unsupported feature.
    pub fn parse(bytes: &'a [u8]) -> Result<Self> {
        let mut module = Self::empty();
        let mut indexed_names = Vec::new();
        for payload in Parser::new(0).parse_all(bytes) {
            match payload.map_err(parse_error)? {
                Payload::CustomSection(section) => {
                    indexed_names.extend(read_function_names(&section).map_err(parse_error)?);
                }
                payload => module.add_payload(payload)?,
            }
        }
        module.names = vec![String::new(); module.function_types.len()];
        for (function, name) in indexed_names {
            if let Some(entry) = module.names.get_mut(function as usize) {
                *entry = name;
            }
        }
        module.resolve_function_pointers();
        Ok(module)
    }

    /// Returns the number of imported functions, which is also the index of the first defined function.
    pub fn import_count(&self) -> u32 {
        self.imports.len() as u32
    }

    /// Returns the indices of the functions that have a body.
    pub fn defined_functions(&self) -> Range<u32> {
        self.import_count()..self.function_types.len() as u32
    }

    /// Returns the body of a function, or `None` if it is imported.
    pub fn body(&self, function: u32) -> Option<&FunctionBody<'a>> {
        self.bodies.get(function.checked_sub(self.import_count())? as usize)
    }

    /// Returns the functions that `function` calls directly.
    pub fn callees(&self, function: u32) -> &[u32] {
        self.references(function).map_or(&[], |references| &references.callees)
    }

    /// Returns the functions that `function` calls directly or makes reachable through a vtable.
    pub fn dependencies(&self, function: u32) -> impl Iterator<Item = u32> {
        let references = self.references(function).into_iter();
        references
            .flat_map(|references| references.callees.iter().chain(&references.vtable_functions))
            .copied()
    }

    fn references(&self, function: u32) -> Option<&References> {
        self.references.get(function.checked_sub(self.import_count())? as usize)
    }

    fn empty() -> Self {
        Self {
            types: Vec::new(),
            imports: Vec::new(),
            function_types: Vec::new(),
            names: Vec::new(),
            tables: Vec::new(),
            function_table: FunctionTable::default(),
            memory: MemoryType {
                memory64: false,
                shared: false,
                initial: 0,
                maximum: None,
                page_size_log2: None,
            },
            data: Vec::new(),
            globals: Vec::new(),
            exports: Vec::new(),
            bodies: Vec::new(),
            references: Vec::new(),
            promise_functions: Vec::new(),
        }
    }

    /// Stores one section of the module, or one function body.
    fn add_payload(&mut self, payload: Payload<'a>) -> Result {
        match payload {
            Payload::TypeSection(section) => {
                for ty in section.into_iter_err_on_gc_types() {
                    self.types.push(ty.map_err(parse_error)?);
                }
            }
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    let import = import.map_err(parse_error)?;
                    let TypeRef::Func(type_index) = import.ty else {
                        return Err(format!("unsupported import `{}`: not a function", import.name));
                    };
                    self.function_types.push(type_index);
                    self.imports.push(import);
                }
            }
            Payload::FunctionSection(section) => {
                for type_index in section {
                    self.function_types.push(type_index.map_err(parse_error)?);
                }
            }
            Payload::TableSection(section) => {
                for table in section {
                    self.tables.push(table.map_err(parse_error)?.ty);
                }
            }
            Payload::MemorySection(section) => {
                for memory in section {
                    self.memory = memory.map_err(parse_error)?;
                }
            }
            Payload::GlobalSection(section) => {
                for global in section {
                    self.globals.push(global.map_err(parse_error)?);
                }
            }
            Payload::ExportSection(section) => {
                for export in section {
                    self.exports.push(export.map_err(parse_error)?);
                }
            }
            Payload::ElementSection(section) => {
                for segment in section {
                    self.add_element_segment(segment.map_err(parse_error)?)?;
                }
            }
            Payload::CodeSectionEntry(body) => {
                self.references.push(scan_body(&body).map_err(parse_error)?);
                self.bodies.push(body);
            }
            Payload::DataSection(section) => {
                for segment in section {
                    self.add_data_segment(segment.map_err(parse_error)?)?;
                }
            }
            Payload::StartSection { .. } => return Err("a start function is not supported".into()),
            _ => {}
        }
        Ok(())
    }

    /// Reads the initial content of the function table. An *active* segment is one that is applied when the
    /// module is instantiated.
    fn add_element_segment(&mut self, segment: Element<'a>) -> Result {
        let ElementKind::Active { table_index: None | Some(0), offset_expr } = segment.kind else {
            return Err("element segments must be active and initialize table 0".into());
        };
        let ElementItems::Functions(functions) = segment.items else {
            return Err("element segments must contain function indices".into());
        };
        if !self.function_table.functions.is_empty() {
            return Err("multiple element segments are not supported".into());
        }
        self.function_table.first_slot = constant_offset(&offset_expr)?;
        for function in functions {
            self.function_table.functions.push(function.map_err(parse_error)?);
        }
        Ok(())
    }

    fn add_data_segment(&mut self, segment: Data<'a>) -> Result {
        let DataKind::Active { memory_index: 0, offset_expr } = segment.kind else {
            return Err("data segments must be active and initialize memory 0".into());
        };
        self.data.push(DataSegment { address: constant_offset(&offset_expr)?, bytes: segment.data });
        Ok(())
    }

    /// Fills in `promise_functions` and each body's `vtable_functions`. This runs last, because the data
    /// section comes after the code section.
    fn resolve_function_pointers(&mut self) {
        let memory = InitialMemory::new(&self.data);

        // The exported function only returns the array's address, so that is one of the constants in its body.
        // Without inlining, the export is wasm-bindgen's wrapper, and the function keeps its own body.
        if let Some(export) = self.exports.iter().find(|export| export.name == PROMISE_ARRAY_EXPORT) {
            let path_end = format!("::{PROMISE_ARRAY_EXPORT}");
            let arrays = self
                .defined_functions()
                .filter(|function| {
                    *function == export.index || self.names[*function as usize].ends_with(&path_end)
                })
                .filter_map(|function| self.references(function))
                .flat_map(|references| &references.constants)
                .map(|address| memory.function_array(*address, &self.function_table));
            let listed = arrays.max_by_key(Vec::len).unwrap_or_default();
            // The compiler may emit a closure twice, for the array and for its algorithm's record. The page calls
            // the second copy, which has the same name.
            let name = |function: &u32| &self.names[*function as usize];
            let is_listed = |function: &u32| listed.iter().any(|other| name(other) == name(function));
            self.promise_functions =
                self.function_table.functions.iter().copied().filter(is_listed).collect();
        }

        for references in &mut self.references {
            for address in &references.constants {
                references.vtable_functions.extend(memory.vtable_functions(*address, &self.function_table));
            }
        }
    }
}

/// Collects the callees and the integer constants of a function body.
fn scan_body(body: &FunctionBody) -> wasmparser::Result<References> {
    let mut references = References::default();
    for operator in body.get_operators_reader()? {
        match operator? {
            Operator::Call { function_index }
            | Operator::ReturnCall { function_index }
            | Operator::RefFunc { function_index } => references.callees.push(function_index),
            Operator::I32Const { value } => references.constants.push(value as u32),
            // The compiler can merge two adjacent 32-bit stores into one, so either half could be an address.
            Operator::I64Const { value } => references.constants.extend([value as u32, (value >> 32) as u32]),
            _ => {}
        }
    }
    references.callees.sort_unstable();
    references.callees.dedup();
    Ok(references)
}

/// Returns the function indices and demangled names in a name section. Any other custom section has none.
pub fn read_function_names(section: &CustomSectionReader) -> wasmparser::Result<Vec<(u32, String)>> {
    let mut names = Vec::new();
    if let KnownCustom::Name(subsections) = section.as_known() {
        for subsection in subsections {
            if let Name::Function(name_map) = subsection? {
                for naming in name_map {
                    let naming = naming?;
                    // `{:#}` leaves out the hashes in a demangled name.
                    names.push((naming.index, format!("{:#}", demangle(naming.name))));
                }
            }
        }
    }
    Ok(names)
}

/// Evaluates the address or table slot at which a segment starts.
fn constant_offset(expression: &ConstExpr) -> Result<u32> {
    match expression.get_operators_reader().read() {
        Ok(Operator::I32Const { value }) => Ok(value as u32),
        _ => Err("segment offsets must be `i32.const` expressions".into()),
    }
}

fn parse_error(error: BinaryReaderError) -> String {
    error.to_string()
}
