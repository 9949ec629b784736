//! Parses a WebAssembly module.
//!
//! Only the kind of module that the linker, wasm-bindgen and wasm-opt produce is supported. It imports nothing but
//! functions, and has one memory, active data and element segments, and no start function.

use std::collections::BTreeMap;
use std::ops::Range;

use wasmparser::{
    BinaryReaderError, ConstExpr, CustomSectionReader, Data, DataKind, Element, ElementItems, ElementKind,
    Export, FuncType, FunctionBody, Global, Import, KnownCustom, MemoryType, Name, Operator, Parser, Payload,
    TableType, TypeRef,
};

use crate::Result;
use crate::page::content_hash;

/// A parsed module. A function is identified by its index, and imported functions come before defined ones.
pub struct Module<'a> {
    pub types: Vec<FuncType>,
    pub imports: Vec<Import<'a>>,
    /// The type index of each function, imported or defined.
    pub function_types: Vec<u32>,
    names: BTreeMap<u32, &'a str>,
    pub tables: Vec<TableType>,
    /// The function in each slot of table 0. A function pointer is the index of a slot.
    pub slots: BTreeMap<u32, u32>,
    pub memory: MemoryType,
    pub data: Vec<DataSegment<'a>>,
    pub globals: Vec<Global<'a>>,
    pub exports: Vec<Export<'a>>,
    /// The body of each defined function.
    pub bodies: Vec<FunctionBody<'a>>,
    /// The result of [`Self::callees`] for each body.
    callees: Vec<Vec<u32>>,
}

/// Bytes that are copied into memory at `address` when the module is instantiated.
pub struct DataSegment<'a> {
    pub address: u32,
    pub bytes: &'a [u8],
    /// The position of `bytes` in the module's file.
    pub file_offset: u64,
}

impl<'a> Module<'a> {
    /// Parses a module. Fails if it is malformed or uses an unsupported feature.
    pub fn parse(bytes: &'a [u8]) -> Result<Self> {
        let mut module = Self::empty();
        for payload in Parser::new(0).parse_all(bytes) {
            match payload.map_err(parse_error)? {
                Payload::CustomSection(section) => {
                    module.names.extend(read_function_names(&section).map_err(parse_error)?);
                }
                payload => module.add_payload(payload)?,
            }
        }
        Ok(module)
    }

    /// Returns a new name for each import. wasm-bindgen gives each name its own hash, which does not compress. These
    /// share one hash, so the bindings of a build with other imports still fail to link.
    pub fn short_import_names(&self) -> impl Iterator<Item = String> + use<> {
        let hash = content_hash(&Vec::from_iter(self.imports.iter().map(|import| import.name.as_bytes())));
        (0..self.import_count()).map(move |index| format!("_{hash}_{index}"))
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
        function.checked_sub(self.import_count()).map_or(&[], |body| &self.callees[body as usize])
    }

    /// Returns a function's mangled name, which is empty if it has none.
    pub fn name(&self, function: u32) -> &'a str {
        self.names.get(&function).copied().unwrap_or_default()
    }

    /// Returns the size of the function table.
    pub fn slot_count(&self) -> u32 {
        self.tables.first().map_or(0, |table| table.initial as u32)
    }

    fn empty() -> Self {
        Self {
            types: Vec::new(),
            imports: Vec::new(),
            function_types: Vec::new(),
            names: BTreeMap::new(),
            tables: Vec::new(),
            slots: BTreeMap::new(),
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
            callees: Vec::new(),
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
                self.callees.push(read_callees(&body).map_err(parse_error)?);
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
        for (slot, function) in (constant_offset(&offset_expr)?..).zip(functions) {
            self.slots.insert(slot, function.map_err(parse_error)?);
        }
        Ok(())
    }

    fn add_data_segment(&mut self, segment: Data<'a>) -> Result {
        let DataKind::Active { memory_index: 0, offset_expr } = segment.kind else {
            return Err("data segments must be active and initialize memory 0".into());
        };
        self.data.push(DataSegment {
            address: constant_offset(&offset_expr)?,
            bytes: segment.data,
            file_offset: segment.range.end - segment.data.len() as u64,
        });
        Ok(())
    }
}

fn read_callees(body: &FunctionBody) -> wasmparser::Result<Vec<u32>> {
    let mut callees = Vec::new();
    for operator in body.get_operators_reader()? {
        if let Operator::Call { function_index }
        | Operator::ReturnCall { function_index }
        | Operator::RefFunc { function_index } = operator?
        {
            callees.push(function_index);
        }
    }
    callees.sort_unstable();
    callees.dedup();
    Ok(callees)
}

/// Returns the function indices and mangled names in a name section. Any other custom section has none.
fn read_function_names<'a>(section: &CustomSectionReader<'a>) -> wasmparser::Result<Vec<(u32, &'a str)>> {
    let mut names = Vec::new();
    if let KnownCustom::Name(subsections) = section.as_known() {
        for subsection in subsections {
            if let Name::Function(name_map) = subsection? {
                for naming in name_map {
                    let naming = naming?;
                    names.push((naming.index, naming.name));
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

pub fn parse_error(error: BinaryReaderError) -> String {
    error.to_string()
}
