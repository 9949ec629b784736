//! Packages a lesson or a story for learning platforms such as Moodle, in the SCORM 1.2 format.
//!
//! A package is a zip archive with a manifest and one page. The page embeds netsplit in an iframe, and keeps the
//! student's progress and score in the platform. The manifest declares a single sharable content object (SCO), as
//! defined in ADL's "SCORM 1.2 Content Aggregation Model". The values that the page sets have the formats that Moodle
//! checks in `mod/scorm/datamodels/scorm_12.js`.

mod zip;

use netsplit_scenario::Scenario;
use netsplit_scenario::lesson::{Lesson, from_scenario};
use netsplit_stage::svg::escape;

use crate::i18n::text::{language, translate};
use crate::present::share::link;

const PAGE_TEMPLATE: &str = include_str!("scorm.html");
const PAGE_SCRIPT: &str = include_str!("scorm.js");
/// The sentences that the page can show above the lesson, each with its name in the script.
const NOTICES: [(&str, &str); 4] = [
    ("saved", "scorm-saved"),
    ("kept", "scorm-kept"),
    ("failed", "scorm-failed"),
    ("unrecorded", "scorm-unrecorded"),
];
const MANIFEST_TEMPLATE: &str = r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="netsplit-lesson" version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="lesson">
    <organization identifier="lesson">
      <title>__TITLE__</title>
      <item identifier="item" identifierref="page">
        <title>__TITLE__</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html" />
    </resource>
  </resources>
</manifest>
"#;

/// Builds a SCORM 1.2 package. `site_url` is the URL of the netsplit web app that will play the lesson.
pub fn scorm_package(scenario: &Scenario, lesson: &Lesson, site_url: &str) -> Vec<u8> {
    let mut document = scenario.clone();
    // A link to one step would open that step in every sitting.
    document.view.step = None;
    let is_story = from_scenario(scenario).is_none();
    if is_story {
        document.view.clear_cursor();
    }
    // A fault could change the answer to a story's question.
    let options = if is_story { "&editable=0" } else { "" };
    let question_count = lesson.steps.iter().filter(|step| step.question.is_some()).count();
    let address = format!("?embed=1{options}{}", link(document));
    let is_untitled = scenario.title.trim().is_empty();
    // The platform shows the title beside the package, where it could give a prediction away.
    let title = if scenario.asks_predictions() || (is_story && is_untitled) {
        translate("quiz-neutral-title", &[])
    } else if is_untitled {
        translate("lesson-name", &[])
    } else {
        scenario.title.clone()
    };
    scorm_package_for_page(&title, site_url, &address, question_count)
}

/// Builds a package for any embed that sends `progress` messages. `address` is its query and fragment.
pub fn scorm_package_for_page(title: &str, site_url: &str, address: &str, question_count: usize) -> Vec<u8> {
    let title = escape(&title.replace(char::is_control, " "));
    let lesson_url = [site_url.split(['?', '#']).next().unwrap_or(site_url), address].concat();
    // The script fills in the score.
    let attribute = |(name, id): (&str, &str)| {
        format!(" data-{name}=\"{}\"", escape(&translate(id, &[("score", "__SCORE__".to_owned())])))
    };
    let notices = NOTICES.map(attribute).concat();
    let page = PAGE_TEMPLATE
        .replace("__SCRIPT__", PAGE_SCRIPT)
        .replace("__LANGUAGE__", &language())
        .replace("__NOTICES__", &notices)
        .replace("__QUESTIONS__", &question_count.to_string())
        .replace("__ADDRESS__", &escape(&lesson_url))
        .replace("__TITLE__", &title);
    let manifest = MANIFEST_TEMPLATE.replace("__TITLE__", &title);
    zip::archive(&[("imsmanifest.xml", manifest.as_bytes()), ("index.html", page.as_bytes())])
}
