//! The sandbox's limits and snapshots. `tests/browser/code-sandbox.test.mjs` also runs `hostile.json`.

use netsplit_interpreter::vm::{FUEL_PER_EVENT, Trap, Vm, VmError, memory_limit};
use serde_json::Value;

/// Less than an event's fuel, so that endless programs end quickly.
const TEST_FUEL: u32 = 4_000_000;

fn vm_with(source: &str) -> Vm {
    let mut vm = Vm::new().unwrap();
    vm.eval("setup.js", source).unwrap();
    vm
}

fn eval(vm: &mut Vm, expression: &str) -> String {
    vm.eval("test.js", &format!("String({expression})")).unwrap()
}

#[test]
fn hostile_programs_stop_at_the_expected_limit() {
    let programs: Value = serde_json::from_str(include_str!("hostile.json")).unwrap();
    let original = vm_with("");
    for trap in [Trap::Fuel, Trap::Stack, Trap::Memory] {
        for (name, source) in programs[format!("{trap:?}")].as_object().unwrap() {
            let mut vm = original.clone();
            vm.set_fuel(if trap == Trap::Fuel { TEST_FUEL } else { FUEL_PER_EVENT });
            let result = vm.eval("main.js", source.as_str().unwrap()).and_then(|_| vm.run_jobs());
            assert_eq!(result, Err(trap.into()), "{name}");
            assert_eq!(vm.clone().eval("main.js", "1"), Err(trap.into()), "{name}");
            drop(vm);
            assert_eq!(eval(&mut original.clone(), "[1, 2].map((n) => n * 2)"), "2,4", "after {name}");
        }
    }
}

#[test]
fn ordinary_programs_stay_within_the_limits() {
    let mut vm = vm_with("const depth = (n) => n && 1 + depth(n - 1);");
    assert_eq!(eval(&mut vm, "depth(240)"), "240");
    let (opening, closing) = ("p.then(function (x) { if (x) {".repeat(15), "} })".repeat(15));
    vm.eval("callbacks.js", &format!("() => {{ {opening} {closing} }}")).unwrap();
    assert_eq!(eval(&mut vm, "JSON.parse(JSON.stringify([...Array(10000).keys()])).length"), "10000");
    // Freeing a long list must not count as recursion.
    vm.eval("list.js", "let list; for (let i = 0; i < 5000; i++) list = { list }; list = null;").unwrap();
}

#[test]
fn small_integers_do_not_collide_in_a_set() {
    let mut vm = vm_with("");
    vm.set_fuel(2000 * 300);
    assert_eq!(eval(&mut vm, "new Set(Array(2000).keys()).size"), "2000");
}

#[test]
fn nodes_of_a_larger_cluster_get_less_memory() {
    for (node_count, expected) in [(1, Ok(String::new())), (25, Err(Trap::Memory.into()))] {
        let mut vm = vm_with("");
        vm.set_memory_limit(memory_limit(node_count));
        assert_eq!(vm.eval("main.js", "new ArrayBuffer(2e7)"), expected);
    }
}

#[test]
fn a_trapped_vm_can_report_where_it_stopped() {
    for body in ["for (;;) Math.abs(1);", "hostile();", "new ArrayBuffer(1e9);"] {
        let mut vm = vm_with(&format!("function hostile() {{\n{body}\n}}"));
        let stack_trace = vm.function("() => new Error().stack").unwrap();
        vm.set_fuel(100_000);
        assert!(matches!(vm.eval("main.js", "hostile()"), Err(VmError::Trap(_))));
        let stack = vm.post_mortem(stack_trace).unwrap();
        assert!(stack.contains("hostile (setup.js:2:"), "{stack}");
        assert_eq!(vm.post_mortem(stack_trace), None);
    }
}

#[test]
fn an_exception_has_its_location_and_leaves_the_vm_usable() {
    let mut vm = vm_with("");
    let Err(VmError::Exception { message, stack }) = vm.eval("main.js", "\nnull.a") else { panic!() };
    assert!(message.starts_with("TypeError") && stack.contains("main.js:2"), "{message} {stack}");
    for value in ["null", "Symbol()", "{ toString() { throw 1; }, get stack() { throw 2; } }"] {
        assert!(matches!(vm.eval("main.js", &format!("throw {value}")), Err(VmError::Exception { .. })));
    }
    let echo = vm.function("(text) => text + text.length").unwrap();
    assert_eq!(vm.call(echo, "ä\0🙂").unwrap(), "ä\0🙂4");
}

#[test]
fn only_the_first_rejection_without_a_handler_is_reported() {
    let mut vm = vm_with("Promise.reject('a').catch(() => {}); Promise.reject('b'); Promise.reject('c');");
    let describe = vm.function("String").unwrap();
    vm.run_jobs().unwrap();
    for mut vm in [vm.clone(), vm] {
        assert_eq!(vm.take_rejection(describe).unwrap().as_deref(), Some("b"));
        assert_eq!(vm.take_rejection(describe).unwrap(), None);
    }
}

#[test]
fn restored_vms_give_the_same_results_and_use_the_same_fuel() {
    let mut live = vm_with(
        "const seen = new Map(); let wake;
         (async () => { for (;;) seen.set({}, (await new Promise((resolve) => { wake = resolve; })).repeat(3000)); })();",
    );
    let step = live
        .function("(text) => { wake(text); return JSON.stringify([seen.size, Math.random()]); }")
        .unwrap();
    let mut restored = live.clone();
    for index in 0..60 {
        // Another program leaves a larger memory and its own data in the instance that is reused next.
        restored = restored.clone();
        eval(&mut restored.clone(), "new Uint8Array(2e6).fill(255).length + JSON.stringify([[[[1.5]]]])");
        let [expected, actual] = [&mut live, &mut restored]
            .map(|vm| (vm.call(step, &index.to_string()).unwrap(), vm.run_jobs(), vm.fuel()));
        assert_eq!(actual, expected);
    }
}

#[test]
fn more_vms_than_instances_keep_their_own_state() {
    let mut vms = vec![vm_with("let sum = 0;"); 140];
    for round in 1..=2 {
        for (index, vm) in vms.iter_mut().enumerate() {
            assert_eq!(eval(vm, &format!("sum += {index}")), (round * index).to_string());
        }
    }
}

#[test]
fn a_clone_costs_only_the_memory_that_changed() {
    let original = vm_with("const data = new Uint8Array(4e6).fill(1);");
    let mut vm = original.clone();
    eval(&mut vm, "data.fill(2, 0, 1e6).length");
    assert!((1_000_000..1_300_000).contains(&vm.heap_bytes()), "{}", vm.heap_bytes());
    assert_eq!(eval(&mut original.clone(), "data[0]"), "1");
}

#[test]
fn nothing_depends_on_the_clock_or_the_processor() {
    let mut vm =
        vm_with("const bits = (x) => new BigUint64Array(Float64Array.of(x).buffer)[0].toString(16);");
    assert_eq!(eval(&mut vm, "[Date.now(), new Date().getHours(), performance.now()]"), "0,0,0");
    for nan in ["0 / 0", "Infinity - Infinity", "Math.sqrt(-1)", "Math.fround(Math.log(-1))"] {
        assert_eq!(eval(&mut vm, &format!("bits({nan})")), "7ff8000000000000");
    }
}

/// With its default configuration, Wasmtime reserves more than this limit for a single VM.
#[cfg(target_os = "linux")]
#[test]
fn a_cluster_fits_into_a_limited_address_space() {
    if std::env::var_os("IS_LIMITED").is_some() {
        let mut cluster = vec![vm_with(""); 25];
        for vm in &mut cluster {
            assert_eq!(eval(vm, "new ArrayBuffer(4e6).byteLength"), "4000000");
        }
        return;
    }
    let script = r#"ulimit -v 4000000 && IS_LIMITED=1 RAYON_NUM_THREADS=2 exec "$0" limited_address_space"#;
    let program = std::env::current_exe().unwrap();
    let output = std::process::Command::new("sh").args(["-c", script]).arg(program).output().unwrap();
    assert!(String::from_utf8_lossy(&output.stdout).contains("1 passed"), "{output:?}");
}
