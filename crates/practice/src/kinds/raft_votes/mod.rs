//! Raft votes: the student is a server that has received a RequestVote, and decides it.
//!
//! The vote and the new term are those in the real server's reply. The three checks are from figure 2 and section 5.4.1
//! of Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm".

mod picture;
mod run;

use netsplit_lab::scenario::Scenario;
use netsplit_sim::time::Nanos;
use serde::Serialize;
use serde_json::{Value, json};

use super::{Case, paused_at};
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

/// The fields of a RequestVote, by their names in the paper.
const TERM: &str = "term";
const CANDIDATE_ID: &str = "candidateId";
const LAST_LOG_INDEX: &str = "lastLogIndex";
const LAST_LOG_TERM: &str = "lastLogTerm";
/// A problem's link opens its run this long before the request arrives.
const LEAD_TIME: Nanos = 5_000_000;

/// A server just before the request arrives.
#[derive(Clone, Serialize)]
struct Server {
    name: String,
    current_term: u64,
    voted_for: Option<String>,
    /// The term of each entry.
    log: Vec<u64>,
    #[serde(skip)]
    commit_index: u64,
    /// "follower", "candidate", "leader" or "crashed".
    #[serde(skip)]
    role: &'static str,
}

#[derive(Clone, PartialEq, Serialize)]
struct Request {
    term: u64,
    candidate_id: String,
    last_log_index: u64,
    last_log_term: u64,
}

impl Request {
    fn fields(&self) -> [(&'static str, String); 4] {
        [
            (TERM, self.term.to_string()),
            (CANDIDATE_ID, self.candidate_id.clone()),
            (LAST_LOG_INDEX, self.last_log_index.to_string()),
            (LAST_LOG_TERM, self.last_log_term.to_string()),
        ]
    }
}

pub(super) struct Vote {
    scenario: Scenario,
    arrival: u64,
    request: Request,
    voter: Server,
    candidate: Server,
    bystander: Server,
    /// The voter's reply.
    is_granted: bool,
    new_term: u64,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Vote> {
    // Half are granted, most of them to a shorter log. The four reasons for a denial are equally common.
    let (is_granted, reason) = match dice.chance(1, 2) {
        true => (true, if dice.chance(5, 6) { LAST_LOG_TERM } else { LAST_LOG_INDEX }),
        false => (false, dice.pick(&[TERM, CANDIDATE_ID, LAST_LOG_INDEX, LAST_LOG_TERM])),
    };
    let is_wanted = |vote: &Vote| {
        let is_instructive = reason != LAST_LOG_TERM || vote.is_length_misleading();
        vote.reasons()[0] == reason && vote.failed_checks().is_empty() == is_granted && is_instructive
    };
    run::search(dice, reason == LAST_LOG_TERM, &is_wanted)
}

impl Vote {
    /// Returns the term and the index of the last entry in the voter's log.
    fn own_last_entry(&self) -> (u64, u64) {
        (self.voter.log.last().copied().unwrap_or(0), self.voter.log.len() as u64)
    }

    fn is_log_up_to_date(&self) -> bool {
        (self.request.last_log_term, self.request.last_log_index) >= self.own_last_entry()
    }

    /// Returns whether comparing only the lengths of the logs gives the opposite result.
    fn is_length_misleading(&self) -> bool {
        let (own, other) = (self.own_last_entry().1, self.request.last_log_index);
        own != other && (other > own) != self.is_log_up_to_date()
    }

    /// Returns the field that settles the comparison of the logs.
    fn log_field(&self) -> &'static str {
        if self.request.last_log_term == self.own_last_entry().0 { LAST_LOG_INDEX } else { LAST_LOG_TERM }
    }

    /// Returns the server for which the voter has voted in the request's term, if that is not the candidate.
    fn rival(&self) -> Option<&String> {
        let is_same_term = self.request.term == self.voter.current_term;
        self.voter.voted_for.as_ref().filter(|name| is_same_term && **name != self.request.candidate_id)
    }

    /// Returns the field behind each check that fails.
    fn failed_checks(&self) -> Vec<&'static str> {
        let checks = [
            (self.request.term < self.voter.current_term, TERM),
            (self.rival().is_some(), CANDIDATE_ID),
            (!self.is_log_up_to_date(), self.log_field()),
        ];
        checks.into_iter().filter_map(|(fails, field)| fails.then_some(field)).collect()
    }

    /// Returns the fields that are valid reasons: those of the failed checks or, for a granted vote, that of the log.
    fn reasons(&self) -> Vec<&'static str> {
        let failed = self.failed_checks();
        if failed.is_empty() { vec![self.log_field()] } else { failed }
    }

    fn vote(&self) -> &'static str {
        if self.is_granted { "grant" } else { "deny" }
    }

    /// Translates one of the messages that explain this problem, all of which may use any of its numbers.
    fn say(&self, id: &str) -> String {
        let (own_last_term, own_length) = self.own_last_entry();
        say!(
            &format!("practice-raft-votes-{id}"),
            voter = self.voter.name,
            candidate = self.request.candidate_id,
            term = self.request.term,
            length = self.request.last_log_index,
            last = self.request.last_log_term,
            ownterm = self.voter.current_term,
            ownvote = self.voter.voted_for.clone().unwrap_or_default(),
            ownlength = own_length,
            ownlast = own_last_term,
        )
    }

    /// Returns the id of the message that explains each of the three checks.
    fn check_message_ids(&self) -> [&'static str; 3] {
        use std::cmp::Ordering::{Equal, Greater, Less};
        let (terms, has_voted) =
            (self.request.term.cmp(&self.voter.current_term), self.voter.voted_for.is_some());
        let (own_last_term, own_length) = self.own_last_entry();
        let (term, vote) = match terms {
            Less => ("term-lower", "vote-past"),
            Equal => ("term-equal", if self.rival().is_some() { "vote-given" } else { "vote-free" }),
            Greater => ("term-higher", if has_voted { "vote-expired" } else { "vote-free" }),
        };
        let log = match (
            self.request.last_log_term.cmp(&own_last_term),
            self.request.last_log_index.cmp(&own_length),
        ) {
            (Greater, _) => "log-later",
            (Less, _) => "log-earlier",
            (Equal, Greater) => "log-longer",
            (Equal, Equal) => "log-equal",
            (Equal, Less) => "log-shorter",
        };
        [term, vote, log]
    }

    /// Returns the index of the check that gives the first reason.
    fn decisive_check(&self) -> usize {
        [TERM, CANDIDATE_ID].iter().position(|field| *field == self.reasons()[0]).unwrap_or(2)
    }

    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        let (failed, is_vote_right) = (self.failed_checks(), answer.has("vote", self.vote()));
        let only_log_matters = failed.iter().all(|field| *field == self.log_field());
        let has_new_term = self.new_term > self.voter.current_term;
        if !is_vote_right
            && answer.has("reason", LAST_LOG_INDEX)
            && only_log_matters
            && self.is_length_misleading()
        {
            Some("practice-raft-votes-mistake-length")
        } else if answer.has("reason", CANDIDATE_ID) && has_new_term && self.voter.voted_for.is_some() {
            answer.has("vote", "deny").then_some("practice-raft-votes-mistake-old-vote")
        } else if answer.has("vote", "grant") && failed == [CANDIDATE_ID] {
            Some("practice-raft-votes-mistake-twice")
        } else {
            let keeps_term = answer.numbers("term") == Some(vec![self.voter.current_term as i64]);
            (has_new_term && keeps_term).then_some("practice-raft-votes-mistake-term")
        }
    }
}

impl Case for Vote {
    fn givens(&self) -> Value {
        json!({"request": self.request, "voter": self.voter})
    }

    fn question(&self) -> Question {
        let votes = ["grant", "deny"].map(|id| Choice::new(id, self.say(id))).into();
        let reasons = Choice::named(self.request.fields().map(|(name, _)| name));
        Question {
            title: self.say("title"),
            text: self.say("task"),
            assumption: self.say("assumption"),
            fields: vec![
                Field::new("vote", self.say("vote"), Input::Choice { choices: votes }),
                Field::new("reason", self.say("reason"), Input::Choice { choices: reasons })
                    .hint(self.say("reason-hint")),
                Field::number("term", self.say("new-term"), 2).hint(self.say("new-term-hint")),
            ],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let columns = || vec![self.say("field"), self.say("value")];
        let log: Vec<String> = self.voter.log.iter().map(u64::to_string).collect();
        let own_state = vec![
            vec!["currentTerm".to_owned(), self.voter.current_term.to_string()],
            vec!["votedFor".to_owned(), self.voter.voted_for.clone().unwrap_or_else(|| self.say("nobody"))],
            vec![self.say("log-terms"), log.join(", ")],
        ];
        let request = self.request.fields().map(|(name, value)| vec![name.to_owned(), value]).into();
        vec![
            Table { caption: "RequestVote".to_owned(), columns: columns(), rows: request },
            Table { caption: self.say("own-state"), columns: columns(), rows: own_state },
        ]
    }

    fn solution(&self) -> Answer {
        Answer::default()
            .with("vote", [self.vote()])
            .with("reason", [self.reasons()[0]])
            .with("term", [self.new_term])
    }

    fn accepts(&self, field: &Field, answer: &Answer) -> bool {
        match field.id.as_str() {
            "reason" => self.reasons().iter().any(|reason| answer.has("reason", reason)),
            _ => field.is_same(answer, &self.solution()),
        }
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let (failed, check_message_ids) = (self.failed_checks(), self.check_message_ids());
        let check = |index: usize| {
            let field = [TERM, CANDIDATE_ID, self.log_field()][index];
            let outcome = if failed.contains(&field) { "practice-no" } else { "practice-yes" };
            Check {
                letter: Some(['A', 'B', 'C'][index]),
                title: self.say(["check-term", "check-vote", "check-log"][index]),
                outcome: if check_message_ids[index] == "vote-past" { String::new() } else { say!(outcome) },
                text: self.say(check_message_ids[index]),
                is_decisive: self.reasons().contains(&field),
            }
        };
        Explanation {
            headline: self.say(&format!("must-{}", self.vote())),
            reason: self.say(&format!("{}-reason", check_message_ids[self.decisive_check()])),
            mistake: self.mistake(answer),
            flaw: None,
            rule: self.say("rule"),
            checks: (0..3).map(check).collect(),
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        let mut scenario = paused_at(&self.scenario, self.arrival - LEAD_TIME);
        scenario.notes = self.say("run-notes");
        scenario
    }

    fn mistaken_run(&self, answer: &Answer) -> Option<(String, Scenario)> {
        if !answer.has("vote", "grant") || self.failed_checks() != [self.log_field()] {
            return None;
        }
        let (scenario, index) = run::without_log_check(self)?;
        let harm = say!("practice-raft-votes-harm", candidate = self.request.candidate_id, index = index);
        Some((harm, paused_at(&scenario, self.arrival - LEAD_TIME)))
    }
}
