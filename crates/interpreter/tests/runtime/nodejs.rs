//! Programs for Node.js run in the interpreter, and exported programs run in Node.js.

use std::io::{ErrorKind, Write};
use std::path::Path;
use std::process::{Command, Stdio};

use netsplit_interpreter::CrashKind;

use super::*;

/// Runs a script in the real Node.js, and returns the lines of its standard output.
pub(super) fn run_in_nodejs(name: &str, script: &str, input: &[&str]) -> Vec<String> {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, script).unwrap();
    let mut command = Command::new("node");
    let mut child = command
        .arg(path)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    writeln!(child.stdin.take().unwrap(), "{}", input.join("\n")).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap().lines().map(str::to_owned).collect()
}

#[test]
fn every_way_to_read_standard_input_gets_all_lines() {
    for source in [
        "const node = require('readline').createInterface({ input: process.stdin }); node.on('line', console.log)",
        "(async () => {
            const { stdin: input } = require('node:process');
            for await (const line of require('node:readline/promises').createInterface({ input })) {
                await require('timers/promises').setTimeout(5);
                console.log(line);
            }
        })()",
        "process.stdin.setEncoding('utf8').on('data', (chunk) => [...chunk].forEach((c) => process.stdout.write(c)))",
        "process.stdin.on('readable', () => { while (chunk = process.stdin.read()) process.stdout.write(chunk) })",
        "setTimeout(() => require('readline').createInterface(process.stdin).on('line', console.log), 5)",
    ] {
        let mut node = TestNode::new(source);
        node.handle(Input::Message("2")).wait(20).handle(Input::Message("3")).wait(20);
        assert_eq!(node.output(), [INIT, "2", "3"], "{source}: {:?}", node.logs());
    }
}

#[test]
fn built_in_modules_behave_as_in_nodejs() {
    let source = "process.stdin.resume();
        const util = require('util'), assert = require('assert'), { EventEmitter, once } = require('events');
        class Bus extends EventEmitter {}
        const bus = new Bus().once('x', console.log).prependListener('x', () => console.log('first'));
        once(bus, 'x').then(console.log);
        console.log(bus.emit('x', 1), bus.emit('x', 2), bus.emit('y'), bus.listenerCount('x'));
        console.log(util.format('%s %j %i', 'a', [1], 2.5), { a: { b: { c: {d: 1} } } }, [], new (class P { x = 1 })());
        const original = { set: new Set([[1], [2]]), date: new Date(0) };
        assert.deepStrictEqual(structuredClone(original), original);
        try { assert.strict.deepEqual([1], ['1']) } catch (error) { console.log(error.code) }
        console.log(require('crypto').randomUUID().replace(/[0-9a-f]/g, 'x'), require('crypto').randomInt(3, 4));
        console.log(require.main === module, typeof process.hrtime.bigint(), process.argv.length, typeof node);
        util.promisify((x, done) => setTimeout(done, 1, null, x))(7).then(console.log);
        console.error('not on stdout');";
    assert_eq!(TestNode::new(source).wait(5).output(), run_in_nodejs("builtins.cjs", source, &[]));
}

#[test]
fn missing_parts_of_nodejs_are_named() {
    for (source, name) in [
        ("require('node:fs')", "fs"),
        ("try { require('lodash') } catch {}", "lodash"),
        ("require('constructor')", "constructor"),
        ("require('crypto').createHash('md5')", "crypto.createHash"),
        ("process.stdin; try { Buffer.from('') } catch {}", "Buffer.from"),
        ("new TextEncoder()", "TextEncoder"),
        ("import fs from 'node:fs'", "fs"),
        ("import('lodash').catch(() => {})", "lodash"),
        ("import { createHash } from 'crypto'; createHash('md5')", "crypto.createHash"),
    ] {
        let crash = TestNode::new(source).crash();
        assert_eq!(crash.kind, CrashKind::NeedsNode(name.into()), "{crash:?}");
    }
}

#[test]
fn required_files_are_collected_and_loaded() {
    let files = [
        (
            "/p/bin/a.js",
            "\u{feff}#!/usr/bin/env node\r\nexports.x = 1; // require('./unused')\r\nconsole.log(require('../lib'))",
        ),
        ("/p/bin/unused.js", ""),
        (
            "/p/lib/index.js",
            "module.exports = [require('../bin/a.js').x, require(\"./data\")]; if (0) require('./bad')",
        ),
        ("/p/lib/data.json", "{ \"y\": 2 }"),
        ("/p/lib/bad.js", "(("),
    ];
    let read = |path: &Path| {
        let file = files.iter().find(|(name, _)| Path::new(name) == path).ok_or(ErrorKind::NotFound)?;
        Ok(file.1.to_owned())
    };
    let program = Program::collect(Path::new("/p/bin/a.js"), read).unwrap();
    assert_eq!((&*program.main, program.files.len()), ("bin/a.js", 4));
    assert_eq!(TestNode::start(&program, cluster_of(2)).logs(), ["[ 1, { y: 2 } ]"]);
    assert!(Program::collect(Path::new("/p/b.js"), read).unwrap_err().contains("b.js"));
}

#[test]
fn an_exported_program_sends_the_same_messages() {
    let main = "const [peer] = node.peers;
        setInterval(() => {}, 100);
        node.onInit(async () => {
            console.log('not a message');
            node.show({ role: 'caller' });
            node.disk.set('reply', await node.rpc(peer, require('./lib/ping')));
            await node.disk.sync();
            sloppy = node.disk.get('reply');
            node.send(peer, sloppy);
        }); // The file ends in a comment.";
    let program = Program::new("main.js", [("main.js", main), ("lib/ping.json", r#"{ "type": "ping" }"#)]);
    let reply = r#"{"src":"n1","dest":"n0","body":{"type":"pong","in_reply_to":1000000}}"#;
    let mut original = TestNode::start(&program, cluster_of(2));
    assert_eq!(original.handle(Input::Message(reply)).handle(Input::Synced(1)).last_body()["type"], "pong");

    let script = program.export_for_maelstrom().unwrap();
    assert_eq!(run_in_nodejs("exported.cjs", &script, &[INIT, reply]), original.output());
    assert_eq!(TestNode::new(&script).handle(Input::Message(reply)).wait(0).output(), original.output());
    let exported_again = Program::single(&script).export_for_maelstrom().unwrap();
    assert_eq!(run_in_nodejs("exported.cjs", &exported_again, &[INIT, reply]), original.output());
}
