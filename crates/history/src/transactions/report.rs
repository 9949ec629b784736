//! The verdict on a history of transactions, in words and as JSON.

use std::fmt::Write as _;

use netsplit_checker::transactions::{
    Anomaly, Cases, Did, Found, Keys, Level, Object, Outcome, Vague, Witness, judge,
};
use serde_json::{Value, json};

use super::super::Tells;
use super::super::hints::{self, Hint};
use super::picture;
use super::reading::Reading;
use super::sentences::{Sentences, about};

/// Witnesses of each anomaly that are told in words.
const TOLD: usize = 3;

/// The verdict.
pub(in super::super) struct Report<'a> {
    pub(super) of: &'a Reading,
    asked: Level,
    steps: u64,
    lines: u64,
    pub(super) found: Found,
    /// What may lie behind the verdict.
    pub(super) hints: Vec<Hint>,
}

impl<'a> Report<'a> {
    /// Of a history of so many lines, which is to have the consistency that was `asked`. `keys` is what may be assumed of
    /// registers, and searches take so many steps at most.
    pub(in super::super) fn new(of: &'a Reading, asked: Level, keys: Keys, steps: u64, lines: u64) -> Self {
        let found = judge(&of.history, keys, steps);
        let hints = all(of, &found);
        Self { of, asked, steps, lines, found, hints }
    }

    /// Whether only more steps would tell a read that misses one write from several.
    fn undecided(&self) -> bool {
        let ruled = self.found.ruled;
        self.found.spent && self.asked == Level::ConsistentView && !ruled.allows(Level::SnapshotIsolation)
    }

    /// The first line: what is the matter, and with how much.
    pub(super) fn title(&self) -> String {
        let count = self.of.history.keys();
        let keys = if count == 1 { String::new() } else { format!(" on {count} keys") };
        let unknown = self.of.counts.unknown + self.of.unanswered();
        let about = format!("{} transactions{keys}, {unknown} of unknown outcome", self.of.history.len());
        let names =
            || self.found.anomalies.keys().map(|anomaly| anomaly.id()).collect::<Vec<String>>().join(", ");
        match Tells::verdict(self) {
            "violated" => format!("not {}: {}; {about}", self.asked.id(), names()),
            "undecided" => format!("undecided whether {}: {}; {about}", self.asked.id(), names()),
            held => format!("{held}: {about}"),
        }
    }

    fn explain(&self, anomaly: Anomaly, cases: &Cases, out: &mut String) {
        let times = match cases.count {
            1 => "once".to_owned(),
            count => format!("{count} times"),
        };
        let beside = if cases.beside { "; what is above says more of these transactions" } else { "" };
        let _ = writeln!(out, "\n{}, {times}: {}{beside}", anomaly.id(), about(anomaly.kind, anomaly.order));
        for (number, witness) in cases.witnesses.iter().take(TOLD).enumerate() {
            if number > 0 {
                out.push('\n');
            }
            let sentences = Sentences::new(self.of, witness);
            for transaction in sentences.transactions() {
                let steps = sentences.steps(*transaction).join(", ");
                let (name, place) = (sentences.name(*transaction), sentences.place(*transaction));
                let _ = writeln!(out, "  {name} ({place}): {steps}");
            }
            let all = sentences.all(witness);
            for (number, sentence) in all.iter().enumerate() {
                // The last one is what makes it a cycle.
                let yet =
                    if number > 0 && number + 1 == all.len() && sentences.more == 0 { "yet " } else { "" };
                let _ = writeln!(out, "  => {yet}{sentence}");
            }
        }
        let more = cases.count.saturating_sub(TOLD.min(cases.witnesses.len()) as u64);
        if more > 0 {
            let _ = writeln!(out, "  ({more} more)");
        }
    }

    fn witness(&self, witness: &Witness) -> Value {
        let (words, sentences) = (&self.of.words, Sentences::new(self.of, witness));
        let write = if self.of.object == Object::List { "append" } else { "w" };
        let transaction = |transaction: &u32| {
            let told = self.of.history.told(*transaction);
            let step = |did| match did {
                Did::Wrote(key, value) => json!([write, words.json(key), words.json(value)]),
                Did::Read(key, seen) if self.of.object == Object::Register => {
                    json!(["r", words.json(key), seen.first().map(|value| words.json(*value))])
                }
                Did::Read(key, seen) => {
                    json!([
                        "r",
                        words.json(key),
                        seen.iter().map(|value| words.json(*value)).collect::<Vec<_>>()
                    ])
                }
            };
            json!({
                "name": sentences.name(*transaction),
                "process": told.process.map(|process| self.of.clients.processes.json(process)),
                "invoked": told.begin,
                "completed": told.end,
                "type": match told.outcome { Outcome::Done => "ok", Outcome::Failed => "fail", Outcome::Unknown => "info" },
                "value": self.of.history.steps(*transaction).map(step).collect::<Vec<_>>(),
            })
        };
        let because = match witness {
            Witness::Cycle(links) => {
                links.iter().take(sentences.transactions().len()).map(|link| sentences.json(link)).collect()
            }
            _ => sentences
                .all(witness)
                .into_iter()
                .map(|sentence| json!({ "sentence": sentence }))
                .collect::<Vec<_>>(),
        };
        json!({
            "transactions": sentences.transactions().iter().map(transaction).collect::<Vec<_>>(),
            "because": because,
            "more": sentences.more,
        })
    }
}

impl Tells for Report<'_> {
    fn verdict(&self) -> &str {
        if !self.found.ruled.allows(self.asked) {
            "violated"
        } else if self.undecided() {
            "undecided"
        } else {
            self.asked.id()
        }
    }

    fn words(&self) -> String {
        let mut out = self.title() + "\n";
        let names = |levels: Vec<Level>| levels.into_iter().map(Level::id).collect::<Vec<_>>().join(", ");
        if !self.found.anomalies.is_empty() {
            let strongest = names(self.found.ruled.strongest());
            let left = if strongest.is_empty() { "nothing" } else { &strongest };
            let _ =
                writeln!(out, "  ruled out: {}, and all that is stronger", names(self.found.ruled.weakest()));
            let _ = writeln!(out, "  the strongest that nothing here contradicts: {left}");
        }
        if self.of.counts.reused > 0 {
            let _ = writeln!(
                out,
                "  {} times a process went on after a transaction of unknown outcome, which stays in doubt",
                self.of.counts.reused
            );
        }
        if self.of.clients.skipped > 0 {
            let _ =
                writeln!(out, "  {} records are no client's and were passed over", self.of.clients.skipped);
        }
        if self.found.spent {
            out.push_str(
                "  the search for the shortest cycles was given up: there may be shorter ones than these\n",
            );
        }
        for hint in &self.hints {
            let _ = writeln!(out, "  hint: {}", hint.sentence);
        }
        for (anomaly, cases) in &self.found.anomalies {
            self.explain(*anomaly, cases, &mut out);
        }
        out
    }

    fn json(&self) -> Value {
        let ids = |levels: Vec<Level>| levels.into_iter().map(Level::id).collect::<Vec<_>>();
        let anomaly = |(anomaly, cases): (&Anomaly, &Cases)| {
            json!({
                "name": anomaly.id(),
                "about": about(anomaly.kind, anomaly.order),
                "count": cases.count,
                "rules_out": anomaly.rules_out().iter().map(|level| level.id()).collect::<Vec<_>>(),
                "beside": cases.beside,
                "witnesses": cases.witnesses.iter().map(|witness| self.witness(witness)).collect::<Vec<_>>(),
            })
        };
        let ruled = self.found.ruled;
        let counts = self.of.counts;
        json!({
            "verdict": Tells::verdict(self),
            "model": if self.of.object == Object::List { "list-append" } else { "rw-register" },
            "consistency": self.asked.id(),
            "lines": self.lines,
            "operations": {
                "invoked": self.of.history.len(),
                "ok": counts.ok,
                "failed": counts.failed,
                "unknown": counts.unknown + self.of.unanswered(),
            },
            "processes_reused": counts.reused,
            "records_skipped": self.of.clients.skipped,
            "keys": self.of.history.keys(),
            "holds": ids(ruled.strongest()),
            "ruled_out": ids(ruled.weakest()),
            "ruled_out_with_them": ids(
                Level::all().filter(|level| !ruled.allows(*level) && !ruled.weakest().contains(level)).collect()
            ),
            "anomalies": self.found.anomalies.iter().map(anomaly).collect::<Vec<_>>(),
            "steps": self.steps,
            "steps_spent": self.found.spent,
            "hints": self.hints.iter().map(Hint::json).collect::<Vec<_>>(),
        })
    }

    fn page(&self, name: &str) -> String {
        picture::page(name, self)
    }
}

/// What may lie behind the verdict.
fn all(of: &Reading, found: &Found) -> Vec<Hint> {
    let mut hints: Vec<Hint> = hints::times(&of.clients.times).into_iter().collect();
    let saw = |transaction: u32| {
        of.history.told(transaction).outcome == Outcome::Done
            && of.history.steps(transaction).any(|did| matches!(did, Did::Read(..)))
    };
    if !(0..of.history.len() as u32).any(saw) {
        hints.push(hints::nothing_seen());
    }
    if of.counts.ok > 0 && of.counts.timed == 0 {
        let sentence = "no process is seen to begin a transaction: the order of real time and that of processes are not known, so only the data is judged";
        hints.push(Hint { id: "no_invocations", line: None, sentence: sentence.to_owned() });
    }
    let vague = |vague: Vague, id, tell: &dyn Fn(&str, &str, u64) -> String| {
        let (reader, key, value) = vague.first?;
        let line = of.history.told(reader).end;
        let (key, value) = (of.words.plain(key), of.words.text(value));
        Some(Hint { id, line, sentence: tell(&key, &value, vague.count) })
    };
    hints.extend(vague(found.unwritten, "initial", &|key, value, count| {
        let quoted = hints::quoted(value);
        format!("{count} reads saw values that nobody wrote, the first {value} in {key}, and say nothing of the order: if registers began with it, say --initial {quoted}")
    }));
    hints.extend(vague(found.ambiguous, "written_twice", &|key, value, count| {
        format!("{count} reads saw values that several transactions wrote, or one wrote and registers hold initially, the first {value} in {key}, and say nothing of the order: every write needs a value of its own")
    }));
    hints
}
