//! The exports and the memory layout of the interpreter's WebAssembly module.

/// The size of a WebAssembly page.
pub(crate) const PAGE_BYTES: usize = 1 << 16;
/// The size of the C stack, which starts the memory and grows down. It is empty between calls.
pub(crate) const STACK_BYTES: usize = 1 << 20;

macro_rules! exports {
    ($(#[$doc:meta])* $kind:ident { $($variant:ident = $name:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy)]
        pub enum $kind { $($variant,)* }

        impl $kind {
            /// The export names, in the order of the variants.
            pub(crate) const NAMES: &[&str] = &[$($name,)*];
        }
    };
}

exports! {
    /// A function of `c/interface.c` in quickjs-wasi. Each takes up to four 32-bit integers, and returns at
    /// most one. A JavaScript value is passed as a *handle*: a pointer that `FreeValue` releases.
    Function {
        InitializeLibc = "_initialize",
        Init = "qjs_init",
        SetMaxStackSize = "qjs_set_max_stack_size",
        TrackRejections = "qjs_set_promise_rejection_handler",
        Malloc = "wasm_malloc",
        Free = "wasm_free",
        Eval = "qjs_eval",
        Call = "qjs_call",
        RunJob = "qjs_execute_pending_job",
        NewString = "qjs_new_string",
        GetString = "qjs_get_string_len",
        FreeString = "qjs_free_cstring",
        FreeValue = "qjs_free_value",
        IsString = "qjs_is_string",
        IsException = "qjs_is_exception",
        GetException = "qjs_get_exception",
        GetProperty = "qjs_get_prop_string",
        ObjectAddress = "qjs_get_value_ptr",
    }
}

exports! {
    /// A 32-bit global. `crates/quickjs/src/limits.rs` adds all but the first, and describes them.
    Global {
        StackPointer = "__stack_pointer",
        Fuel = "fuel",
        Depth = "depth",
        Pages = "pages",
        MaxPages = "max_pages",
        Rejections = "rejections",
    }
}
