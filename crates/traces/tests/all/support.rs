//! Builds Zipkin traces, with times in milliseconds since the start of each trace.

use netsplit_scenario::design::{Part, Step};
use netsplit_traces::{Answers, Caveat, Error, Import, Model, Reader};
use serde_json::{Value, json};
use std::ops::Range;

pub struct Trace {
    pub number: i64,
    pub spans: Vec<Value>,
}

impl Trace {
    /// Adds a span, and returns its index.
    pub fn span(&mut self, parent: Option<usize>, kind: &str, service: &str, time: Range<i64>) -> usize {
        let id = |index: usize| (index + 1).to_string();
        self.spans.push(json!({
            "traceId": (self.number + 1).to_string(), "id": id(self.spans.len()), "parentId": parent.map(id),
            "kind": kind, "name": "GET /", "localEndpoint": {"serviceName": service},
            "timestamp": (1_000_000 + self.number * 200 + time.start) * 1000, "duration": (time.end - time.start) * 1000,
        }));
        self.spans.len() - 1
    }

    pub fn child(&mut self, parent: usize, kind: &str, time: Range<i64>, tags: Value) -> usize {
        let service = self.spans[parent]["localEndpoint"]["serviceName"].clone();
        let index = self.span(Some(parent), kind, service.as_str().unwrap(), time);
        self.spans[index]["tags"] = tags;
        index
    }

    /// Adds both sides of a call that takes 1 ms each way, and returns the server's.
    pub fn call(&mut self, parent: usize, service: &str, time: Range<i64>) -> usize {
        let client = self.child(parent, "CLIENT", time.clone(), json!({"server.address": service}));
        self.span(Some(client), "SERVER", service, time.start + 1..time.end - 1)
    }

    pub fn query(&mut self, system: &str, statement: &str, time: Range<i64>) {
        self.child(0, "CLIENT", time, json!({"db.system": system, "db.statement": statement}));
    }
}

pub fn read(files: &[&[u8]], chunk: usize) -> Result<Model, Error> {
    let mut reader = Reader::new(10 << 20);
    for file in files {
        file.chunks(chunk).try_for_each(|chunk| reader.push(chunk))?;
        reader.end_file()?;
    }
    reader.finish()
}

/// Reads five traces a second. Span 0 of each is a request to `shop` that takes 100 ms.
pub fn traces(count: i64, build: impl Fn(&mut Trace)) -> Model {
    let trace = |number| {
        let mut trace = Trace { number, spans: Vec::new() };
        trace.span(None, "SERVER", "shop", 0..100);
        build(&mut trace);
        trace.spans
    };
    read(&[(0..count).map(trace).collect::<Value>().to_string().as_bytes()], 4096).unwrap()
}

pub fn guessed(model: &Model) -> Import {
    model.import(&Answers::new()).unwrap()
}

pub fn part(model: &Model, name: &str) -> Part {
    guessed(model).scenario.design().unwrap().part(name).expect(name).clone()
}

pub fn has_caveat(model: &Model, name: &str, caveat: Caveat) -> bool {
    guessed(model).parts.iter().find(|part| part.name == name).expect(name).caveats.contains(&caveat)
}

/// Describes the steps of a service's first endpoint, without the settings that are asked for.
pub fn outline(model: &Model, name: &str) -> String {
    fn list(steps: &[Step]) -> String {
        let describe = |step: &Step| {
            let object =
                if step.kind.is_group() { format!("[{}]", list(&step.steps)) } else { step.to.clone() };
            let params = step.params.iter().filter(|(id, _)| !["timeout", "retries"].contains(&id.as_str()));
            params.fold(format!("{} {object}", step.kind.id()), |text, (id, value)| {
                format!("{text} {id}={value}")
            })
        };
        steps.iter().map(describe).collect::<Vec<_>>().join(", ").replace('"', "")
    }
    let part = part(model, name);
    list(part.endpoints.first().map_or(&part.steps, |endpoint| &endpoint.steps))
}
