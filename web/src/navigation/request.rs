//! Which scenario an address asks for.

use netsplit_lab::declared::shared;
use netsplit_lab::scenario::address::{Asked, asked};
use netsplit_lab::scenario::{Broken, Decoded, Problem, Scenario, decode, read};
use netsplit_lab::text::{self, counted, say};
use netsplit_lab::{default_scenario, gallery};

/// The pattern and algorithm that a first visit sees.
pub const FIRST: (&str, &str) = ("leader_election", "raft");

/// What an address opens.
#[derive(Clone, Debug, PartialEq)]
pub enum Opening {
    /// It asks for nothing: the default scenario.
    Nothing,
    /// A scenario.
    Scenario(Box<Scenario>),
    /// A scenario at another address, which is to be fetched ([`crate::source`]).
    Elsewhere(String),
    /// A link that cannot be opened, and why.
    Bad(BadLink),
}

/// Why a link cannot be opened.
#[derive(Clone, Debug, PartialEq)]
pub struct BadLink {
    /// "This link was cut short".
    pub title: String,
    /// One or two sentences.
    pub reason: String,
    /// Each problem of an invalid scenario: (path, what is wrong).
    pub problems: Vec<(String, String)>,
    /// It is a name that the gallery does not have: there is no more of it to be pasted.
    pub named: bool,
}

/// The default scenario.
pub fn first() -> Scenario {
    default_scenario(FIRST.0, FIRST.1)
}

/// Whether steps lead through a scenario, a line each. Those of a lesson have the page ([`super::lesson`]).
pub fn leads(scenario: &Scenario) -> bool {
    let steps = scenario.lesson.as_ref().and_then(|lesson| lesson.get("steps")?.as_array());
    steps.is_some_and(|steps| steps.iter().any(|step| step.is_string()))
}

/// What an address asks for, from its `?` or `#` on.
pub fn opening(address: &str) -> Opening {
    match asked(address) {
        Asked::Nothing => Opening::Nothing,
        Asked::Link => link(address),
        Asked::Gallery(id) => from_gallery(&id),
        Asked::Source(address) => Opening::Elsewhere(address),
    }
}

/// What a fragment, or a whole link that somebody pasted, asks for.
pub fn link(text: &str) -> Opening {
    match decode(text.trim(), shared()) {
        Decoded::Nothing => Opening::Nothing,
        Decoded::Scenario(mut scenario) => {
            gallery::retell(&mut scenario);
            Opening::Scenario(scenario)
        }
        Decoded::Broken(broken) => Opening::Bad(explain(&broken)),
    }
}

/// A scenario of the gallery.
pub fn from_gallery(id: &str) -> Opening {
    let Some(document) = gallery::document(id) else {
        return Opening::Bad(BadLink {
            title: say("link-unknown", &[]),
            reason: if gallery().is_empty() {
                say("link-no-gallery", &[])
            } else {
                say("link-unknown-why", &[("name", id.to_owned())])
            },
            problems: Vec::new(),
            named: true,
        });
    };
    let mut opening = from_text(document, id);
    if let Opening::Scenario(scenario) = &mut opening {
        scenario.view.story = Some(id.to_owned());
    }
    opening
}

/// What a scenario's file says; `name` is what it was asked for by.
pub fn from_text(text: &str, name: &str) -> Opening {
    match read(text, shared()) {
        Ok(scenario) => Opening::Scenario(Box::new(scenario)),
        Err(problems) => Opening::Bad(BadLink {
            title: say("link-unfit", &[]),
            reason: say("link-unfit-why", &[("name", name.to_owned())]),
            problems: problems.list.iter().map(told).collect(),
            named: true,
        }),
    }
}

/// Where a problem is, and what.
fn told(problem: &Problem) -> (String, String) {
    (problem.path.clone(), text::problem(&problem.message))
}

/// A broken link in words for people.
pub fn explain(broken: &netsplit_lab::scenario::BrokenLink) -> BadLink {
    let (title, reason) = match &broken.reason {
        Broken::CutShort => ("link-cut-short", "link-cut-short-why"),
        Broken::NewerVersion(_) => ("link-newer", "link-newer-why"),
        Broken::Garbled => ("link-garbled", "link-garbled-why"),
        Broken::Invalid(_) => ("link-invalid", "link-invalid-why"),
        Broken::TooLong => ("link-too-long", "link-too-long-why"),
    };
    let problems = match &broken.reason {
        Broken::Invalid(problems) | Broken::NewerVersion(problems) => {
            let mut list: Vec<(String, String)> = problems.list.iter().take(12).map(told).collect();
            let rest = problems.list.len().saturating_sub(12) + problems.more;
            if rest > 0 {
                list.push((String::new(), counted("link-more", rest as u64)));
            }
            list
        }
        _ => Vec::new(),
    };
    BadLink { title: say(title, &[]), reason: say(reason, &[]), problems, named: false }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_lab::scenario::{Seed, encode};

    #[test]
    fn an_address_without_a_scenario_asks_for_nothing() {
        assert_eq!(opening(""), Opening::Nothing);
        assert_eq!(opening("?theme=light#help"), Opening::Nothing);
    }

    #[test]
    fn a_link_opens_and_a_broken_one_says_why() {
        let link = format!("#s={}", encode(&first()));
        assert!(matches!(opening(&link), Opening::Scenario(_)));
        let Opening::Bad(bad) = opening(&link[..link.len() - 12]) else { panic!("cut short") };
        assert!(bad.title.contains("cut short"), "{bad:?}");
        assert!(!bad.reason.is_empty());
    }

    #[test]
    fn a_run_keeps_what_was_done_to_it_in_other_words() {
        let Opening::Scenario(mut run) = from_gallery("minority-leader") else { panic!("it is there") };
        run.seed = Seed::Number(99);
        let reopened = |address: &str| match link(address) {
            Opening::Scenario(reopened) => *reopened,
            other => panic!("{other:?}"),
        };
        // As somebody has made it whose page speaks another language.
        let mut foreign = run.clone();
        foreign.title = "Dos líderes".to_owned();
        foreign.moments.iter_mut().for_each(|moment| moment.text = "Un líder.".to_owned());
        for one in [&run, &foreign] {
            let told = reopened(&format!("#s={}", encode(one)));
            assert_eq!((&told.title, &told.moments, &told.seed), (&run.title, &run.moments, &run.seed));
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
                matches!(opening(&format!("?scenario={}", entry.id)), Opening::Scenario(_)),
                "{}",
                entry.id
            );
        }
        assert!(matches!(opening("?scenario=no%20such"), Opening::Bad(_)));
        assert!(matches!(opening("?src=https://example.org/a.json"), Opening::Elsewhere(_)));
    }
}
