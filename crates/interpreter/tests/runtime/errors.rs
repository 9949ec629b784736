//! A crash names its cause and its line.

use super::*;

#[test]
fn mistakes_are_explained_at_their_line() {
    for (mistake, explanation) in [
        (
            "setTimeout(() => new Map().get(1).timer, 5)",
            "TypeError: cannot read property 'timer' of undefined",
        ),
        ("node.onInit(async () => { await node.sleep(1); missing(); })", "missing is not defined"),
        ("queueMicrotask(() => missing())", "missing is not defined"),
        ("JSON.parse('{')", "SyntaxError"),
        ("node.rpc('n1', { type: 'vote' })", "n1 did not answer \"vote\" within 1000 ms"),
        ("node.rpc('n1', { type: 'vote' }, 5)", "{ timeout: 500 }"),
        ("node.send('n7', { type: 'x' })", "but it is \"n7\""),
        ("node.send('n1', {})", "a string \"type\""),
        ("node.send('n1', { type: 'x', seen: new Set() })", "body.seen is a Set"),
        ("node.reply({ type: 'x' })", "the whole message"),
        ("node.on('read')", "handler must be a function"),
        ("node.disk.set('x')", "a JSON value"),
        ("setTimeout(undefined, 5)", "must be a function"),
        ("let x = ;", "SyntaxError"),
        ("if (true) {", "Is a closing bracket missing?"),
        ("});\nlet x;", "SyntaxError"),
        ("node.onInit(() => { await node.sleep(1) })", "async function"),
        ("require('./missing')", "Cannot find module './missing'"),
        ("try { process.exit(3) } catch { console.log('survived') }", "process.exit(3)"),
    ] {
        let crash = TestNode::new(&format!("// Line 1\n{mistake}\n")).wait(2_000).crash();
        assert!(crash.message.contains(explanation), "{mistake}: {crash:?}");
        assert_eq!(crash.location.map(|location| location.line), Some(2), "{mistake}");
    }
}

#[test]
fn columns_on_the_first_line_are_not_shifted() {
    let column = |source| TestNode::new(source).crash().location.unwrap().column;
    assert_eq!(column("let x = 1; x.y.z"), column("\nlet x = 1; x.y.z"));
    assert_eq!(column("let x = ;"), 9);
}

#[test]
fn the_stack_has_only_the_programs_frames() {
    let files = [
        ("a.js", "node.onInit(() => {\nrequire('./b (1)')();\n})"),
        ("b (1).js", "module.exports = function fail() {\nnull.x }"),
    ];
    let stack = TestNode::start(&Program::new("a.js", files), cluster_of(2)).crash().stack;
    let frames: Vec<_> = stack.lines().map(|frame| frame.rsplit_once(':').unwrap().0).collect();
    assert_eq!(frames, ["at fail (b (1).js:2", "at <anonymous> (a.js:2"]);
}

#[test]
fn any_value_can_be_thrown() {
    assert!(TestNode::new("throw { code: 13 }").crash().message.starts_with("{ code: 13 } was thrown"));
    assert!(TestNode::new("throw { get x() { throw this } }").has_crashed());
}

#[test]
fn handled_errors_do_not_crash() {
    let node = TestNode::new(
        "process.on('uncaughtException', console.log).on('unhandledRejection', console.log);
        Promise.reject('handled').catch(() => {});
        Promise.reject('rejected');
        throw 'thrown';",
    );
    assert_eq!(node.logs(), ["thrown", "rejected"]);
}
