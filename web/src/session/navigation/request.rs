//! Turns URLs, links, gallery ids and JSON into requests to open a scenario.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::{files, import};
use netsplit_lab::i18n::text::{self, translate, translate_count};
use netsplit_lab::run::figure_defaults;
use netsplit_lab::scenario::link::extract_json;
use netsplit_lab::scenario::url_params::{self, UrlTarget};
use netsplit_lab::scenario::{
    BrokenLink, BrokenLinkKind, Decoded, Problem, Problems, Scenario, decode, json, read, validate,
};
use netsplit_lab::{gallery, workbench_scenario};
use netsplit_on_demand::{on_demand, part};

use super::address;
use super::code::{request_from_json, request_from_url};
use super::design::{BUILD_FRAGMENT, EMPTY_DESIGN};
use super::lesson::{first_scenario, has_lesson};
use super::result_link::attach_result;
use crate::session::intent::files::{BadLink, LinkProblem};
use crate::session::intent::route::has_fragment;
use crate::session::loading::parts;
use crate::session::loading::systems::{awaited_by_document, awaited_by_story, for_scenario};
use crate::session::loading::words::{parts_of_document, uses_excerpts};

/// The pattern and the algorithm of [`fallback_scenario`].
pub const FALLBACK_SYSTEM: (&str, &str) = ("leader_election", "raft");
/// The most validation problems to list for a broken link.
const MAX_LISTED_PROBLEMS: usize = 12;

/// The scenario that a URL or a link asks for.
#[derive(Clone, Debug, PartialEq)]
pub enum OpenRequest {
    /// No scenario was specified.
    Empty,
    Scenario(Box<Scenario>),
    /// The URL of a scenario that `navigation::remote` has yet to fetch.
    Remote(String),
    /// A document that cannot be read until these parts have loaded.
    Awaits(Vec<&'static str>),
    Invalid(BadLink),
}

/// Returns the request that waits for `missing`, unless that is empty.
fn awaiting(missing: Vec<&'static str>) -> Option<OpenRequest> {
    (!missing.is_empty()).then_some(OpenRequest::Awaits(missing))
}

/// Returns the scenario to open when no other is available.
pub fn fallback_scenario() -> Scenario {
    workbench_scenario(FALLBACK_SYSTEM.0, FALLBACK_SYSTEM.1)
}

/// Interprets a URL suffix, which starts at the `?` or `#`.
pub fn from_url(suffix: &str) -> OpenRequest {
    if has_fragment(suffix, BUILD_FRAGMENT) {
        // The empty canvas lists the blueprints.
        return awaiting(parts::missing(&[part::BUILD, part::LIBRARY]))
            .unwrap_or_else(|| from_json(EMPTY_DESIGN, BUILD_FRAGMENT));
    }
    if let Some(request) = request_from_url(suffix) {
        return request;
    }
    // Once its part has loaded, `address::resolve` turns the address of any available item into a link.
    if let Some(key) = address::requested_key(suffix) {
        return awaiting(parts::missing(&[part::WORKBENCH]))
            .unwrap_or_else(|| on_demand!(part::WORKBENCH, address::unavailable(&key)));
    }
    match url_params::target(suffix) {
        UrlTarget::Nothing => OpenRequest::Empty,
        UrlTarget::Link => from_link(suffix),
        UrlTarget::Gallery(id) => with_parameters(from_gallery(&id), suffix),
        UrlTarget::Source(url) => OpenRequest::Remote(url),
    }
}

/// Decodes a fragment or a complete pasted link.
pub fn from_link(text: &str) -> OpenRequest {
    awaiting(parts::missing(&[part::VIEWER])).unwrap_or_else(|| on_demand!(part::VIEWER, decode_link(text)))
}

fn decode_link(text: &str) -> OpenRequest {
    let json = extract_json(text.trim()).ok().flatten();
    if let Some(request) = json.and_then(|json| awaiting(awaited_by_document(&json))) {
        return request;
    }
    match decode(text.trim(), catalog()) {
        // The result link of a built-in lesson names the lesson instead of containing it.
        Decoded::Nothing => match url_params::target(text) {
            UrlTarget::Gallery(id) => with_parameters(from_gallery(&id), text),
            _ => OpenRequest::Empty,
        },
        Decoded::Scenario(mut scenario) => {
            gallery::localize(&mut scenario);
            with_parameters(OpenRequest::Scenario(scenario), text)
        }
        Decoded::Broken(broken) => OpenRequest::Invalid(explain_broken_link(&broken)),
    }
}

/// Applies the parameters of `link` that change its document: `predict` and `result`.
pub(super) fn with_parameters(mut request: OpenRequest, link: &str) -> OpenRequest {
    if let (OpenRequest::Scenario(story), Some(value @ ("0" | "1"))) =
        (&mut request, url_params::parameter(link, "predict").as_deref())
    {
        story.set_asks_predictions(value == "1");
    }
    attach_result(request, link)
}

/// Looks up a gallery scenario by id.
pub fn from_gallery(id: &str) -> OpenRequest {
    let Some(document) = gallery::document(id) else {
        if let Some(request) = awaiting(parts::missing(&parts_of_document(id))) {
            return request;
        }
        return OpenRequest::Invalid(BadLink {
            title: translate("link-unknown", &[]),
            reason: if !uses_excerpts() && gallery().is_empty() {
                translate("link-no-gallery", &[])
            } else {
                translate("link-unknown-why", &[("name", id.to_owned())])
            },
            problems: Vec::new(),
            requested_by_name: true,
        });
    };
    let mut request = if gallery::is_lesson(id) { from_json(document, id) } else { from_story(document, id) };
    if let OpenRequest::Scenario(scenario) = &mut request {
        // `story` records which gallery scenario this is, so that a shared link can be localized.
        scenario.view.story = Some(id.to_owned());
    }
    request
}

/// Like [`from_json`], for one of the gallery's stories. These are known to be valid, so they open without the validator.
fn from_story(text: &str, id: &str) -> OpenRequest {
    awaiting(awaited_by_story(text)).unwrap_or_else(|| {
        let story = json::parse(text).ok().and_then(|document| validate(document, catalog()).ok());
        story.map_or_else(
            || from_json(text, id),
            |story| {
                // The `figure` section names nodes and settings, so it would forbid changing them.
                OpenRequest::Scenario(Box::new(Scenario { figure: None, ..story }))
            },
        )
    })
}

/// Parses a scenario file. `name` identifies it in error messages.
pub fn from_json(text: &str, name: &str) -> OpenRequest {
    if let Some(request) = request_from_json(text) {
        return request;
    }
    if let Some(request) = awaiting(awaited_by_document(text)) {
        return request;
    }
    match read_document(text, None) {
        Ok(scenario) => OpenRequest::Scenario(Box::new(scenario)),
        Err(problems) => OpenRequest::Invalid(BadLink {
            title: translate("link-unfit", &[]),
            reason: translate("link-unfit-why", &[("name", name.to_owned())]),
            problems: list_problems(&problems),
            requested_by_name: true,
        }),
    }
}

/// Reads a JSON document whose [awaited parts](awaited_by_document) have loaded. `source` is the file that it was
/// converted from, if any.
pub(super) fn read_document(text: &str, source: Option<&str>) -> Result<Scenario, Problems> {
    match (files::as_figure(text), source) {
        (Some(figure), _) => {
            on_demand!(part::FIGURE_SOURCE, figure_defaults::read(source.unwrap_or(text), &figure))
        }
        (None, Some(source)) => on_demand!(part::MANIFEST, import::read(source, text)),
        (None, None) => read(text, catalog()),
    }
}

/// Translates the first few problems, and adds a line that counts the rest.
pub fn list_problems(problems: &Problems) -> Vec<LinkProblem> {
    let mut list: Vec<LinkProblem> =
        problems.list.iter().take(MAX_LISTED_PROBLEMS).map(localize_problem).collect();
    // `more` counts the problems that did not even fit in `problems.list`.
    let omitted_count = problems.list.len().saturating_sub(MAX_LISTED_PROBLEMS) + problems.more;
    if omitted_count > 0 {
        let message = translate_count("link-more", omitted_count as u64);
        list.push(LinkProblem { path: String::new(), message });
    }
    list
}

fn localize_problem(problem: &Problem) -> LinkProblem {
    LinkProblem { path: problem.path.clone(), message: text::problem_sentence(&problem.message) }
}

fn explain_broken_link(broken: &BrokenLink) -> BadLink {
    let (title, reason) = match &broken.reason {
        BrokenLinkKind::CutShort => ("link-cut-short", "link-cut-short-why"),
        BrokenLinkKind::NewerVersion(_) => ("link-newer", "link-newer-why"),
        BrokenLinkKind::Garbled => ("link-garbled", "link-garbled-why"),
        BrokenLinkKind::Invalid(_) => ("link-invalid", "link-invalid-why"),
        BrokenLinkKind::TooLong => ("link-too-long", "link-too-long-why"),
    };
    let problems = match &broken.reason {
        BrokenLinkKind::Invalid(problems) | BrokenLinkKind::NewerVersion(problems) => list_problems(problems),
        _ => Vec::new(),
    };
    BadLink {
        title: translate(title, &[]),
        reason: translate(reason, &[]),
        problems,
        requested_by_name: false,
    }
}

/// Returns the parts that opening a request needs. Once they have loaded, the answer may name more.
pub fn parts_for_request(request: &OpenRequest) -> Vec<&'static str> {
    match request {
        OpenRequest::Awaits(parts) => parts.clone(),
        OpenRequest::Scenario(scenario) if !has_lesson(scenario) => for_scenario(scenario),
        OpenRequest::Scenario(_) if !parts::is_loaded(part::WORKBENCH) => vec![part::WORKBENCH],
        OpenRequest::Scenario(scenario) => for_scenario(&first_scenario(scenario)),
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::{Seed, encode};

    use super::*;

    #[test]
    fn url_without_a_scenario_is_an_empty_request() {
        assert_eq!(from_url(""), OpenRequest::Empty);
        assert_eq!(from_url("?theme=light#help"), OpenRequest::Empty);
    }

    #[test]
    fn link_opens_unless_it_is_truncated() {
        let link = format!("#s={}", encode(&fallback_scenario()));
        assert!(matches!(from_url(&link), OpenRequest::Scenario(_)));
        let OpenRequest::Invalid(bad_link) = from_url(&link[..link.len() - 12]) else { panic!("cut short") };
        assert!(bad_link.title.contains("cut short"), "{bad_link:?}");
        assert!(!bad_link.reason.is_empty());
    }

    #[test]
    fn gallery_links_are_localized_and_keep_their_edits() {
        let OpenRequest::Scenario(mut run) = from_gallery("minority-leader") else {
            panic!("missing from the gallery")
        };
        run.seed = Seed::Number(99);
        let reopened = |address: &str| match from_link(address) {
            OpenRequest::Scenario(reopened) => *reopened,
            other => panic!("{other:?}"),
        };
        // The same run, shared from a page in Spanish.
        let mut spanish = run.clone();
        spanish.title = "Dos líderes".to_owned();
        spanish.moments.iter_mut().for_each(|moment| moment.text = "Un líder.".to_owned());
        for scenario in [&run, &spanish] {
            let decoded = reopened(&format!("#s={}", encode(scenario)));
            assert_eq!(
                (&decoded.title, &decoded.moments, &decoded.seed),
                (&run.title, &run.moments, &run.seed)
            );
        }
        // Sharing treats text that differs from the gallery's as the user's own, and keeps it.
        let customized = reopened(&netsplit_lab::link(*spanish));
        assert_eq!((customized.title.as_str(), customized.view.story), ("Dos líderes", None));
        assert_eq!(reopened(&netsplit_lab::link(*run)).view.story.as_deref(), Some("minority-leader"));
    }

    #[test]
    fn a_link_with_another_comparison_keeps_its_story() {
        let OpenRequest::Scenario(mut run) = from_gallery("kafka-three-copies") else { panic!("not found") };
        let compare = run.compare.as_mut().expect("the story has a comparison");
        compare.title.clear();
        compare.params.insert("acks".to_owned(), "1".into());
        let OpenRequest::Scenario(reopened) = from_link(&netsplit_lab::link(*run)) else { panic!("invalid") };
        assert_eq!(reopened.view.story.as_deref(), Some("kafka-three-copies"));
        assert_eq!(reopened.compare.map(|compare| compare.title), Some(String::new()));
    }

    #[test]
    fn a_story_asks_its_prediction_only_if_its_link_opts_in() {
        let open = |url: &str| match from_url(url) {
            OpenRequest::Scenario(story) => *story,
            other => panic!("{url}: {other:?}"),
        };
        let (plain, asking) = (open("?scenario=leader-crash"), open("?scenario=leader-crash&predict=1"));
        let (plain_link, asking_link) = (netsplit_lab::link(plain), netsplit_lab::link(asking));
        assert!(
            !extract_json(&plain_link).unwrap().unwrap().contains("predict"),
            "the link is as short as ever"
        );
        for (url, is_asked) in [
            ("?scenario=leader-crash".to_owned(), false),
            (plain_link.clone(), false),
            (format!("?predict=1{plain_link}"), true),
            (asking_link.clone(), true),
            (format!("?predict=0{asking_link}"), false),
        ] {
            let story = open(&url);
            assert_eq!(
                (story.has_questions(), story.view.story.as_deref()),
                (is_asked, Some("leader-crash")),
                "{url}"
            );
        }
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
