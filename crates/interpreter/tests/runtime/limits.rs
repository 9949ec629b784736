//! Runaway programs stop for the right reason.

use netsplit_interpreter::CrashKind;

use super::*;

/// Starts a node of a large cluster, whose budgets are small and so run out quickly.
fn small_node(source: &str) -> TestNode {
    TestNode::start(&Program::single(source), cluster_of(100))
}

#[test]
fn floods_end_the_process() {
    for (source, kind) in [
        ("(function again() { setImmediate(again) })()", CrashKind::TimerFlood),
        ("process.stdout.write('{}\\n'.repeat(3000))", CrashKind::MessageFlood),
        ("setInterval(() => process.stdout.write('x'.repeat(1e5)), 10)", CrashKind::MessageFlood),
        ("setInterval(() => process.stdout.write('x'.repeat(1e5) + '\\n'), 1)", CrashKind::MessageFlood),
        ("setInterval(() => node.disk.set('x'.repeat(1e5), 1), 1)", CrashKind::DiskLimit),
        ("setInterval(() => { for (let i = 0; i < 1e5; i++); }, 1)", CrashKind::Overload),
    ] {
        assert_eq!(small_node(source).wait(1_000).crash().kind, kind, "{source}");
    }
}

#[test]
fn budgets_refill_only_while_time_passes() {
    let source = "node.on('ping', () => process.stdout.write('{}\\n'.repeat(100)))";
    for (pause, crashes) in [(0, true), (50, false)] {
        let mut node = small_node(source);
        for _ in 0..100 {
            node.receive(json!({ "type": "ping" })).wait(pause);
        }
        assert_eq!(node.has_crashed(), crashes);
    }
}

#[test]
fn a_trap_keeps_the_line_and_the_earlier_logs() {
    for (source, kind) in [
        ("node.onInit(() => {\n  while (true) {}\n})", CrashKind::EndlessLoop),
        ("\n(function again() { again() })()", CrashKind::Stack),
        ("\nfor (const all = []; ; ) all.push('x'.repeat(1e5))", CrashKind::Memory),
    ] {
        let node = small_node(&format!("console.log('before');\n{source}"));
        let crash = node.crash();
        assert_eq!((crash.kind, crash.location.map(|location| location.line)), (kind, Some(3)));
        assert_eq!(node.logs()[0], "before");
    }
}

#[test]
fn a_log_flood_mutes_the_console_for_a_second() {
    let mut node = small_node(
        "for (let i = 0; i < 1100; i++) console.log(i); setTimeout(console.log, 1000, 'é'.repeat(5000))",
    );
    let logs = node.wait(1_000).logs();
    assert!(logs[1_000].contains("muted"), "{}", logs[1_000]);
    assert_eq!(logs[1_001..], ["é".repeat(1_000) + "…"]);
}

#[test]
fn the_disk_limit_includes_earlier_incarnations() {
    let disk = vec![("old".into(), format!("\"{}\"", "x".repeat((4 << 20) - 100)))];
    let node = TestNode::start(
        &Program::single("node.disk.set('new', 'x'.repeat(100))"),
        Start { disk, ..cluster_of(2) },
    );
    assert_eq!(node.crash().kind, CrashKind::DiskLimit);
}

#[test]
fn shown_values_are_bounded() {
    let node = TestNode::new("for (let i = 0; i < 50; i++) node.show({ [i]: 'x'.repeat(999) })");
    assert!(
        matches!(&node.effects[0], Effect::Show(values) if values.len() == 16 && values[0].1.len() < 210)
    );
}

#[test]
fn an_invalid_record_ends_the_process() {
    let node = TestNode::new(r"console.log(['', '', 'timer', 1, -1, ''].join('\x1f\x1e\x1d'))");
    assert_eq!(node.crash().kind, CrashKind::Internal);
}
