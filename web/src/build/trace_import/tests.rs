//! Tests the model together with the runner, and the map's layout.

use netsplit_lab::batch::trace_import::{MAX_BYTES, Source};
use netsplit_lab::scenario::design::{self, Design, Part, StepKind};
use serde_json::{Value, json};

use super::labels::edge_label;
use super::model::{CHUNK_BYTES, SavedAnswer, Step, TraceFile, TraceImport};
use super::runner::{chunk_request, new_runner};
use crate::build::design::graph::edges;
use crate::session::workers::job::Runner;

struct Harness {
    files: Vec<String>,
    import: TraceImport,
    runner: Box<dyn Runner>,
}

impl Harness {
    fn read(files: &[String]) -> Self {
        Self::read_with(files, Vec::new())
    }

    fn read_with(files: &[String], answers: Vec<SavedAnswer>) -> Self {
        let list = (1..)
            .zip(files)
            .map(|(number, text)| TraceFile { name: format!("{number}.json"), size: text.len() as u64 });
        let mut harness =
            Self { files: files.to_vec(), import: TraceImport::new(list.collect()), runner: new_runner() };
        harness.import.saved_answers = answers;
        harness.settle();
        harness
    }

    fn execute(&mut self, step: Step) {
        let request = match step {
            Step::Read(file, range) => {
                chunk_request(&self.files[file].as_bytes()[range.start as usize..range.end as usize])
            }
            Step::Send(request) | Step::Retry(request) => request,
        };
        assert!(self.runner.begin(&request));
        while !self.runner.advance(&mut |reply| self.import.on_reply(reply)) {}
    }

    fn settle(&mut self) {
        while let Some(step) = self.import.next_step() {
            self.execute(step);
        }
    }

    /// Types an answer, and returns the question's value afterward.
    fn answer(&mut self, id: &str, text: &str) -> (Value, Source) {
        self.import.answer(id.into(), text.into());
        self.settle();
        let question = self.import.report.as_ref().unwrap().questions.iter().find(|it| it.id == id).unwrap();
        (question.value.clone(), question.source)
    }

    fn is_match(&self) -> bool {
        self.import.report.as_ref().unwrap().verdict.as_ref().unwrap().is_match
    }
}

fn trace(id: &str) -> String {
    json!([{"traceId": id, "id": "1", "kind": "SERVER", "timestamp": 1000, "duration": 50_000,
        "localEndpoint": {"serviceName": "shop"}, "tags": {"rpc.method": "café"}}])
    .to_string()
}

#[test]
fn files_are_joined_even_if_a_chunk_ends_inside_a_character() {
    let padding = " ".repeat(CHUNK_BYTES as usize - trace("a").find('é').unwrap() - 1);
    let report = Harness::read(&[padding + &trace("a"), trace("b")]).import.report.unwrap();
    assert_eq!((report.endpoints[0].name.as_deref(), report.endpoints[0].calls), (Some("café"), 2));
}

#[test]
fn an_answer_reruns_the_simulation_and_an_empty_one_restores_the_guess() {
    let mut harness = Harness::read(&[trace("a")]);
    assert_eq!(harness.answer("shop.workers", "64"), (json!(64), Source::Answered));
    assert!(harness.is_match());
    harness.answer("shop.workers", "1");
    assert!(!harness.is_match());
    assert_eq!(harness.answer("shop.workers", " ").1, Source::Guessed);
}

#[test]
fn a_refused_answer_keeps_its_text_and_does_not_block_others() {
    let mut harness = Harness::read(&[trace("a")]);
    for text in ["0", "1.5", "many", "NaN"] {
        assert_eq!(harness.answer("shop.workers", text).1, Source::Guessed);
        let [draft] = &harness.import.drafts[..] else { panic!("expected one draft") };
        assert!(draft.text == text && draft.error.as_ref().unwrap().contains("whole number"));
    }
    assert_eq!(harness.answer("users.timeout", "250 ms").0, "250ms");
    assert_eq!(harness.answer("users.timeout", "300").0, "300ms");
}

#[test]
fn a_reply_to_an_older_answer_does_not_discard_a_newer_one() {
    let mut harness = Harness::read(&[trace("a")]);
    for older in ["0", "5"] {
        harness.import.answer("shop.workers".into(), older.into());
        let step = harness.import.next_step().unwrap();
        harness.import.answer("shop.workers".into(), "7".into());
        harness.execute(step);
        assert_eq!(harness.import.unchecked_draft().unwrap().text, "7");
    }
}

#[test]
fn answers_return_with_other_traces_of_the_same_service() {
    let mut harness = Harness::read(&[trace("a")]);
    let typed = [
        ("users.rate", "1"),
        ("shop.workers", "9"),
        ("shop.workers", "0"),
        ("shop.cpu", "2"),
        ("shop.cpu", ""),
    ];
    for (id, text) in typed {
        harness.answer(id, text);
    }
    harness.import.answer("users.timeout".into(), "7".into());
    for (file, expected) in [
        ("hello".to_owned(), json!([])),
        (trace("b").replace("shop", "bank"), json!([])),
        (trace("c"), json!([1, "7s", 9])),
    ] {
        harness = Harness::read_with(&[file], harness.import.take_answers());
        let questions = harness.import.report.iter().flat_map(|report| &report.questions);
        let answers = questions.filter(|it| it.source == Source::Answered).map(|it| it.value.clone());
        assert_eq!(answers.collect::<Value>(), expected);
        assert!(harness.import.drafts.is_empty());
    }
}

#[test]
fn a_bad_file_is_named() {
    let import = Harness::read(&[trace("a"), "hello".into(), trace("b")]).import;
    assert_eq!(import.current_file().unwrap().name, "2.json");
    assert!(import.error.unwrap().contains("is not JSON"));
}

#[test]
fn files_over_the_limit_are_refused_unread() {
    let import =
        |sizes: [u64; 2]| TraceImport::new(sizes.map(|size| TraceFile { name: String::new(), size }).into());
    assert!(import([MAX_BYTES - 1, 1]).next_step().is_some());
    let mut refused = import([MAX_BYTES, 1]);
    assert!(refused.next_step().is_none() && refused.error.unwrap().contains("200 MB"));
}

#[test]
fn repeated_calls_are_labeled_by_their_group() {
    for (kind, label) in
        [(StepKind::Sequence, "5 calls in a row"), (StepKind::Parallel, "5 calls in parallel")]
    {
        let (mut shop, mut call) = (Part::new("shop", "service"), design::Step::new(StepKind::Call, "stock"));
        call.params.insert("repeat".to_owned(), 5.into());
        shop.steps.push(design::Step::group(kind, vec![call]));
        let design = Design::new(vec![shop, Part::new("stock", "service")]);
        assert_eq!(edge_label(&design, &edges(&design)[0], None).unwrap(), label);
    }
}
