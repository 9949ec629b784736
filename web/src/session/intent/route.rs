//! Maps URL fragments to pages: `#course`, `#gallery`, `#work`, `#practice/…`, `#scorecard/…`, `#glossary` and `#glossary/quorum`.

use netsplit_on_demand::part;

use super::mode::Mode;
use crate::ui::browser;

/// The paths of the scorecard page that add the open run's system as a row, and its faults as a column.
pub const ADD_ROW: &str = "add-row";
pub const ADD_COLUMN: &str = "add-column";

/// A page that covers the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The list of lessons.
    Course,
    /// The gallery. The rest of the fragment is its query (see `pages::query`).
    Gallery,
    /// The glossary, scrolled to the term with this id, or to the top if the id is empty.
    Glossary(String),
    /// The list of the user's saved work.
    Work,
    /// Practice problems, with the rest of the fragment's path.
    Practice(String),
    /// A scorecard, with the rest of the fragment's path.
    Scorecard(String),
}

impl Route {
    /// Returns the page that a URL fragment refers to, if any.
    pub fn parse(fragment: &str) -> Option<Self> {
        let path = fragment.trim_start_matches('#').split('&').next().unwrap_or_default();
        match path.split_once('/').unwrap_or((path, "")) {
            ("course", _) => Some(Self::Course),
            ("gallery", _) => Some(Self::Gallery),
            ("work", _) => Some(Self::Work),
            ("glossary", term) => Some(Self::Glossary(term.to_owned())),
            ("practice", path) => Some(Self::Practice(path.to_owned())),
            ("scorecard", path) => Some(Self::Scorecard(path.to_owned())),
            _ => None,
        }
    }

    /// Returns the part that has the page.
    pub fn part(&self) -> &'static str {
        match self {
            Self::Practice(_) => part::PRACTICE,
            Self::Scorecard(_) => part::SCORECARD_PAGE,
            _ => part::PAGES,
        }
    }

    /// Returns the page that the URL names. An embed has no pages but practice.
    pub fn requested(mode: Mode) -> Option<Self> {
        let route = Self::parse(&browser::url_fragment());
        route.filter(|route| mode != Mode::Embed || matches!(route, Self::Practice(_)))
    }
}

/// Returns whether the fragment of `url` is `name`, such as `#code`. Parameters may follow it.
pub fn has_fragment(url: &str, name: &str) -> bool {
    url.split('&').any(|part| part.ends_with(name))
}

/// One of the site's four ways in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Destination {
    Learn,
    #[default]
    Explore,
    Build,
    Code,
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::url_params::{UrlTarget, target};

    use super::*;

    #[test]
    fn parameters_may_precede_or_follow_a_fragment() {
        assert!(["#code", "?lang=de#code", "#code&lang=de"].iter().all(|url| has_fragment(url, "#code")));
        assert!(!["#codes", "#gallery&find=code"].iter().any(|url| has_fragment(url, "#code")));
    }

    #[test]
    fn parses_page_fragments_and_rejects_others() {
        let term = |id: &str| Some(Route::Glossary(id.to_owned()));
        assert_eq!(Route::parse("#glossary/quorum"), term("quorum"));
        assert_eq!(Route::parse("#glossary"), term(""));
        assert_eq!(Route::parse("#course"), Some(Route::Course));
        assert_eq!(Route::parse("#gallery&find=lag"), Some(Route::Gallery));
        for other in ["", "#", "#s=1.abc.00000000", "#help", "#work=design-1", "#scenario=gallery"] {
            assert_eq!(Route::parse(other), None, "{other}");
        }
        // A page's fragment must not be mistaken for a link to a run.
        for page in ["#gallery", "#gallery&find=2.5&pattern=time", "#glossary/p99"] {
            assert_eq!(target(page), UrlTarget::Nothing, "{page}");
        }
    }
}
