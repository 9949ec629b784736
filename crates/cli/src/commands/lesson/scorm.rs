//! A lesson as a package for learning platforms (SCORM 1.2): a manifest, and a page that holds netsplit in a frame and reports
//! completion and score. The manifest is that of one content object, as ADL's "SCORM 1.2 Content Aggregation Model" has it.

use flate2::Crc;
use netsplit_lab::lesson::Lesson;
use netsplit_lab::link;
use netsplit_lab::scenario::Scenario;

const PAGE: &str = include_str!("scorm.html");
const MANIFEST: &str = r#"<?xml version="1.0" encoding="UTF-8"?>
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

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// The package of a lesson; `site` is the address of the netsplit that plays it.
pub(super) fn package(file: &Scenario, lesson: &Lesson, site: &str) -> Vec<u8> {
    let title = escape(&file.title);
    let address = format!("{}?embed=1{}", site.split(['?', '#']).next().unwrap_or(site), link(file.clone()));
    let questions = lesson.steps.iter().filter(|step| step.question.is_some()).count();
    let page = PAGE
        .replace("__TITLE__", &title)
        .replace("__ADDRESS__", &escape(&address))
        .replace("__QUESTIONS__", &questions.to_string());
    let manifest = MANIFEST.replace("__TITLE__", &title);
    zip(&[("imsmanifest.xml", manifest.as_bytes()), ("index.html", page.as_bytes())])
}

/// An archive of small files, stored as they are. (PKWARE's APPNOTE, 4.3: local headers, central directory, its end.)
fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    // 1 January 1980: the same lesson makes the same file.
    const DATE: u32 = 0x0021_0000;
    let (mut out, mut directory) = (Vec::new(), Vec::new());
    let short = |into: &mut Vec<u8>, value: u16| into.extend(value.to_le_bytes());
    let long = |into: &mut Vec<u8>, value: u32| into.extend(value.to_le_bytes());
    for (name, content) in files {
        let mut crc = Crc::new();
        crc.update(content);
        let at = out.len() as u32;
        // From the version on: what both headers have.
        let mut facts = Vec::new();
        for value in [10, 0, 0] {
            short(&mut facts, value);
        }
        for value in [DATE, crc.sum(), content.len() as u32, content.len() as u32] {
            long(&mut facts, value);
        }
        short(&mut facts, name.len() as u16);
        short(&mut facts, 0);
        out.extend(b"PK\x03\x04");
        out.extend(&facts);
        out.extend(name.as_bytes());
        out.extend(*content);
        directory.extend(b"PK\x01\x02");
        short(&mut directory, 10);
        directory.extend(&facts);
        for value in [0, 0, 0] {
            short(&mut directory, value);
        }
        long(&mut directory, 0);
        long(&mut directory, at);
        directory.extend(name.as_bytes());
    }
    let at = out.len() as u32;
    out.extend(&directory);
    out.extend(b"PK\x05\x06");
    for value in [0, 0, files.len() as u16, files.len() as u16] {
        short(&mut out, value);
    }
    long(&mut out, directory.len() as u32);
    long(&mut out, at);
    short(&mut out, 0);
    out
}
