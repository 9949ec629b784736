//! Adding lessons leaves the released ones as they are.

use netsplit_lab::scenario::{Decoded, decode, lesson};
use netsplit_lab::teach::lesson::{built_in_id, content_hash, rules_hash};
use netsplit_lab::{gallery, link, owned_catalog};

use super::lessons;

/// Links and saved progress name a lesson by its id, so its number may change. Saved attempts and result
/// links hold its rules hash, and a link with a copy of the lesson is recognized by its content hash. Such a link gets the
/// current texts first, so rewording a task may change that last hash.
#[test]
fn released_lessons_keep_their_ids_and_hashes() {
    let mut current = Vec::new();
    for (id, document, lesson) in lessons() {
        let (rules, content) = (rules_hash(&document, &lesson), content_hash(&document, &lesson));
        current.push(format!("{id} {rules:08x} {content:08x}"));
    }
    for released in include_str!("../../released/lessons.txt").lines() {
        assert!(
            current.iter().any(|line| line == released),
            "{released} is not among:\n{}",
            current.join("\n")
        );
    }
}

/// A reload opens the lesson from a link, and must not take it for somebody else's.
#[test]
fn a_lesson_is_still_built_in_after_it_has_been_a_link() {
    let catalog = owned_catalog();
    for (id, mut document, steps) in lessons() {
        document.view.story = Some(id.to_owned());
        let Decoded::Scenario(mut opened) = decode(&link(document), &catalog) else { panic!("{id}") };
        gallery::localize(&mut opened);
        assert!(lesson::from_scenario(&opened).as_ref() == Some(&steps), "{id}");
        assert_eq!(built_in_id(&opened, &steps), Some(id));
    }
}

/// The page says "lesson 3 of N", where N is the number of lessons.
#[test]
fn lessons_are_numbered_without_gaps() {
    let mut numbers: Vec<u32> = lessons().iter().filter_map(|(.., lesson)| lesson.number).collect();
    numbers.sort_unstable();
    assert!(numbers.iter().copied().eq(1..=numbers.len() as u32), "{numbers:?}");
}
