//! Reads the linker's record of every pointer in the program, which `--emit-relocs` keeps.
//!
//! The format is in `Linking.md` of the WebAssembly tool conventions.

use std::collections::BTreeMap;
use std::ops::Range;

use wasm_encoder::RawSection;
use wasmparser::{
    ExternalKind, KnownCustom, Linking, Parser, Payload, RelocationEntry, RelocationType, SymbolFlags,
    SymbolInfo,
};

use super::module::{DataSegment, Module, parse_error};
use crate::Result;

/// The target of a pointer.
#[derive(Clone, Copy)]
pub enum Pointer {
    /// Static data, by its index in [`Relocations::symbols`].
    Symbol(u32),
    /// A function, by its slot in the function table.
    Slot(u32),
}

/// One piece of static data, such as a string or a vtable.
#[derive(Default)]
pub struct Symbol {
    /// Its position in [`Relocations::constants`]. The range is empty for anything but a constant.
    pub range: Range<usize>,
    pub pointers: Vec<Pointer>,
}

/// The static data of a program, and the pointers in its code.
pub struct Relocations<'a> {
    pub constants: DataSegment<'a>,
    /// The data that can change. Only the main module may initialize it.
    pub variables: Vec<DataSegment<'a>>,
    pub symbols: Vec<Symbol>,
    /// The pointers in each function, by its mangled name.
    pub functions: BTreeMap<&'a str, Vec<Pointer>>,
    /// The pointers in exported functions, which wasm-bindgen renames.
    pub exported: Vec<Pointer>,
}

impl<'a> Relocations<'a> {
    pub fn parse(linked: &'a [u8]) -> Result<Self> {
        let mut module = Module::parse(linked)?;
        let tables = Tables::read(linked).map_err(parse_error)?;
        let constants = tables.constants_segment.ok_or("the module was linked without `--emit-relocs`")?;
        let pointers = tables.pointers_by_offset(&module);
        let pointers_in = |range: Range<u64>| pointers.range(range).map(|(_, pointer)| *pointer);

        let mut symbols = Vec::new();
        for info in &tables.symbols {
            let mut symbol = Symbol::default();
            // Zero-initialized data has no segment, and neither has a bare address such as `__heap_base`.
            if let SymbolInfo::Data { symbol: Some(place), flags, .. } = info
                && !flags.contains(SymbolFlags::ABSOLUTE)
                && let Some(segment) = module.data.get(place.index as usize)
            {
                let start = place.offset as usize;
                let end = (place.offset + place.size) as usize;
                let offset = segment.file_offset + u64::from(place.offset);
                symbol.pointers.extend(pointers_in(offset..offset + u64::from(place.size)));
                symbol.range = if place.index as usize == constants { start..end } else { 0..0 };
            }
            symbols.push(symbol);
        }
        // Without LTO, a function can have several copies with the same name.
        let mut functions: BTreeMap<&str, Vec<Pointer>> = BTreeMap::new();
        for (function, body) in module.defined_functions().zip(&module.bodies) {
            functions.entry(module.name(function)).or_default().extend(pointers_in(body.range()));
        }
        let exports = module.exports.iter().filter(|export| export.kind == ExternalKind::Func);
        let bodies = exports.filter_map(|export| module.body(export.index));
        let exported = bodies.flat_map(|body| pointers_in(body.range())).collect();
        Ok(Self {
            constants: module.data.remove(constants),
            variables: module.data,
            symbols,
            functions,
            exported,
        })
    }

    /// Returns the bytes of a symbol if it is a constant, and otherwise none.
    pub fn constant(&self, symbol: u32) -> &'a [u8] {
        self.constants.bytes.get(self.symbols[symbol as usize].range.clone()).unwrap_or_default()
    }
}

/// The contents of the linker's custom sections.
#[derive(Default)]
struct Tables<'a> {
    symbols: Vec<SymbolInfo<'a>>,
    constants_segment: Option<usize>,
    /// Each relocation, with the file offset of the bytes that it describes.
    relocations: Vec<(u64, RelocationEntry)>,
}

impl<'a> Tables<'a> {
    fn read(linked: &'a [u8]) -> wasmparser::Result<Self> {
        let mut tables = Self::default();
        let mut section_starts = Vec::new();
        for payload in Parser::new(0).parse_all(linked) {
            let payload = payload?;
            section_starts.extend(payload.as_section().map(|(_, range)| range.start));
            let Payload::CustomSection(section) = payload else { continue };
            match section.as_known() {
                KnownCustom::Linking(linking) => {
                    linking.into_iter().try_for_each(|subsection| tables.add(subsection?))?
                }
                KnownCustom::Reloc(relocations) => {
                    let start = section_starts[relocations.section_index() as usize];
                    for entry in relocations.entries() {
                        let entry = entry?;
                        tables.relocations.push((start + u64::from(entry.offset), entry));
                    }
                }
                _ => {}
            }
        }
        Ok(tables)
    }

    fn add(&mut self, subsection: Linking<'a>) -> wasmparser::Result<()> {
        match subsection {
            Linking::SymbolTable(symbols) => self.symbols = symbols.into_iter().collect::<Result<_, _>>()?,
            Linking::SegmentInfo(segments) => {
                self.constants_segment =
                    segments.into_iter().flatten().position(|segment| segment.name == ".rodata");
            }
            _ => {}
        }
        Ok(())
    }

    fn pointers_by_offset(&self, module: &Module) -> BTreeMap<u64, Pointer> {
        use RelocationType::{MemoryAddrI32, MemoryAddrLeb, MemoryAddrSleb, TableIndexI32, TableIndexSleb};
        let slots: BTreeMap<u32, u32> =
            module.slots.iter().map(|(slot, function)| (*function, *slot)).collect();
        let pointer = |entry: &RelocationEntry| match (entry.ty, self.symbols.get(entry.index as usize)?) {
            (MemoryAddrI32 | MemoryAddrLeb | MemoryAddrSleb, _) => Some(Pointer::Symbol(entry.index)),
            (TableIndexI32 | TableIndexSleb, SymbolInfo::Func { index, .. }) => {
                slots.get(index).copied().map(Pointer::Slot)
            }
            _ => None,
        };
        self.relocations.iter().filter_map(|(offset, entry)| Some((*offset, pointer(entry)?))).collect()
    }
}

/// Removes the linker's custom sections, which are large, and wrong once another tool has changed the module.
pub fn without_relocations(linked: &[u8]) -> Result<Vec<u8>> {
    let mut output = wasm_encoder::Module::new();
    for payload in Parser::new(0).parse_all(linked) {
        let payload = payload.map_err(parse_error)?;
        let name = if let Payload::CustomSection(section) = &payload { section.name() } else { "" };
        if let Some((id, range)) =
            payload.as_section().filter(|_| name != "linking" && !name.starts_with("reloc."))
        {
            output.section(&RawSection { id, data: &linked[range.start as usize..range.end as usize] });
        }
    }
    Ok(output.finish())
}
