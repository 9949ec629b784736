//! ES modules behave as they do in Node.js.

use std::io::ErrorKind;
use std::path::Path;

use super::nodejs::run_in_nodejs;
use super::*;

const MAIN: &str = r#"#!/usr/bin/env node
import process, { stdin } from 'node:process'
import * as util from "util";
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import './effect.mjs'
import double, {
  count, increment as bump, // import { hidden } from './missing.mjs'
  default as again, "two words" as words,
} from './values.mjs';
import*as values from'./values.mjs';import{late}from'./slow.mjs';
import * as all from './index.mjs';
import legacy, { named } from './legacy.cjs';
import { even } from './even.mjs';
import Shape from './class.mjs';
import from from './expression.mjs';
stdin.resume();
const show = (...items) => console.log(util.format('%j', items));
show(count, bump(), count, double(2), again === double, words, late, hoisted, this);
show(Object.entries(values).sort(), Object.keys(all).sort(), all.renamed, all.nested.count);
show(legacy.named, named, await legacy.load(), even(4), new Shape().kind, from);
show(createRequire(import.meta.url)('./legacy.cjs') === legacy, fileURLToPath(import.meta.url) === process.argv[1]);
const object = { import(x) { return x; }, export: 6 }, pattern = /import x from '[/`]/;
show(object.import(1), object.export / 2 / 3, pattern.source, `export ${`{${(await import('./slow.mjs')).late}`}'`);
try { count = 0; } catch (error) { show(error.name); }
import { count as hoisted } from './values.mjs'
"#;

const VALUES: &str = r#"export let count = 0, other = [1, 2].map((a, b) => a + b)
let hidden = 1, alsoHidden = 2
export const { a, b: [c, , d = Math.max(4, 5)], ['e']: f = { x: 1 }, ...rest } = { a: 1, b: [2, 3], g: 6 },
  text = `${a}, ${c}`
export function increment() { return ++count }
export async function* generate() {}
export class Thing {}
export default function (x) { return 2 * x }
[hidden] = [7]
export { hidden as "two words", hidden as seven }
"#;

const FILES: [(&str, &str); 10] = [
    ("main.mjs", MAIN),
    ("values.mjs", VALUES),
    ("effect.mjs", "console.log('effect')"),
    (
        "slow.mjs",
        "console.log('slow'); export const late = await new Promise((r) => setTimeout(r, 2, 'late'))",
    ),
    (
        "index.mjs",
        "export * from './values.mjs'; export * as nested from './values.mjs'
        export { late as renamed, } from './slow.mjs'; export const a = 0; console.log('index')",
    ),
    ("legacy.cjs", "exports.named = 3; exports.load = async () => (await import('./values.mjs')).seven"),
    ("even.mjs", "import { odd } from './odd.mjs'; export function even(n) { return n === 0 || odd(n - 1) }"),
    (
        "odd.mjs",
        "import { even } from './even.mjs'; export const odd = (n) => n > 0 && even(n - 1); console.log(even(0))",
    ),
    ("class.mjs", "export default class extends Object { kind = 'shape' }"),
    ("expression.mjs", "export default { answer: 42 }"),
];

#[test]
fn every_form_of_import_and_export_works_here_and_after_exporting() {
    for (name, source) in FILES {
        std::fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name), source).unwrap();
    }
    let expected = run_in_nodejs("main.mjs", MAIN, &[]);
    assert_eq!(expected.len(), 10);

    let read = |path: &Path| {
        let file = FILES.iter().find(|(name, _)| path.ends_with(name)).ok_or(ErrorKind::NotFound)?;
        Ok(file.1.to_owned())
    };
    let program = Program::collect(Path::new("/p/main.mjs"), read).unwrap();
    let mut node = TestNode::start(&program, cluster_of(2));
    node.wait(5);
    assert_eq!(node.output(), expected, "{:?}", node.effects.last());
    assert_eq!(run_in_nodejs("modules.cjs", &program.export_for_maelstrom().unwrap(), &[]), expected);
}

#[test]
fn a_js_file_is_a_module_if_it_compiles_only_as_one() {
    let files = [
        ("main.js", "sloppy = require('./lib'); console.log(sloppy.port, sloppy.default)"),
        (
            "lib.js",
            "import data from './data.json' with { type: 'json' }; export const { port } = data; export default 1",
        ),
        ("data.json", r#"{ "port": 80 }"#),
    ];
    assert_eq!(TestNode::start(&Program::new("main.js", files), cluster_of(2)).logs(), ["80 1"]);

    let source = "import { createInterface } from 'node:readline';
        for await (const line of createInterface({ input: process.stdin })) console.log(line);";
    assert_eq!(TestNode::new(source).handle(Input::Message("2")).output(), [INIT, "2"]);
}

#[test]
fn messages_wait_for_handlers_that_follow_a_top_level_await() {
    for ending in ["", "await new Promise(() => {})"] {
        let source = format!(
            "const {{ value }} = await node.rpc('n1', {{ type: 'read' }});
            node.on('get', (request) => node.reply(request, {{ value, started }}));
            let started = false;
            node.onInit(() => {{ started = true }});
            {ending}"
        );
        let get = r#"{"src":"c1","dest":"n0","body":{"type":"get","msg_id":1}}"#;
        let reply = r#"{"src":"n1","dest":"n0","body":{"type":"read_ok","value":7,"in_reply_to":1000000}}"#;
        let mut node = TestNode::new(&source);
        let body = node.handle(Input::Message(get)).handle(Input::Message(reply)).last_body();
        assert_eq!(body, json!({"type": "get_ok", "value": 7, "started": true, "in_reply_to": 1}));
        let script = Program::single(&source).export_for_maelstrom().unwrap();
        assert_eq!(run_in_nodejs("awaiting.cjs", &script, &[INIT, get, reply]), node.output());
    }
    let mut node = TestNode::new("await node.sleep(5)");
    assert_eq!(node.receive(json!({"type": "get", "msg_id": 1})).wait(5).last_body()["code"], 10);
}

#[test]
fn mistakes_in_a_module_are_explained_at_their_line() {
    for (mistake, explanation) in [
        ("import { b } from './lib.js'", "'./lib.js' has no export named 'b'"),
        ("import './missing.js'", "Cannot find module './missing.js'"),
        ("import fs from 'fs'", "interpreter has: fs"),
        ("import { a as } from './lib.js'", "SyntaxError"),
        ("export default a()", "TypeError"),
        ("await node.sleep(1); null.x", "TypeError"),
        ("let x = ;", "SyntaxError"),
        ("if (a) {", "Is a closing bracket missing?"),
        ("require('./lib.js')", "is an ES module"),
        ("undeclared = 1", "undeclared is not defined"),
    ] {
        let main = format!("import {{\n  a }} from './lib.js';\n{mistake}\n");
        let program = Program::new("main.js", [("main.js", &*main), ("lib.js", "export const a = 1")]);
        let crash = TestNode::start(&program, cluster_of(2)).wait(5).crash();
        assert!(crash.message.contains(explanation), "{mistake}: {crash:?}");
        assert_eq!(crash.location.map(|location| location.line), Some(3), "{mistake}");
    }
    let column = |source| TestNode::new(source).crash().location.unwrap().column;
    assert_eq!(column("export let x = 1; x.y.z"), column("       let x = 1; x.y.z"));
}
