//! Rewrites QuickJS so that it stops at the same instruction on every host.
//!
//! QuickJS's own limits are not enough: its interrupt hook does not count time in built-in functions, and its
//! stack and memory limits throw errors that a program can catch.
//!
//! The input is pinned by checksum, so this handles only what that module contains: function imports, one
//! global, one memory, and no SIMD or tail calls. All existing indices stay the same.

use std::collections::BTreeSet;

use std::ops::Range;

use wasm_encoder::{
    CodeSection, ConstExpr, Encode, ExportKind, ExportSection, FunctionSection, GlobalType, InstructionSink,
    Module, RawSection, ValType,
};
use wasmparser::{ExternalKind, FunctionBody, Operator, Parser, Payload, Result, SectionLimited, TypeRef};

use crate::call_graph::back_edges;
use crate::limits::{self, GLOBALS, Helper, PAGES};

/// Entering a function costs one unit of fuel for this many bytes of its code, so small functions are free.
const CODE_BYTES_PER_FUEL: usize = 128;
/// The highest cost of entering a function. Most of a large function's code is in branches that are not taken.
const MAX_ENTRY_FUEL: usize = 8;
/// A function with this many locals takes so much of the host's stack that every call of it is counted.
const LARGE_FRAME_LOCALS: u32 = 20;
/// The cost of a loop iteration in such a function, which includes the loops that execute bytecode and regular
/// expressions. Other loops cost one unit.
const LARGE_LOOP_FUEL: i32 = 3;
/// The estimated host stack for a counted call and the uncounted calls below it. The estimates fit
/// JavaScriptCore's interpreter, whose frames are twice as large as those of V8 and SpiderMonkey.
const CALL_BYTES: u32 = 1250;
/// The estimated host stack for a single frame, and for each of its locals.
const FRAME_BYTES: u32 = 400;
const LOCAL_BYTES: u32 = 16;
/// The exports to keep. The others are QuickJS's C API, and only slow down instantiation.
const EXPORT_PREFIXES: [&str; 4] = ["qjs_", "wasm_", "_", "memory"];
/// The factor by which QuickJS multiplies a number or an address to hash it. It occurs nowhere else.
const HASH_FACTOR: i32 = 3163;
/// The first byte of a function type.
const FUNCTION_TYPE: u8 = 0x60;

/// Returns the instrumented module.
pub(crate) fn instrument(engine: &[u8]) -> Result<Module> {
    let payloads = Parser::new(0).parse_all(engine).collect::<Result<Vec<_>>>()?;
    let functions = Functions::read(&payloads)?;
    let mut module = Module::new();
    let mut first_helper_type = 0;
    for payload in payloads {
        let Some((id, range)) = payload.as_section() else { continue };
        match payload {
            Payload::ImportSection(_) | Payload::CustomSection(_) => {}
            Payload::TypeSection(types) => {
                first_helper_type = types.count();
                let data = &extend_section(engine, &types, &Helper::ALL.map(encode_helper_type));
                module.section(&RawSection { id, data });
            }
            Payload::FunctionSection(types) => {
                let imported = functions.imports.iter().map(|&(_, type_index)| Ok(type_index));
                let added = Helper::ALL.map(|helper| Ok(first_helper_type + helper as u32));
                let mut section = FunctionSection::new();
                for type_index in imported.chain(types).chain(added) {
                    section.function(type_index?);
                }
                module.section(&section);
            }
            Payload::GlobalSection(globals) => {
                assert_eq!(globals.count(), 1, "the stack pointer must be the only global");
                let data = &extend_section(engine, &globals, &GLOBALS.map(|_| encode_global()));
                module.section(&RawSection { id, data });
            }
            Payload::ExportSection(exports) => _ = module.section(&export_section(exports)?),
            Payload::CodeSectionStart { .. } => _ = module.section(&functions.code_section(engine)?),
            _ => _ = module.section(&RawSection { id, data: &engine[span(range)] }),
        }
    }
    Ok(module)
}

/// Returns the contents of a section with more encoded items at its end.
fn extend_section<T>(engine: &[u8], section: &SectionLimited<T>, items: &[Vec<u8>]) -> Vec<u8> {
    let mut data = Vec::new();
    (section.count() + items.len() as u32).encode(&mut data);
    data.extend(&engine[span(section.original_position()..section.range().end)]);
    data.extend(items.concat());
    data
}

fn encode_helper_type(helper: Helper) -> Vec<u8> {
    let mut data = vec![FUNCTION_TYPE];
    let (parameters, results) = ([helper.value_type()], [helper.value_type()]);
    parameters.encode(&mut data);
    results.encode(&mut data);
    data
}

fn encode_global() -> Vec<u8> {
    let mut data = Vec::new();
    GlobalType { val_type: ValType::I32, mutable: true, shared: false }.encode(&mut data);
    ConstExpr::i32_const(0).encode(&mut data);
    data
}

fn export_section(exports: wasmparser::ExportSectionReader) -> Result<ExportSection> {
    let mut section = ExportSection::new();
    for export in exports {
        let export = export?;
        let kind = match export.kind {
            ExternalKind::Func => ExportKind::Func,
            ExternalKind::Memory => ExportKind::Memory,
            ExternalKind::Global => ExportKind::Global,
            _ => continue,
        };
        if EXPORT_PREFIXES.iter().any(|prefix| export.name.starts_with(prefix)) {
            section.export(export.name, kind, export.index);
        }
    }
    for (index, name) in (1..).zip(GLOBALS) {
        section.export(name, ExportKind::Global, index);
    }
    Ok(section)
}

/// The functions of the input.
#[derive(Default)]
struct Functions<'a> {
    /// The name and the type index of each import.
    imports: Vec<(&'a str, u32)>,
    bodies: Vec<FunctionBody<'a>>,
    malloc: u32,
    local_counts: Vec<u32>,
    /// The `(caller, callee)` pairs that close a cycle in the call graph.
    back_edges: BTreeSet<(u32, u32)>,
}

impl<'a> Functions<'a> {
    fn read(payloads: &[Payload<'a>]) -> Result<Self> {
        let mut functions = Self::default();
        let mut callees = Vec::new();
        for payload in payloads {
            match payload {
                Payload::ImportSection(imports) => {
                    for import in imports.clone().into_imports() {
                        let import = import?;
                        let TypeRef::Func(type_index) = import.ty else {
                            panic!("the import {} must be a function", import.name);
                        };
                        functions.imports.push((import.name, type_index));
                        functions.local_counts.push(0);
                        callees.push(BTreeSet::new());
                    }
                }
                Payload::ExportSection(exports) => {
                    let malloc = exports.clone().into_iter().flatten().find(|export| export.name == "malloc");
                    functions.malloc = malloc.expect("QuickJS exports malloc").index;
                }
                Payload::CodeSectionEntry(body) => {
                    functions.local_counts.push(local_count(body)?);
                    callees.push(direct_callees(body)?);
                    functions.bodies.push(body.clone());
                }
                _ => {}
            }
        }
        // Calls of large functions count anyway, so cycles through them need no other check.
        for called in &mut callees {
            called.retain(|callee| !functions.is_large(*callee));
        }
        functions.back_edges = back_edges(&callees);
        Ok(functions)
    }

    fn code_section(&self, engine: &[u8]) -> Result<CodeSection> {
        let mut section = CodeSection::new();
        for (name, _) in &self.imports {
            section.function(&limits::import_replacement(name, self.malloc));
        }
        for body in &self.bodies {
            section.raw(&self.rewrite_body(engine, section.len(), body)?);
        }
        for helper in Helper::ALL {
            section.function(&helper.body());
        }
        Ok(section)
    }

    fn rewrite_body(&self, engine: &[u8], function: u32, body: &FunctionBody) -> Result<Vec<u8>> {
        use Operator::*;
        let index_of = |helper: Helper| (self.imports.len() + self.bodies.len()) as u32 + helper as u32;
        let mut operators = body.get_operators_reader()?;
        let mut output = engine[span(body.range().start..operators.original_position())].to_vec();
        let entry_fuel = (span(body.range()).len() / CODE_BYTES_PER_FUEL).min(MAX_ENTRY_FUEL);
        if entry_fuel > 0 {
            limits::charge(&mut InstructionSink::new(&mut output), entry_fuel as i32);
        }
        let mut previous = Nop;
        while !operators.eof() {
            let (operator, start) = operators.read_with_offset()?;
            let stack_bytes = self.stack_bytes(function, &operator) as i32;

            let before = &mut InstructionSink::new(&mut output);
            match operator {
                MemoryCopy { .. } | MemoryFill { .. } => _ = before.call(index_of(Helper::ChargeBytes)),
                _ if stack_bytes > 0 => limits::enter_call(before, stack_bytes),
                _ => {}
            }
            match operator {
                MemorySize { .. } => _ = before.global_get(PAGES),
                MemoryGrow { .. } => _ = before.call(index_of(Helper::Grow)),
                _ => output.extend(&engine[span(start..operators.original_position())]),
            }
            let after = &mut InstructionSink::new(&mut output);
            match operator {
                Loop { .. } if self.is_large(function) => limits::charge(after, LARGE_LOOP_FUEL),
                Loop { .. } => limits::charge(after, 1),
                F32Add | F32Sub | F32Mul | F32Div | F32Sqrt | F32Min | F32Max | F32Ceil | F32Floor
                | F32Trunc | F32Nearest | F32DemoteF64 => _ = after.call(index_of(Helper::CanonicalF32)),
                F64Add | F64Sub | F64Mul | F64Div | F64Sqrt | F64Min | F64Max | F64Ceil | F64Floor
                | F64Trunc | F64Nearest | F64PromoteF32 => _ = after.call(index_of(Helper::CanonicalF64)),
                I32Mul if previous == (I32Const { value: HASH_FACTOR }) => mix_hash(after),
                _ if stack_bytes > 0 => limits::leave_call(after, stack_bytes),
                _ => {}
            }
            previous = operator;
        }
        Ok(output)
    }

    /// Returns the host stack to count for an instruction. Counting every call would be slow, and it is enough
    /// that every possible cycle has a call that counts.
    fn stack_bytes(&self, caller: u32, operator: &Operator) -> u32 {
        let callee = match *operator {
            Operator::Call { function_index } => function_index,
            Operator::CallIndirect { .. } => return CALL_BYTES,
            _ => return 0,
        };
        let local_bytes = LOCAL_BYTES * self.local_counts[callee as usize];
        if callee == caller {
            FRAME_BYTES + local_bytes
        } else if self.is_large(callee) {
            CALL_BYTES + local_bytes
        } else if self.back_edges.contains(&(caller, callee)) {
            CALL_BYTES
        } else {
            0
        }
    }

    fn is_large(&self, function: u32) -> bool {
        self.local_counts[function as usize] >= LARGE_FRAME_LOCALS
    }
}

/// Moves a hash's high bits into the low ones, which select the bucket. Without this, small integers collide in
/// a `Map` or a `Set`, and filling one takes quadratic time.
fn mix_hash(code: &mut InstructionSink) {
    code.i32_const(0x9e37_79b1_u32.cast_signed()).i32_mul().i32_const(16).i32_rotl();
}

fn local_count(body: &FunctionBody) -> Result<u32> {
    body.get_locals_reader()?.into_iter().map(|group| Ok(group?.0)).sum()
}

fn direct_callees(body: &FunctionBody) -> Result<BTreeSet<u32>> {
    let mut callees = BTreeSet::new();
    for operator in body.get_operators_reader()? {
        if let Operator::Call { function_index } = operator? {
            callees.insert(function_index);
        }
    }
    Ok(callees)
}

/// Converts a range of file offsets to one that indexes the file's bytes.
fn span(offsets: Range<u64>) -> Range<usize> {
    offsets.start as usize..offsets.end as usize
}
