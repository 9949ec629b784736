//! Which page an address asks for: `#course`, `#gallery`, `#glossary`, `#glossary/quorum`.

/// A page of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The course.
    Course,
    /// The gallery; what is looked for there stands behind it (`pages::query`).
    Gallery,
    /// The glossary, at the term of this id; at its start where that is empty.
    Glossary(String),
}

impl Route {
    /// The page that a fragment asks for; nothing where it asks for none.
    pub fn parse(hash: &str) -> Option<Self> {
        let whole = hash.trim_start_matches('#');
        let path = whole.split('&').next().unwrap_or_default();
        match path.split_once('/').unwrap_or((path, "")) {
            ("course", _) => Some(Self::Course),
            ("gallery", _) => Some(Self::Gallery),
            ("glossary", term) => Some(Self::Glossary(term.to_owned())),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::address::{Asked, asked};

    use super::*;

    #[test]
    fn a_fragment_names_a_page_or_none() {
        let term = |id: &str| Some(Route::Glossary(id.to_owned()));
        assert_eq!(Route::parse("#glossary/quorum"), term("quorum"));
        assert_eq!(Route::parse("#glossary"), term(""));
        assert_eq!(Route::parse("#course"), Some(Route::Course));
        assert_eq!(Route::parse("#gallery&find=lag"), Some(Route::Gallery));
        for other in ["", "#", "#s=1.abc.00000000", "#help", "#scenario=gallery"] {
            assert_eq!(Route::parse(other), None, "{other}");
        }
        // No page is taken for a run.
        for page in ["#gallery", "#gallery&find=2.5&pattern=time", "#glossary/p99"] {
            assert_eq!(asked(page), Asked::Nothing, "{page}");
        }
    }
}
