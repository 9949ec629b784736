//! Decides whether a link opens in story mode or in the workbench.
//!
//! A link made in story mode says so with `story=1`. The run that is saved with a history entry is such a
//! link, so a reload keeps the mode.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::url_params::parameter;

use crate::browser;
use crate::shell::mode::UrlOptions;

/// The suffix of a link's fragment that opens it in story mode.
pub const STORY_SUFFIX: &str = "&story=1";

/// The `localStorage` key that is `"1"` if the user last chose the workbench over story mode.
const WORKBENCH_STORAGE_KEY: &str = "netsplit-workbench";

/// Returns the relative URL that opens a gallery scenario, in story mode if it is a story.
pub fn story_url(id: &str) -> String {
    format!("?scenario={id}{STORY_SUFFIX}")
}

/// Returns whether `scenario`, which came from `link`, opens in story mode.
pub fn opens_as_story(link: &str, scenario: &Scenario, options: &UrlOptions) -> bool {
    let prefers_workbench = browser::storage_get(WORKBENCH_STORAGE_KEY).as_deref() == Some("1");
    is_story_link(link, scenario, options, prefers_workbench)
}

/// Remembers the user's choice of mode, for links that name none.
pub fn remember_mode(story_mode: bool) {
    browser::storage_set(WORKBENCH_STORAGE_KEY, if story_mode { "0" } else { "1" });
}

fn is_story_link(link: &str, scenario: &Scenario, options: &UrlOptions, prefers_workbench: bool) -> bool {
    let is_wanted = match parameter(link, "story").as_deref() {
        Some("1") => true,
        Some("0") => false,
        _ => scenario.view.cursor.is_none() && options.allow_welcome && !prefers_workbench,
    };
    is_wanted && options.editable && !scenario.moments.is_empty()
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::{Cursor, Moment};

    use super::*;

    #[test]
    fn the_link_decides_before_the_cursor_and_the_preference() {
        let opens = |link: &str, scenario: &Scenario, prefers_workbench: bool| {
            is_story_link(link, scenario, &UrlOptions::parse(link, false), prefers_workbench)
        };
        let mut story = Scenario { moments: vec![Moment::default()], ..Scenario::default() };
        assert!(opens("?scenario=x", &story, false) && !opens("?scenario=x", &story, true));
        for link in ["?story=0", "?first=0", "?editable=0"] {
            assert!(!opens(link, &story, false), "{link}");
        }
        story.view.cursor = Some(Cursor::default());
        assert!(!opens("#s=1.a", &story, false) && opens("#s=1.a&story=1", &story, true));
        assert!(!opens("?story=1", &Scenario::default(), false));
    }
}
