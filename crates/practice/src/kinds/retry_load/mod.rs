//! Retry load: the student counts the calls that one request causes in a chain of services that all retry.
//!
//! The counts are those in the request's trace. That retries at several layers multiply is from chapter 22 of Beyer et
//! al., "Site Reliability Engineering".

mod picture;
mod run;

use netsplit_lab::scenario::Scenario;
use serde::Serialize;
use serde_json::{Value, json};

use super::Case;
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Field, Question, Table};

/// The most calls that can reach one service. A phone has no room for a wider tree.
const MAX_CALLS: u32 = 30;

/// The client and the services that it calls, one after another. The last service fails every call.
#[derive(Serialize)]
struct Chain {
    /// The client, and then the services. In layer `i`, `names[i]` calls `names[i + 1]`.
    names: Vec<&'static str>,
    /// The retry limit of each layer.
    retries: Vec<u32>,
    /// The layer whose caller returns a fallback response instead of an error.
    fallback: Option<usize>,
}

/// One attempt in the trace.
struct Call {
    /// The index of the call in the layer above that caused it.
    parent: usize,
    is_retry: bool,
}

pub(super) struct Load {
    chain: Chain,
    /// The calls in each layer.
    calls: Vec<Vec<Call>>,
    /// The run, paused just before the request starts.
    scenario: Scenario,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Load> {
    // A quarter have two layers. The others have three, and a third of those have a fallback.
    let (layers, has_fallback) = dice.pick(&[(2, false), (3, false), (3, false), (3, true)]);
    let fallback = has_fallback.then(|| dice.pick(&[1, 1, 2]));
    let mut names = vec!["client", dice.pick(&["web", "gateway", "shop"])];
    if layers == 3 {
        names.push(dice.pick(&["orders", "checkout", "cart"]));
    }
    names.push(dice.pick(&["payments", "inventory", "shipping", "pricing"]));
    let retries = (0..100).find_map(|_| {
        let retries: Vec<u32> = (0..layers).map(|_| dice.roll(1..=4)).collect();
        let most_calls: u32 = retries[fallback.unwrap_or(0)..].iter().map(|limit| limit + 1).product();
        (most_calls <= MAX_CALLS).then_some(retries)
    });
    let chain = Chain { names, retries: retries.unwrap_or(vec![1; layers]), fallback };
    let (scenario, calls) = run::trace(dice, &chain)?;
    Some(Load { chain, calls, scenario })
}

impl Load {
    fn layers(&self) -> std::ops::Range<usize> {
        0..self.calls.len()
    }

    /// Returns the service that a layer calls, whose name is also the id of its field.
    fn service(&self, layer: usize) -> &'static str {
        self.chain.names[layer + 1]
    }

    fn count(&self, layer: usize) -> usize {
        self.calls[layer].len()
    }

    /// Returns the number of attempts that a layer's caller makes for each call that it gets.
    fn attempts(&self, layer: usize) -> usize {
        self.calls[layer].iter().filter(|call| call.parent == 0).count()
    }

    fn is_right(&self, answer: &Answer, layer: usize) -> bool {
        answer.numbers(self.service(layer)) == Some(vec![self.count(layer) as i64])
    }

    /// Returns the layer that the explanation is about: the first one with a wrong count, or else the last one.
    fn focus(&self, answer: &Answer) -> usize {
        let is_wrong =
            |layer: &usize| !answer.get(self.service(*layer)).is_empty() && !self.is_right(answer, *layer);
        self.layers().find(is_wrong).unwrap_or(self.calls.len() - 1)
    }

    /// Translates a message, which may use any of the problem's numbers and those of one layer.
    fn say_about(&self, id: &str, layer: usize) -> String {
        let (names, last) = (&self.chain.names, self.calls.len() - 1);
        let factors: Vec<String> = self.layers().map(|layer| self.attempts(layer).to_string()).collect();
        say!(
            &format!("practice-retry-load-{id}"),
            caller = names[layer],
            service = self.service(layer),
            retries = self.chain.retries[layer],
            attempts = self.attempts(layer),
            incoming = layer.checked_sub(1).map_or(1, |above| self.count(above)),
            count = self.count(layer),
            failing = self.service(last),
            fallback = self.chain.fallback.map_or("", |layer| names[layer]),
            factors = factors.join(" × "),
            total = self.count(last),
        )
    }

    fn say(&self, id: &str) -> String {
        self.say_about(id, 0)
    }

    /// Like [`Self::say`], for a message that has a variant for chains with a fallback.
    fn say_for_chain(&self, id: &str) -> String {
        self.say(&format!("{id}{}", if self.chain.fallback.is_some() { "-fallback" } else { "" }))
    }

    /// Returns the misconception that gives all of the student's counts.
    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        if self.layers().all(|layer| self.is_right(answer, layer)) {
            return None;
        }
        let attempts: Vec<i64> = self.layers().map(|layer| self.attempts(layer) as i64).collect();
        let limits: Vec<i64> = self.chain.retries.iter().map(|limit| i64::from(*limit)).collect();
        // A rule gives a layer's count from the numbers of the layers down to it.
        let follows = |numbers: &[i64], rule: &dyn Fn(&[i64]) -> i64| {
            self.layers()
                .all(|layer| answer.numbers(self.service(layer)) == Some(vec![rule(&numbers[..=layer])]))
        };
        let adds_retries = follows(&attempts, &|all| 1 + all.iter().map(|it| it - 1).sum::<i64>());
        if adds_retries || follows(&attempts, &|all| all.iter().sum()) {
            Some("practice-retry-load-mistake-added")
        } else if follows(&limits, &|all| all.iter().map(|it| it + 1).product()) {
            Some("practice-retry-load-mistake-fallback")
        } else if follows(&attempts, &|all| all.iter().map(|it| (it - 1).max(1)).product()) {
            Some("practice-retry-load-mistake-first-attempt")
        } else {
            follows(&attempts, &|all| all[all.len() - 1]).then_some("practice-retry-load-mistake-one-call")
        }
    }
}

impl Case for Load {
    fn givens(&self) -> Value {
        json!(self.chain)
    }

    fn question(&self) -> Question {
        let field = |layer| Field::number(self.service(layer), self.say_about("calls-to", layer), 2);
        Question {
            title: self.say("title"),
            text: self.say_for_chain("task"),
            assumption: self.say("assumption"),
            fields: self.layers().map(field).collect(),
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let row = |layer: usize| {
            vec![
                self.chain.names[layer].to_owned(),
                self.service(layer).to_owned(),
                self.chain.retries[layer].to_string(),
                self.say(if self.chain.fallback == Some(layer) { "returns-fallback" } else { "fails" }),
            ]
        };
        vec![Table {
            caption: self.say("chain"),
            columns: ["caller", "service", "limit", "afterward"].map(|id| self.say(id)).into(),
            rows: self.layers().map(row).collect(),
        }]
    }

    fn solution(&self) -> Answer {
        self.layers()
            .fold(Answer::default(), |answer, layer| answer.with(self.service(layer), [self.count(layer)]))
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let check = |layer: usize| {
            let working = match layer.checked_sub(1).map(|above| self.count(above)) {
                _ if self.attempts(layer) == 1 => "check-success",
                None | Some(1) => "check-one",
                _ => "check-many",
            };
            Check {
                outcome: self.count(layer).to_string(),
                is_decisive: layer == self.focus(answer),
                ..Check::new(self.say_about("calls-to", layer), self.say_about(working, layer))
            }
        };
        Explanation {
            headline: self.say("headline"),
            reason: self.say_for_chain("reason"),
            mistake: self.mistake(answer),
            flaw: None,
            rule: self.say("rule"),
            checks: self.layers().map(check).collect(),
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        Scenario { notes: self.say("run-notes"), ..self.scenario.clone() }
    }
}
