//! Marks the code that the page downloads on demand. `xtask::split` reads the marks.

/// Evaluates an expression whose code and static data belong to a separately downloaded *part* of the page.
///
/// The first argument is the part's name, from `crates/xtask/src/split/parts.rs`, or the folder of a system. If it
/// has several names, separated by spaces, each of those parts gets a copy. The page must have loaded one of them, or
/// it stalls for a synchronous download. In native code, the macro has no effect.
///
/// The expression is the body of a closure, so `?` and `return` do not leave the enclosing function.
#[macro_export]
macro_rules! on_demand {
    ($parts:expr, $work:expr $(,)?) => {
        $crate::out_of_line(|| {
            $crate::opaque(concat!("netsplit-part:", $parts));
            // Otherwise the optimizer could move a constant result, such as a vtable, into the caller.
            $crate::opaque($work)
        })
    };
}

/// The start of the string constant that [`on_demand!`] leaves in a function. The names of the parts follow it.
pub const MARK_PREFIX: &str = "netsplit-part:";

/// Calls `work`, which stays a separate function in WebAssembly.
#[doc(hidden)]
#[cfg_attr(target_arch = "wasm32", inline(never))]
pub fn out_of_line<T>(work: impl FnOnce() -> T) -> T {
    work()
}

/// Hides a value from the optimizer in WebAssembly.
#[doc(hidden)]
#[inline(always)]
pub fn opaque<T>(value: T) -> T {
    if cfg!(target_arch = "wasm32") { std::hint::black_box(value) } else { value }
}
