//! Marks the code that the page downloads on demand. `xtask::split` reads the marks.

#[doc(hidden)]
pub mod part;

/// Evaluates an expression whose code and static data belong to a separately downloaded *part* of the page.
///
/// The first argument is the part's name, a constant from the `part` module, or the folder of a system. If it
/// has several names, separated by spaces, each of those parts gets a copy. The page must have loaded one of them, or
/// it stalls for a synchronous download. In native code, the macro has no effect.
///
/// The expression is the body of a closure, so `?` and `return` do not leave the enclosing function.
#[macro_export]
macro_rules! on_demand {
    ($parts:expr, $work:expr $(,)?) => {
        $crate::out_of_line(|| {
            $crate::opaque(const { &$crate::mark::<{ $crate::MARK_PREFIX.len() + $parts.len() }>($parts) });
            // Otherwise the optimizer could move a constant result, such as a vtable, into the caller.
            $crate::opaque($work)
        })
    };
}

/// The start of the string constant that [`on_demand!`] leaves in a function. The names of the parts follow it.
pub const MARK_PREFIX: &str = "netsplit-part:";

/// Joins [`MARK_PREFIX`] and `parts` at compile time. `concat!` cannot, because it takes only literals.
#[doc(hidden)]
pub const fn mark<const LEN: usize>(parts: &str) -> [u8; LEN] {
    let mut mark = [0; LEN];
    let (prefix, names) = mark.split_at_mut(MARK_PREFIX.len());
    prefix.copy_from_slice(MARK_PREFIX.as_bytes());
    names.copy_from_slice(parts.as_bytes());
    mark
}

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
