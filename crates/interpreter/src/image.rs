//! Compiles the guest scripts and a program once, into a sandbox that every process starts as a copy of.
//!
//! The *guest scripts* are the files in `guest/`, which provide the `node` API inside the sandbox.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use crate::module::{self, Format};
use crate::program::quote;
use crate::vm::{self, GuestFunction, Vm, VmError};
use crate::{Crash, CrashKind, Program, diagnose};

const GUEST_SCRIPTS: [&str; 12] = [
    "api.js",
    "assert.js",
    "builtins.js",
    "console.js",
    "events.js",
    "globals.js",
    "host.js",
    "inspect.js",
    "main.js",
    "modules.js",
    "stdio.js",
    "timers.js",
];
/// Starts the loader, which then runs `main.js`. `guest` holds the compiled scripts before, and the exports
/// of `main.js` after.
const BOOTSTRAP: &str =
    "{ const loader = {}; guest['modules.js'](loader); guest = loader.runMain(guest, 'main.js'); }";
/// An ES module may be parsed twice as CommonJS, then checked, and then compiled.
const MAX_PASSES: u32 = 4;
const DEFINITION_PREFIX: &str = "guest.latest = ";
/// The length of the longer header, to which the other is padded.
const HEADER_WIDTH: usize = Format::EsModule.header().len();
/// The number of characters that precede a file's first line when it is compiled.
pub(crate) const FIRST_LINE_OFFSET: u32 = (DEFINITION_PREFIX.len() + HEADER_WIDTH) as u32;

thread_local! {
    /// A VM that has loaded the guest scripts, and no program yet.
static GUEST: RefCell<Option<(Vm, EntryPoints)>> = const { RefCell::new(None) };
    /// The program that was compiled last, with the result.
static LATEST: RefCell<Option<(Program, Result<Rc<Image>, Crash>)>> = const { RefCell::new(None) };
}

/// The functions that `guest/main.js` exports.
#[derive(Clone, Copy)]
pub(crate) struct EntryPoints {
    pub start: GuestFunction,
    pub message: GuestFunction,
    pub timer: GuestFunction,
    pub synced: GuestFunction,
    pub rejection: GuestFunction,
    pub flush: GuestFunction,
    pub post_mortem: GuestFunction,
}

/// A compiled program that has not started.
pub(crate) struct Image {
    pub vm: Vm,
    pub entry_points: EntryPoints,
    pub program: Program,
    pub reads_stdin: bool,
    pub formats: BTreeMap<Arc<str>, Format>,
    /// The crash that loading each invalid file causes.
    pub syntax_errors: BTreeMap<Arc<str>, Crash>,
}

impl Image {
    /// Compiles the program, unless it is the one that this thread compiled last.
    pub(crate) fn compile_cached(program: &Program) -> Result<Rc<Self>, Crash> {
        let to_crash = |error| diagnose::vm_error(program, error, "");
        LATEST.with_borrow_mut(|latest| match latest {
            Some((compiled, image)) if compiled == program => image.clone(),
            _ if !program.files.contains_key(&program.main) => Err(Crash::new(
                CrashKind::Exception,
                format!("The program has no file named {}.", program.main),
            )),
            _ => {
                let (vm, entry_points) = cached_guest().map_err(to_crash)?;
                let image = Self::compile(vm, entry_points, program).map(Rc::new).map_err(to_crash);
                // The host may have enough memory next time.
                if !image.as_ref().is_err_and(|crash| crash.kind == CrashKind::Host) {
                    *latest = Some((program.clone(), image.clone()));
                }
                image
            }
        })
    }

    fn compile(mut vm: Vm, entry_points: EntryPoints, program: &Program) -> Result<Self, VmError> {
        let (mut formats, mut syntax_errors) = (BTreeMap::new(), BTreeMap::new());
        vm.set_fuel(MAX_PASSES * vm::FUEL_PER_EVENT);
        for (path, source) in &program.files {
            let (format, syntax_error) = compile_file(&mut vm, program, path, source)?;
            formats.insert(path.clone(), format);
            let registration = if let Some(crash) = syntax_error {
                syntax_errors.insert(path.clone(), crash);
                format!("guest.addInvalidFile({})", quote(path))
            } else {
                format!("guest.files[{}] = guest.latest", quote(path))
            };
            vm.eval("netsplit:", &registration)?;
        }
        vm.eval("netsplit:", "delete globalThis.guest")?;
        Ok(Self {
            vm,
            entry_points,
            program: program.clone(),
            reads_stdin: program.reads_stdin(),
            formats,
            syntax_errors,
        })
    }
}

/// Compiles a file into `guest.latest`, and returns its format. If it is invalid in every format, returns the one
/// in which it gets furthest, with that error.
fn compile_file(
    vm: &mut Vm,
    program: &Program,
    path: &str,
    source: &str,
) -> Result<(Format, Option<Crash>), VmError> {
    let position = |crash: &Crash| crash.location.as_ref().map(|location| (location.line, location.column));
    let mut best: (Format, Option<Crash>) = (Format::CommonJs, None);
    for &format in Format::candidates(path) {
        match compile_as(vm, format, path, source) {
            Ok(()) => return Ok((format, None)),
            Err(VmError::Exception { message, stack }) => {
                let crash = diagnose::syntax_error(program, &message, &stack);
                if best.1.as_ref().is_none_or(|other| position(other) < position(&crash)) {
                    best = (format, Some(crash));
                }
            }
            Err(error) => return Err(error),
        }
    }
    Ok(best)
}

fn compile_as(vm: &mut Vm, format: Format, path: &str, source: &str) -> Result<(), VmError> {
    // The file without its wrapper, padded to the same columns. It throws at once, so only its syntax is checked.
    let unwrapped =
        || format!("{:1$}{2}", "throw 0;", FIRST_LINE_OFFSET as usize, module::code(path, source));
    if format == Format::EsModule {
        // Any other error is about the imports, which QuickJS cannot load.
        match vm.check_module(path, &unwrapped()) {
            Err(VmError::Exception { message, .. }) if !message.starts_with("SyntaxError") => {}
            result => result?,
        }
    }
    match define(vm, path, format, &format.body(path, source)) {
        // An unbalanced bracket pairs up with the wrapper's, so the unwrapped file gives a better error.
        Err(error @ VmError::Exception { .. }) if format == Format::CommonJs => {
            match vm.eval(path, &unwrapped()) {
                Err(VmError::Exception { message, stack })
                    if message.starts_with("SyntaxError") && !message.contains("return") =>
                {
                    Err(VmError::Exception { message, stack })
                }
                _ => Err(error),
            }
        }
        result => result,
    }
}

/// Compiles the [body](Format::body) of a file into `guest.latest`.
fn define(vm: &mut Vm, path: &str, format: Format, body: &str) -> Result<(), VmError> {
    vm.eval(path, &format!("{DEFINITION_PREFIX}{:HEADER_WIDTH$}{body}", format.header())).map(drop)
}

fn cached_guest() -> Result<(Vm, EntryPoints), VmError> {
    GUEST.with_borrow_mut(|cached| match cached {
        Some(guest) => Ok(guest.clone()),
        None => Ok(cached.insert(load_guest()?).clone()),
    })
}

fn load_guest() -> Result<(Vm, EntryPoints), VmError> {
    let mut vm = Vm::new()?;
    vm.set_fuel(vm::FUEL_PER_EVENT);
    vm.eval("netsplit:", "globalThis.guest = {}")?;
    for name in GUEST_SCRIPTS {
        // QuickJS keeps each function's source in memory, where comments would only take up space.
        let lines = vm::guest_script(name).map_err(VmError::Unavailable)?.lines().map(str::trim);
        let code: Vec<_> = lines.filter(|line| !line.starts_with(['/', '*'])).collect();
        define(&mut vm, &format!("netsplit:{name}"), Format::CommonJs, &(code.join("\n") + "\n}"))?;
        vm.eval("netsplit:", &format!("guest['{name}'] = guest.latest"))?;
    }
    vm.eval("netsplit:", BOOTSTRAP)?;
    let entry_points = EntryPoints {
        start: vm.function("guest.start")?,
        message: vm.function("guest.message")?,
        timer: vm.function("guest.timer")?,
        synced: vm.function("guest.synced")?,
        rejection: vm.function("guest.rejection")?,
        flush: vm.function("guest.flush")?,
        post_mortem: vm.function("guest.postMortem")?,
    };
    Ok((vm, entry_points))
}
