//! Compiles the guest scripts and a program once, into a sandbox that every process starts as a copy of.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use crate::program::{MODULE_HEADER, module_body, quote};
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
const DEFINITION_PREFIX: &str = "guest.latest = ";
/// The number of characters that precede a file's first line when it is compiled.
pub(crate) const FIRST_LINE_OFFSET: u32 = (DEFINITION_PREFIX.len() + MODULE_HEADER.len()) as u32;

thread_local! {
    static GUEST: RefCell<Option<(Vm, EntryPoints)>> = const { RefCell::new(None) };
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
    /// The crash that requiring each invalid file causes.
    pub syntax_errors: BTreeMap<Arc<str>, Crash>,
}

impl Image {
    /// Compiles the program, unless it is the one that this thread compiled last.
    pub(crate) fn of(program: &Program) -> Result<Rc<Self>, Crash> {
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
                *latest = Some((program.clone(), image.clone()));
                image
            }
        })
    }

    fn compile(mut vm: Vm, entry_points: EntryPoints, program: &Program) -> Result<Self, VmError> {
        let mut syntax_errors = BTreeMap::new();
        vm.set_fuel(vm::FUEL_PER_EVENT);
        for (path, source) in &program.files {
            let body = module_body(path, source);
            let registration = match define(&mut vm, path, &body) {
                Ok(()) => format!("guest.files[{}] = guest.latest", quote(path)),
                Err(VmError::Exception { message, stack }) => {
                    // An unbalanced bracket pairs up with the wrapper's, so the bare file gives a better error.
                    let bare = format!("{:1$}{body}", "throw 0;", FIRST_LINE_OFFSET as usize);
                    let (message, stack) = match vm.eval(path, &bare) {
                        Err(VmError::Exception { message, stack })
                            if message.starts_with("SyntaxError") && !message.contains("return") =>
                        {
                            (message, stack)
                        }
                        _ => (message, stack),
                    };
                    syntax_errors.insert(path.clone(), diagnose::syntax_error(program, &message, &stack));
                    format!("guest.addInvalidFile({})", quote(path))
                }
                Err(error) => return Err(error),
            };
            vm.eval("netsplit:", &registration)?;
        }
        vm.eval("netsplit:", "delete globalThis.guest")?;
        Ok(Self {
            vm,
            entry_points,
            program: program.clone(),
            reads_stdin: program.reads_stdin(),
            syntax_errors,
        })
    }
}

/// Compiles a CommonJS file into `guest.latest`.
fn define(vm: &mut Vm, path: &str, body: &str) -> Result<(), VmError> {
    vm.eval(path, &format!("{DEFINITION_PREFIX}{MODULE_HEADER}{body}\n}}")).map(drop)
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
        define(&mut vm, &format!("netsplit:{name}"), &code.join("\n"))?;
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
