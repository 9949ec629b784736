//! The globals and the code that are added to QuickJS.
//!
//! Exceeding a limit executes `unreachable`, which JavaScript code cannot catch. The host then reads the
//! globals to find out which limit it was.

use wasm_encoder::ValType::{F32, F64, I32};
use wasm_encoder::{BlockType, Function, InstructionSink, MemArg, MemArgTarget, ValType};

/// The export names of the added globals, which follow the module's stack pointer. The host initializes them.
pub(crate) const GLOBALS: [&str; 5] = ["fuel", "depth", "pages", "max_pages", "rejections"];
/// The remaining fuel. Negative after running out.
const FUEL: u32 = 1;
/// The remaining call depth, in estimated bytes of the host's stack. Negative after a stack overflow.
const DEPTH: u32 = 2;
/// The memory size that QuickJS sees. The real memory of a reused instance can be larger.
pub(crate) const PAGES: u32 = 3;
/// The limit for [`PAGES`]. Negative after an attempt to exceed it.
const MAX_PAGES: u32 = 4;
/// The address of the newest record of [`record_rejection`], or 0.
const REJECTIONS: u32 = 5;

/// Copying or filling this many bytes costs one unit of fuel.
const BYTES_PER_FUEL: i32 = 32;
const PAGE_BYTES: i32 = 1 << 16;

/// Emits code that consumes fuel.
pub(crate) fn charge(code: &mut InstructionSink, fuel: i32) {
    code.global_get(FUEL).i32_const(fuel).i32_sub().global_set(FUEL);
    trap_if_negative(code, FUEL);
}

/// Emits the code before a call that counts toward the depth limit.
pub(crate) fn enter_call(code: &mut InstructionSink, stack_bytes: i32) {
    // Recursion can take exponential time without any loop.
    charge(code, 1);
    code.global_get(DEPTH).i32_const(stack_bytes).i32_sub().global_set(DEPTH);
    trap_if_negative(code, DEPTH);
}

/// Emits the code after a call that counts toward the depth limit.
pub(crate) fn leave_call(code: &mut InstructionSink, stack_bytes: i32) {
    code.global_get(DEPTH).i32_const(stack_bytes).i32_add().global_set(DEPTH);
}

fn trap_if_negative(code: &mut InstructionSink, global: u32) {
    code.global_get(global).i32_const(0).i32_lt_s().if_(BlockType::Empty).unreachable().end();
}

/// An added function. Each takes one value and returns one of the same type.
#[derive(Clone, Copy)]
pub(crate) enum Helper {
    /// Consumes the fuel for a number of bytes, and returns that number.
    ChargeBytes,
    /// Replaces `memory.grow`.
    Grow,
    /// Replaces any NaN with the canonical one, because processors produce different bits.
    CanonicalF32,
    CanonicalF64,
}

impl Helper {
    pub(crate) const ALL: [Self; 4] = [Self::ChargeBytes, Self::Grow, Self::CanonicalF32, Self::CanonicalF64];

    pub(crate) fn value_type(self) -> ValType {
        match self {
            Self::ChargeBytes | Self::Grow => I32,
            Self::CanonicalF32 => F32,
            Self::CanonicalF64 => F64,
        }
    }

    pub(crate) fn body(self) -> Function {
        let mut function = Function::new([]);
        let code = &mut function.instructions();
        match self {
            Self::ChargeBytes => {
                code.global_get(FUEL).local_get(0).i32_const(BYTES_PER_FUEL).i32_div_u().i32_sub();
                trap_if_negative(code.global_set(FUEL), FUEL);
                code.local_get(0);
            }
            Self::Grow => grow(code),
            Self::CanonicalF32 => {
                code.local_get(0).f32_const(f32::from_bits(0x7fc << 20).into());
                code.local_get(0).local_get(0).f32_eq().select();
            }
            Self::CanonicalF64 => {
                code.local_get(0).f64_const(f64::from_bits(0x7ff8 << 48).into());
                code.local_get(0).local_get(0).f64_eq().select();
            }
        }
        code.end();
        function
    }
}

fn grow(code: &mut InstructionSink) {
    code.global_get(PAGES).local_get(0).i32_add().global_get(MAX_PAGES).i32_gt_u().if_(BlockType::Empty);
    code.i32_const(-1).global_set(MAX_PAGES).unreachable().end();

    // The old size stays on the stack twice: as the result, and as the first page to clear.
    code.global_get(PAGES).global_get(PAGES);
    code.global_get(PAGES).local_get(0).i32_add().global_set(PAGES);

    code.global_get(PAGES).memory_size(0).i32_gt_u().if_(BlockType::Empty);
    code.global_get(PAGES).memory_size(0).i32_sub().memory_grow(0).drop().end();

    // The pages may still hold another node's data. This traps if the host could not grow the memory.
    code.i32_const(PAGE_BYTES).i32_mul().i32_const(0).local_get(0).i32_const(PAGE_BYTES).i32_mul();
    code.memory_fill(0);
}

/// Returns the function that replaces an import. `malloc` is the index of the module's allocator.
pub(crate) fn import_replacement(name: &str, malloc: u32) -> Function {
    let mut function = Function::new([(1, I32)]);
    let code = &mut function.instructions();
    match name {
        "host_promise_rejection" => record_rejection(code, malloc),
        // The clock stands still at 0, in UTC. The guest scripts provide the simulated time.
        "clock_time_get" => _ = code.local_get(2).i64_const(0).i64_store(at_offset(0)).i32_const(0),
        "host_get_timezone_offset" => _ = code.i32_const(0),
        "random_get" => _ = code.local_get(0).i32_const(0).local_get(1).memory_fill(0).i32_const(0),
        // The rest are hooks that are never enabled, and the file functions that report a failed assertion.
        _ => _ = code.unreachable(),
    }
    code.end();
    function
}

/// Prepends a record of four 32-bit fields to the list at [`REJECTIONS`]: the promise, the reason, whether a
/// handler has just been attached, and the next record.
fn record_rejection(code: &mut InstructionSink, malloc: u32) {
    let record = 3;
    code.i32_const(16).call(malloc).local_set(record);
    for parameter in 0..3 {
        code.local_get(record).local_get(parameter).i32_store(at_offset(4 * parameter));
    }
    code.local_get(record).global_get(REJECTIONS).i32_store(at_offset(12));
    code.local_get(record).global_set(REJECTIONS);
}

fn at_offset(offset: u32) -> MemArg {
    MemArg { offset: offset.into(), align: 0, target: MemArgTarget::Memory(0), ordering: None }
}
