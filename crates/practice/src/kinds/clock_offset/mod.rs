//! Clock offset: the student estimates a server's clock offset and its error bound from the four timestamps of a ping.
//!
//! Both numbers are the simulated client's own estimate, which follows NTP (RFC 5905, section 8).

mod picture;

use netsplit_lab::scenario::Scenario;
use netsplit_protocols::systems::ping::Machine;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{Cluster, NodeId};
use serde_json::{Value, json};

use super::{Case, ms, open, paused_at};
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Field, Input, Question, Table, format_numbers};

/// n2 is the client because n1 sends its first ping at time 0, which would make t1 the same in many problems.
const CLIENT: (NodeId, &str) = (NodeId(1), "n2");
const SERVER: (NodeId, &str) = (NodeId(0), "n1");
/// An answer may be off by this much (ms).
const TOLERANCE: u64 = 1;
/// A problem's link opens its run this long before the reply arrives.
const LEAD_TIME: Nanos = 3 * MILLISECOND;

/// A ping and its reply. The signed numbers are in milliseconds.
pub(super) struct Sample {
    scenario: Scenario,
    reply_arrival: Nanos,
    /// t1 to t4.
    timestamps: [i64; 4],
    /// The client's estimate of the server's clock minus its own.
    offset: i64,
    bound: i64,
    true_offset: i64,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Sample> {
    let is_server_ahead = dice.chance(1, 2);
    let (document, reply_arrival) = document(dice, is_server_ahead);
    let mut run = open(document)?;
    run.seek(reply_arrival + MILLISECOND);
    let cluster: &Cluster<Machine> = run.simulation().as_cluster()?.downcast_ref()?;
    let client = &cluster.nodes()[CLIENT.0.index()];
    let (exchange, estimate) = (client.peer(SERVER.0)?.exchanges.last()?, client.ntp(SERVER.0)?);
    let millis = |time: Nanos| (time / MILLISECOND) as i64;
    let clock = |node: NodeId| millis(run.simulation().core().clock(node));
    Some(Sample {
        scenario: run.document().clone(),
        reply_arrival,
        timestamps: [exchange.t1, exchange.t2, exchange.t3, exchange.t4].map(millis),
        offset: estimate.offset / MILLISECOND as i64,
        bound: millis(estimate.error),
        true_offset: clock(SERVER.0) - clock(CLIENT.0),
    })
}

/// Returns a run in which the client pings the server once, and the time at which the reply arrives.
fn document(dice: &mut Dice, is_server_ahead: bool) -> (Value, Nanos) {
    // The latencies differ, so the estimate misses the true offset. Their sum is even, so the answers are integers.
    let faster = dice.roll(4..=18);
    let mut latencies = [faster, faster + 2 * dice.roll(3..=10)];
    dice.shuffle(&mut latencies);
    let (start, processing) = (10 * dice.roll(20..=60), 2 * dice.roll(4..=15));
    let reply_arrival = start + latencies[0] + processing + latencies[1];
    // The system's usual board follows a ping from the clock that is ahead. If that is the server's, only the board of
    // error bounds shows the client's estimate.
    let (fast_clock, subject) = if is_server_ahead { (SERVER.1, "estimate") } else { (CLIENT.1, "offset") };
    let document = json!({
        "version": 1,
        "duration": ms(2 * start - 10),
        "system": {
            "pattern": "time",
            "algorithm": "ping",
            "nodes": 2,
            // The second of two machines starts halfway through the interval.
            "params": {"interval": ms(2 * start), "turnaround": ms(processing), "drift": 0},
        },
        "network": {"latency": ms(latencies[0])},
        "topology": {"links": [{"from": SERVER.1, "to": CLIENT.1, "one_way": true, "latency": ms(latencies[1])}]},
        "faults": [{"at": "0s", "kind": "clock_offset", "node": fast_clock, "offset": ms(dice.roll(20..=120))}],
        // `Sample::run` supplies the translated text.
        "moments": [{"at": ms(reply_arrival + 1), "text": "NTP", "subjects": [subject]}],
    });
    (document, Nanos::from(reply_arrival) * MILLISECOND)
}

/// Formats a number with its sign, such as "+40".
fn signed(number: i64) -> String {
    if number > 0 { format!("+{number}") } else { format_numbers(&[number]) }
}

/// Returns whether a field has this value, within the tolerance.
fn is_near(answer: &Answer, field: &str, value: i64) -> bool {
    matches!(answer.numbers(field).as_deref(), Some([given]) if given.abs_diff(value) <= TOLERANCE)
}

impl Sample {
    fn round_trip(&self) -> i64 {
        self.timestamps[3] - self.timestamps[0]
    }

    fn processing(&self) -> i64 {
        self.timestamps[2] - self.timestamps[1]
    }

    /// Returns how long the request and the reply really took, which the client cannot know.
    fn latencies(&self) -> [i64; 2] {
        let [t1, t2, t3, t4] = self.timestamps;
        [t2 - t1 - self.true_offset, t4 - t3 + self.true_offset]
    }

    /// Translates one of this problem's messages, all of which may use any of its numbers.
    fn say(&self, id: &str) -> String {
        let [t1, t2, t3, t4] = self.timestamps;
        let [request, reply] = self.latencies();
        say!(
            &format!("practice-clock-offset-{id}"),
            client = CLIENT.1,
            server = SERVER.1,
            first = t1,
            second = t2,
            third = t3,
            fourth = t4,
            outward = format_numbers(&[t2 - t1]),
            back = format!("{} {}", if t3 < t4 { '−' } else { '+' }, t3.abs_diff(t4)),
            trip = self.round_trip(),
            processing = self.processing(),
            delay = request + reply,
            offset = signed(self.offset),
            size = self.offset.abs(),
            bound = self.bound,
            truth = signed(self.true_offset),
            miss = self.offset.abs_diff(self.true_offset),
            request = request,
            reply = reply,
        )
    }

    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        let [t1, t2, t3, t4] = self.timestamps;
        let half_trip = self.round_trip() / 2;
        // Each misconception, with the offset and the bound that it gives.
        let mistakes = [
            ("practice-clock-offset-mistake-processing", self.offset, half_trip),
            ("practice-clock-offset-mistake-processing", t3 + half_trip - t4, half_trip),
            ("practice-clock-offset-mistake-sign", -self.offset, self.bound),
            ("practice-clock-offset-mistake-whole-delay", self.offset, 2 * self.bound),
            ("practice-clock-offset-mistake-one-way", t2 - t1, self.bound),
            ("practice-clock-offset-mistake-one-way", t3 - t4, self.bound),
        ];
        let given = [answer.numbers("offset")?, answer.numbers("bound")?].concat();
        mistakes.into_iter().find(|(_, offset, bound)| given == [*offset, *bound]).map(|(id, ..)| id)
    }
}

impl Case for Sample {
    fn givens(&self) -> Value {
        json!({"timestamps_ms": self.timestamps})
    }

    fn question(&self) -> Question {
        let field = |id: &str, is_signed: bool, digits: usize| {
            Field::new(id, self.say(id), Input::Numbers { labels: vec!["ms".to_owned()], is_signed, digits })
                .hint(self.say(&format!("{id}-hint")))
        };
        Question {
            title: self.say("title"),
            text: self.say("task"),
            assumption: self.say("assumption"),
            fields: vec![field("offset", true, 3), field("bound", false, 2)],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let row = |(index, time): (usize, &i64)| {
            let name = format!("t{}", index + 1);
            let clock = [CLIENT.1, SERVER.1, SERVER.1, CLIENT.1][index];
            vec![name.clone(), self.say(&name), clock.to_owned(), time.to_string()]
        };
        vec![Table {
            caption: self.say("timestamps"),
            columns: ["timestamp", "event", "clock", "time"].map(|id| self.say(id)).into(),
            rows: self.timestamps.iter().enumerate().map(row).collect(),
        }]
    }

    fn solution(&self) -> Answer {
        Answer::default().with("offset", [self.offset]).with("bound", [self.bound])
    }

    fn accepts(&self, field: &Field, answer: &Answer) -> bool {
        is_near(answer, &field.id, if field.id == "offset" { self.offset } else { self.bound })
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let check = |id: &str, outcome: String, is_decisive: bool| Check {
            outcome: format!("{outcome} ms"),
            is_decisive,
            ..Check::new(self.say(&format!("check-{id}")), self.say(&format!("check-{id}-text")))
        };
        Explanation {
            headline: self.say(if self.offset > 0 { "ahead" } else { "behind" }),
            reason: self.say("reason"),
            mistake: self.mistake(answer),
            flaw: None,
            rule: self.say("rule"),
            checks: vec![
                check("offset", signed(self.offset), true),
                check("delay", (self.round_trip() - self.processing()).to_string(), false),
                check("bound", self.bound.to_string(), true),
                check("truth", signed(self.true_offset), false),
            ],
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        let mut scenario = paused_at(&self.scenario, self.reply_arrival - LEAD_TIME);
        scenario.notes = self.say("run-notes");
        scenario.moments[0].text = self.say("run-moment");
        scenario
    }
}
