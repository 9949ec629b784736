//! Opens result links.
//!
//! Every way of opening a link produces a scenario, so the result travels to the lesson inside the scenario's
//! `lesson` field, which is raw JSON.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::BrokenLinkKind;
use netsplit_lab::scenario::url_params::parameter;
use netsplit_lab::teach::lesson::{self, Attempt, RESULT_PARAMETER, Submission};
use netsplit_on_demand::{on_demand, part};
use serde_json::Value;

use super::request::OpenRequest;
use crate::session::intent::files::BadLink;
use crate::session::loading::parts;

/// Adds the result in `link`, if it has one, to the request for its lesson.
pub fn attach_result(request: OpenRequest, link: &str) -> OpenRequest {
    match parameter(link, RESULT_PARAMETER) {
        None => request,
        Some(_) if !parts::is_loaded(part::WORKBENCH) => OpenRequest::Awaits(vec![part::WORKBENCH]),
        Some(text) => on_demand!(part::WORKBENCH, with_result(request, text)),
    }
}

fn with_result(mut request: OpenRequest, text: String) -> OpenRequest {
    let OpenRequest::Scenario(document) = &mut request else { return request };
    let Some(lesson) = lesson::for_grading(document) else {
        return request;
    };
    let reason_id = match Submission::decode(&text) {
        Ok(submission) if submission.attempt.has_same_rules(&Attempt::new(document, &lesson)) => {
            // A story with questions is graded without having a `lesson`.
            if let Value::Object(fields) = document.lesson.get_or_insert(serde_json::json!({})) {
                fields.insert(RESULT_PARAMETER.to_owned(), text.into());
            }
            return request;
        }
        Ok(_) | Err(BrokenLinkKind::NewerVersion(_)) => "result-link-other-version",
        Err(_) => "result-link-damaged",
    };
    OpenRequest::Invalid(BadLink {
        title: translate("result-link-unreadable", &[]),
        reason: translate(reason_id, &[]),
        problems: Vec::new(),
        requested_by_name: false,
    })
}
