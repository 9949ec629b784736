//! Programs that run as real processes. These runs mostly wait, so each test starts its cases at the same time.

use std::process::{Child, Output, Stdio};

use crate::maelstrom::{WORKLOADS, assert_output, json_report, test_command};

const FAULTY: &str = "-w echo --bin python/faulty.py --node-count 1 --rate 20";

fn start(options: &str) -> Child {
    test_command(options).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the binary starts")
}

fn finish(child: Child) -> Output {
    child.wait_with_output().expect("the command ends")
}

#[test]
fn python_nodes_pass_every_workload() {
    let options = "--bin python/node.py --node-count 2 --time-limit 2 --rate 40 --recovery-time 1 --json";
    for child in WORKLOADS.map(|(workload, _)| start(&format!("-w {workload} {options} -- {workload}"))) {
        let report = json_report(&finish(child), 0);
        assert!(report["recorded"] == true && report["operations"]["ok"].as_u64() > Some(5), "{report}");
    }
}

#[test]
fn a_misbehaving_process_is_reported_with_its_node_and_line() {
    let cases: [(&str, i32, &[&str]); 9] = [
        ("-- text", 1, &["n0 failed", "Line 2 of stdout", "got a request", "standard error"]),
        ("-- bytes", 1, &["n0 failed", "Line 2 of stdout: caf", "UTF-8 at byte 4"]),
        ("-- exit", 1, &["n0 failed", "exit status: 1", "line 2 of stdin", "KeyError: 'oops'"]),
        (
            "--init-timeout 0.5 -- no-newline",
            1,
            &["n0 failed", "did not answer init", "flush", "line 1 of stdin"],
        ),
        ("-- flood", 1, &["n0 failed", "flooded stdout", "echo_ok"]),
        ("-- endless-line", 1, &["n0 failed", "without a newline", "Line 2 of stdout: xxx"]),
        ("-- full-pipe", 1, &["n0 failed", "has not read stdin", "\"big\""]),
        ("--time-limit 2 -- deaf", 1, &["n0: The process stopped responding", "line 2 of stdin"]),
        ("--time-limit 1 -- stderr-flood", 0, &["n0: The process flooded stderr", "Line 1 of stderr: eee"]),
    ];
    // A full pipe is only reported after 10 s.
    let is_soak = std::env::var_os("NETSPLIT_SOAK").is_some();
    let cases = cases.into_iter().filter(|(options, ..)| is_soak || !options.contains("full-pipe"));
    let children: Vec<Child> =
        cases.clone().map(|(options, ..)| start(&format!("{FAULTY} {options}"))).collect();
    let outputs: Vec<Output> = children.into_iter().map(finish).collect();
    for (output, (_, exit_code, expected)) in outputs.iter().zip(cases) {
        let text = assert_output(output, exit_code, expected);
        assert!(text.len() < 3000 && !text.contains('\x1b'), "{text}");
    }
}

/// Reads the command's log up to the first line with `word`, and returns the rest of that line.
fn await_log(child: &mut Child, word: &str) -> String {
    let log = std::io::BufReader::new(child.stderr.as_mut().expect("stderr is piped"));
    let mut lines = std::io::BufRead::lines(log).map_while(Result::ok);
    lines
        .find_map(|line| Some(line.split_once(word)?.1.to_owned()))
        .unwrap_or_else(|| panic!("no line has {word:?}"))
}

#[test]
fn nemeses_restart_and_continue_the_processes() {
    for (nemesis, word) in [("crash --bin restarts.sh", "n0 restarted"), ("pause", "n0 continued")] {
        let mut child =
            start(&format!("{FAULTY} --nemesis {nemesis} --nemesis-interval 1 --log-stderr -- lifecycle"));
        await_log(&mut child, word);
        child.kill().expect("the command is still running");
        finish(child);
    }
}

#[cfg(target_os = "linux")]
#[test]
fn no_descendant_outlives_the_command() {
    use rustix::process::{Pid, Signal, kill_process};
    use std::os::unix::process::ExitStatusExt as _;

    let state = |pid: &str| {
        std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?.rsplit(") ").next()?.chars().next()
    };
    let wait_until = |condition: &dyn Fn() -> bool| {
        for _ in (0..3000).take_while(|_| !condition()) {
            std::thread::sleep(std::time::Duration::from_millis(10));
        }
        assert!(condition());
    };
    for (options, signal) in [
        ("--time-limit 0.2 -- daemon", None),
        ("-- daemon", Some(Signal::INT)),
        ("-- daemon", Some(Signal::TERM)),
        ("--nemesis pause --nemesis-interval 1 -- children", Some(Signal::KILL)),
    ] {
        let mut child = start(&format!("{FAULTY} --log-stderr {options}"));
        let pids = await_log(&mut child, "pids ");
        let are_gone = || pids.split(' ').all(|pid| state(pid).is_none_or(|state| state == 'Z'));
        if signal == Some(Signal::KILL) {
            wait_until(&|| pids.split(' ').all(|pid| state(pid) == Some('T')));
        }
        if let Some(signal) = signal {
            kill_process(Pid::from_raw(child.id().cast_signed()).expect("a process id"), signal)
                .expect("it is running");
        }
        assert_eq!(finish(child).status.signal(), signal.map(Signal::as_raw));
        if signal == Some(Signal::KILL) {
            wait_until(&are_gone);
        }
        assert!(are_gone(), "{options}, {signal:?}");
    }
}
