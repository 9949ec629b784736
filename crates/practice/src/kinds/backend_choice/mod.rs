//! Backend choice: the student is a load balancer that uses least connections, and routes five requests.
//!
//! The counts and the choices are those of the real balancer, which follows HAProxy's `leastconn` (src/lb_fwlc.c).
//! Products break ties differently, so no problem has one. The backend that attracts requests by failing fast is from
//! chapter 20 of Beyer et al., "Site Reliability Engineering".

mod picture;
mod run;

use netsplit_lab::scenario::Scenario;
use serde_json::{Value, json};

use super::{Case, paused_at};
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

const BACKENDS: [&str; 3] = ["b1", "b2", "b3"];
/// The names of the student's requests, which are also the ids of their fields.
const LETTERS: [char; 5] = ['A', 'B', 'C', 'D', 'E'];
/// The time that the failing backend takes to return an error (ms).
const ERROR_TIME: u32 = 1;

/// The number of active requests at each backend.
type Counts = [u32; BACKENDS.len()];

/// A request at a backend. Its times are in milliseconds.
#[derive(Clone, Copy)]
struct Request {
    backend: usize,
    arrival: u32,
    end: u32,
}

/// One of the student's requests, with the balancer's counts just before it arrives.
#[derive(Clone, Copy)]
struct Decision {
    request: Request,
    counts: Counts,
}

pub(super) struct Routing {
    scenario: Scenario,
    /// The time that each backend takes for a new request (ms).
    response_times: [u32; BACKENDS.len()],
    /// The backend that fails every new request.
    failing: Option<usize>,
    /// The requests that are active when the student's first one arrives.
    earlier: Vec<Request>,
    decisions: [Decision; LETTERS.len()],
}

pub(super) fn generate(dice: &mut Dice) -> Option<Routing> {
    // Three quarters have a failing backend, which gets several requests but not all of them.
    let failing = dice.chance(3, 4).then(|| dice.index(BACKENDS.len()));
    run::search(dice, failing, &|routing| {
        let backends = routing.backends();
        let is_varied = backends.iter().any(|backend| *backend != backends[0]);
        let errors = routing.errors_before(LETTERS.len());
        is_varied && !is_round_robin(&backends) && (failing.is_none() || errors >= 2)
    })
}

fn is_round_robin(backends: &[usize]) -> bool {
    backends.windows(2).all(|pair| pair[1] == (pair[0] + 1) % BACKENDS.len())
}

/// Returns the backend that the student has chosen for a request.
fn chosen(answer: &Answer, index: usize) -> Option<usize> {
    BACKENDS.iter().position(|name| answer.has(&LETTERS[index].to_string(), name))
}

impl Routing {
    fn backends(&self) -> [usize; LETTERS.len()] {
        self.decisions.map(|decision| decision.request.backend)
    }

    /// Returns how many of the student's requests before this one have gone to the failing backend.
    fn errors_before(&self, index: usize) -> u32 {
        self.backends()[..index].iter().filter(|backend| Some(**backend) == self.failing).count() as u32
    }

    fn first_wrong(&self, answer: &Answer) -> Option<usize> {
        (0..LETTERS.len())
            .find(|index| chosen(answer, *index).is_some_and(|it| it != self.backends()[*index]))
    }

    /// Returns the request that the explanation is about: the first wrong one, or else the one that finds the failing
    /// backend free again after an error, or else the last one.
    fn focus(&self, answer: &Answer) -> usize {
        let second_error = (0..LETTERS.len()).find(|index| self.errors_before(index + 1) == 2);
        self.first_wrong(answer).or(second_error).unwrap_or(LETTERS.len() - 1)
    }

    /// Translates a message, which may use any of the problem's numbers and those of one request.
    fn say_about(&self, id: &str, index: usize) -> String {
        let Decision { request, counts } = self.decisions[index];
        say!(
            &format!("practice-backend-choice-{id}"),
            request = LETTERS[index],
            time = request.arrival,
            backend = BACKENDS[request.backend],
            first = counts[0],
            second = counts[1],
            third = counts[2],
            broken = self.failing.map_or("", |backend| BACKENDS[backend]),
            errors = self.errors_before(LETTERS.len()),
            errortime = ERROR_TIME,
        )
    }

    fn say(&self, id: &str) -> String {
        self.say_about(id, 0)
    }

    /// Returns the misconception that gives the student's first wrong choice. Until then, the run's counts apply.
    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        let index = self.first_wrong(answer)?;
        let all: Vec<usize> = (0..LETTERS.len()).map(|it| chosen(answer, it)).collect::<Option<_>>()?;
        let Decision { request, counts } = self.decisions[index];
        let is_explained_by =
            |count: &dyn Fn(usize) -> u32| (0..BACKENDS.len()).all(|other| count(all[index]) <= count(other));
        let is_failing = |backend: usize| Some(backend) == self.failing;
        // The counts that a student would use who avoids the failing backend, who counts its errors as active requests,
        // or who counts requests that have ended.
        let without_failing = |backend| if is_failing(backend) { u32::MAX } else { counts[backend] };
        let with_errors =
            |backend| counts[backend] + if is_failing(backend) { self.errors_before(index) } else { 0 };
        let with_ended = |backend| {
            let requests = self.earlier.iter().chain(self.decisions.iter().map(|it| &it.request));
            requests.filter(|it| it.backend == backend && it.arrival < request.arrival).count() as u32
        };
        if is_round_robin(&all) {
            Some("practice-backend-choice-mistake-round-robin")
        } else if !all.iter().any(|backend| is_failing(*backend)) && is_explained_by(&without_failing) {
            Some("practice-backend-choice-mistake-avoided")
        } else if is_explained_by(&with_errors) {
            Some("practice-backend-choice-mistake-errors")
        } else {
            is_explained_by(&with_ended).then_some("practice-backend-choice-mistake-ended")
        }
    }

    /// Returns the times at which a backend's earlier requests end.
    fn earlier_ends(&self, backend: usize) -> Vec<u32> {
        self.earlier.iter().filter(|it| it.backend == backend).map(|it| it.end).collect()
    }
}

impl Case for Routing {
    fn givens(&self) -> Value {
        json!({
            "response_ms": self.response_times,
            "broken": self.failing.map(|backend| BACKENDS[backend]),
            "active_until_ms": ([0, 1, 2].map(|backend| self.earlier_ends(backend))),
            "arrivals_ms": self.decisions.map(|it| it.request.arrival),
        })
    }

    fn question(&self) -> Question {
        let field = |index: usize| {
            let input = Input::Choice { choices: Choice::named(BACKENDS) };
            Field::new(LETTERS[index], self.say_about("request", index), input)
        };
        Question {
            title: self.say("title"),
            text: self.say(if self.failing.is_some() { "task-broken" } else { "task" }),
            assumption: self.say("assumption"),
            fields: (0..LETTERS.len()).map(field).collect(),
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let backend = |backend: usize| {
            let ends: Vec<String> = self.earlier_ends(backend).iter().map(u32::to_string).collect();
            vec![
                BACKENDS[backend].to_owned(),
                self.response_times[backend].to_string(),
                self.say(if self.failing == Some(backend) { "error" } else { "success" }),
                if ends.is_empty() { say!("practice-none") } else { ends.join(", ") },
            ]
        };
        let request =
            |(letter, it): (&char, &Decision)| vec![letter.to_string(), it.request.arrival.to_string()];
        vec![
            Table {
                caption: self.say("backends"),
                columns: ["backend", "response-time", "response", "ends"].map(|id| self.say(id)).into(),
                rows: (0..BACKENDS.len()).map(backend).collect(),
            },
            Table {
                caption: self.say("new-requests"),
                columns: ["name", "arrival"].map(|id| self.say(id)).into(),
                rows: LETTERS.iter().zip(&self.decisions).map(request).collect(),
            },
        ]
    }

    fn solution(&self) -> Answer {
        let choices = LETTERS.iter().zip(self.backends());
        choices.fold(Answer::default(), |answer, (letter, backend)| {
            answer.with(&letter.to_string(), [BACKENDS[backend]])
        })
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let (focus, names) = (self.focus(answer), self.backends().map(|backend| BACKENDS[backend]));
        let check = |index: usize| Check {
            letter: Some(LETTERS[index]),
            title: self.say_about("check", index),
            outcome: names[index].to_owned(),
            text: self.say_about("check-text", index),
            is_decisive: index == focus,
        };
        let is_error = Some(self.backends()[focus]) == self.failing;
        Explanation {
            headline: say!(
                "practice-backend-choice-headline",
                backends = names[..4].join(", "),
                last = names[4]
            ),
            reason: self.say_about(if is_error { "reason-broken" } else { "reason" }, focus),
            mistake: self.mistake(answer),
            flaw: None,
            rule: self.say("rule"),
            checks: (0..LETTERS.len()).map(check).collect(),
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        let mut scenario = paused_at(&self.scenario, run::nanos(self.decisions[0].request.arrival - 1));
        scenario.notes = self.say("run-notes");
        scenario
    }
}
