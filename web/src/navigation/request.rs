//! Which scenario an address asks for.

use netsplit_lab::declared::shared;
use netsplit_lab::scenario::address::{Asked, asked};
use netsplit_lab::scenario::{Broken, Decoded, Problem, Scenario, decode, read};
use netsplit_lab::text::{counted, say};
use netsplit_lab::{default_scenario, gallery, text};

/// The pattern and algorithm that a first visit sees.
pub const DEFAULT_SYSTEM: (&str, &str) = ("leader_election", "raft");

/// What an address opens.
#[derive(Clone, Debug, PartialEq)]
pub enum OpenRequest {
    /// It asks for nothing: the default scenario.
    Empty,
    /// A scenario.
    Scenario(Box<Scenario>),
    /// A scenario at another address, which is to be fetched (`navigation::remote`).
    Remote(String),
    /// A link that cannot be opened, and why.
    Invalid(BadLink),
}

/// Why a link cannot be opened.
#[derive(Clone, Debug, PartialEq)]
pub struct BadLink {
    /// "This link was cut short".
    pub title: String,
    /// One or two sentences.
    pub reason: String,
    /// Each problem of an invalid scenario: (path, what is wrong).
    pub problems: Vec<LinkProblem>,
    /// It is a name that the gallery does not have: there is no more of it to be pasted.
    pub requested_by_name: bool,
}

/// A validation error in a linked scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkProblem {
    /// The path of the invalid field, or empty.
    pub path: String,
    pub message: String,
}

/// The default scenario.
pub fn fallback_scenario() -> Scenario {
    default_scenario(DEFAULT_SYSTEM.0, DEFAULT_SYSTEM.1)
}

/// Whether steps lead through a scenario, a line each. Those of a lesson have the page (`lesson::model`).
pub fn has_guided_steps(scenario: &Scenario) -> bool {
    let steps = scenario.lesson.as_ref().and_then(|lesson| lesson.get("steps")?.as_array());
    steps.is_some_and(|steps| steps.iter().any(|step| step.is_string()))
}

/// What an address asks for, from its `?` or `#` on.
pub fn from_url(address: &str) -> OpenRequest {
    match asked(address) {
        Asked::Nothing => OpenRequest::Empty,
        Asked::Link => from_link(address),
        Asked::Gallery(id) => from_gallery(&id),
        Asked::Source(address) => OpenRequest::Remote(address),
    }
}

/// What a fragment, or a whole link that somebody pasted, asks for.
pub fn from_link(text: &str) -> OpenRequest {
    match decode(text.trim(), shared()) {
        Decoded::Nothing => OpenRequest::Empty,
        Decoded::Scenario(mut scenario) => {
            gallery::retell(&mut scenario);
            OpenRequest::Scenario(scenario)
        }
        Decoded::Broken(broken) => OpenRequest::Invalid(explain_broken_link(&broken)),
    }
}

/// A scenario of the gallery.
pub fn from_gallery(id: &str) -> OpenRequest {
    let Some(document) = gallery::document(id) else {
        return OpenRequest::Invalid(BadLink {
            title: say("link-unknown", &[]),
            reason: if gallery().is_empty() {
                say("link-no-gallery", &[])
            } else {
                say("link-unknown-why", &[("name", id.to_owned())])
            },
            problems: Vec::new(),
            requested_by_name: true,
        });
    };
    let mut opening = from_json(document, id);
    if let OpenRequest::Scenario(scenario) = &mut opening {
        scenario.view.story = Some(id.to_owned());
    }
    opening
}

/// What a scenario's file says; `name` is what it was asked for by.
pub fn from_json(text: &str, name: &str) -> OpenRequest {
    match read(text, shared()) {
        Ok(scenario) => OpenRequest::Scenario(Box::new(scenario)),
        Err(problems) => OpenRequest::Invalid(BadLink {
            title: say("link-unfit", &[]),
            reason: say("link-unfit-why", &[("name", name.to_owned())]),
            problems: problems.list.iter().map(localize_problem).collect(),
            requested_by_name: true,
        }),
    }
}

/// Where a problem is, and what.
fn localize_problem(problem: &Problem) -> LinkProblem {
    LinkProblem { path: problem.path.clone(), message: text::problem(&problem.message) }
}

/// A broken link in words for people.
pub fn explain_broken_link(broken: &netsplit_lab::scenario::BrokenLink) -> BadLink {
    let (title, reason) = match &broken.reason {
        Broken::CutShort => ("link-cut-short", "link-cut-short-why"),
        Broken::NewerVersion(_) => ("link-newer", "link-newer-why"),
        Broken::Garbled => ("link-garbled", "link-garbled-why"),
        Broken::Invalid(_) => ("link-invalid", "link-invalid-why"),
        Broken::TooLong => ("link-too-long", "link-too-long-why"),
    };
    let problems = match &broken.reason {
        Broken::Invalid(problems) | Broken::NewerVersion(problems) => {
            let mut list: Vec<LinkProblem> = problems.list.iter().take(12).map(localize_problem).collect();
            let rest = problems.list.len().saturating_sub(12) + problems.more;
            if rest > 0 {
                list.push(LinkProblem { path: String::new(), message: counted("link-more", rest as u64) });
            }
            list
        }
        _ => Vec::new(),
    };
    BadLink { title: say(title, &[]), reason: say(reason, &[]), problems, requested_by_name: false }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::{Seed, encode};

    use super::*;

    #[test]
    fn an_address_without_a_scenario_asks_for_nothing() {
        assert_eq!(from_url(""), OpenRequest::Empty);
        assert_eq!(from_url("?theme=light#help"), OpenRequest::Empty);
    }

    #[test]
    fn a_link_opens_and_a_broken_one_says_why() {
        let link = format!("#s={}", encode(&fallback_scenario()));
        assert!(matches!(from_url(&link), OpenRequest::Scenario(_)));
        let OpenRequest::Invalid(bad) = from_url(&link[..link.len() - 12]) else { panic!("cut short") };
        assert!(bad.title.contains("cut short"), "{bad:?}");
        assert!(!bad.reason.is_empty());
    }

    #[test]
    fn a_run_keeps_what_was_done_to_it_in_other_words() {
        let OpenRequest::Scenario(mut run) = from_gallery("minority-leader") else { panic!("it is there") };
        run.seed = Seed::Number(99);
        let reopened = |address: &str| match from_link(address) {
            OpenRequest::Scenario(reopened) => *reopened,
            other => panic!("{other:?}"),
        };
        // As somebody has made it whose page speaks another language.
        let mut foreign = run.clone();
        foreign.title = "Dos líderes".to_owned();
        foreign.moments.iter_mut().for_each(|moment| moment.text = "Un líder.".to_owned());
        for one in [&run, &foreign] {
            let decoded = reopened(&format!("#s={}", encode(one)));
            assert_eq!(
                (&decoded.title, &decoded.moments, &decoded.seed),
                (&run.title, &run.moments, &run.seed)
            );
        }
        // Who has written texts of their own keeps them.
        let own = reopened(&netsplit_lab::link(*foreign));
        assert_eq!((own.title.as_str(), own.view.story), ("Dos líderes", None));
        assert_eq!(reopened(&netsplit_lab::link(*run)).view.story.as_deref(), Some("minority-leader"));
    }

    #[test]
    fn gallery_scenarios_open_by_name() {
        for entry in gallery() {
            assert!(
                matches!(from_url(&format!("?scenario={}", entry.id)), OpenRequest::Scenario(_)),
                "{}",
                entry.id
            );
        }
        assert!(matches!(from_url("?scenario=no%20such"), OpenRequest::Invalid(_)));
        assert!(matches!(from_url("?src=https://example.org/a.json"), OpenRequest::Remote(_)));
    }
}
