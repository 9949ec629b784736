//! Algorithm declarations that are built on first use.
//!
//! The catalog has dozens of algorithms, but a session usually runs only one. Building every declaration at
//! startup would delay the page's first frame.

use std::fmt;
use std::ops::{Deref, DerefMut};
use std::sync::{Arc, OnceLock};

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::catalogue::AlgorithmDecl;
use crate::directives::Directives;
use crate::product::ProductNames;

/// Given the parameters and the number of servers, returns their names, followed by those that actions may add.
type NameServers = dyn Fn(&crate::Params, u32) -> Option<Vec<String>> + Send + Sync;
/// Given the id of an algorithm, returns the directives of its system.
type FindDirectives = fn(&str) -> Option<&'static Directives>;
type BuildDecl = Box<dyn Fn() -> AlgorithmDecl + Send + Sync>;

/// A lazily built [`AlgorithmDecl`]. Dereferencing it builds the declaration; reading `id` does not.
pub struct LazyAlgorithm {
    /// The id used in documents.
    pub id: String,
    decl: OnceLock<AlgorithmDecl>,
    /// `None` if the declaration was supplied already built.
    build: Option<BuildDecl>,
    names: OnceLock<ProductNames>,
    build_names: Option<Box<dyn Fn() -> ProductNames + Send + Sync>>,
    find_directives: Option<FindDirectives>,
    pub(crate) name_servers: Option<Arc<NameServers>>,
}

/// The serialized form: the declaration's fields, followed by its product names.
#[derive(Serialize, Deserialize)]
struct Flat<D, N> {
    #[serde(flatten)]
    decl: D,
    #[serde(flatten)]
    names: N,
}

impl LazyAlgorithm {
    /// Creates an algorithm that calls `build` on first use. The declaration that it returns must have this
    /// `id`.
    pub fn new(id: &str, build: impl Fn() -> AlgorithmDecl + Send + Sync + 'static) -> Self {
        Self {
            id: id.to_owned(),
            decl: OnceLock::new(),
            build: Some(Box::new(build)),
            names: OnceLock::new(),
            build_names: None,
            find_directives: None,
            name_servers: None,
        }
    }

    /// Adds product names, which are also built on first use.
    #[must_use]
    pub fn with_names(self, build: impl Fn() -> ProductNames + Send + Sync + 'static) -> Self {
        Self { names: OnceLock::new(), build_names: Some(Box::new(build)), ..self }
    }

    /// Adds the directives of its products. `find` is given the algorithm's id.
    #[must_use]
    pub fn with_directives(self, find: FindDirectives) -> Self {
        Self { find_directives: Some(find), ..self }
    }

    /// Lets validation accept other names for the first role's nodes than `n1`, `n2` and so on. Given the parameters and
    /// the number of nodes, `name` returns their names followed by those that actions may add, or `None` for the usual ones.
    #[must_use]
    pub fn with_server_names(
        self,
        name: impl Fn(&crate::Params, u32) -> Option<Vec<String>> + Send + Sync + 'static,
    ) -> Self {
        Self { name_servers: Some(Arc::new(name)), ..self }
    }

    /// Returns the names that real products use for this algorithm and its parameters.
    pub fn names(&self) -> &ProductNames {
        self.names.get_or_init(|| self.build_names.as_ref().map(|build| build()).unwrap_or_default())
    }

    /// Returns the directives that its products document, if its system has a table of them.
    pub fn directives(&self) -> Option<&'static Directives> {
        self.find_directives?(&self.id)
    }
}

impl From<AlgorithmDecl> for LazyAlgorithm {
    fn from(decl: AlgorithmDecl) -> Self {
        Self {
            id: decl.id.clone(),
            decl: OnceLock::from(decl),
            build: None,
            names: OnceLock::new(),
            build_names: None,
            find_directives: None,
            name_servers: None,
        }
    }
}

impl Deref for LazyAlgorithm {
    type Target = AlgorithmDecl;

    fn deref(&self) -> &AlgorithmDecl {
        self.decl.get_or_init(|| {
            let build = self.build.as_ref().expect("an unbuilt declaration has a builder");
            build()
        })
    }
}

impl DerefMut for LazyAlgorithm {
    fn deref_mut(&mut self) -> &mut AlgorithmDecl {
        // Dereference once to build the declaration.
        let _: &AlgorithmDecl = self;
        self.decl.get_mut().expect("the declaration was just built")
    }
}

impl Clone for LazyAlgorithm {
    fn clone(&self) -> Self {
        // The boxed builders cannot be cloned, so build everything and clone the results.
        Self {
            names: self.names().clone().into(),
            find_directives: self.find_directives,
            name_servers: self.name_servers.clone(),
            ..AlgorithmDecl::clone(self).into()
        }
    }
}

impl PartialEq for LazyAlgorithm {
    fn eq(&self, other: &Self) -> bool {
        **self == **other && self.names() == other.names()
    }
}

impl fmt::Debug for LazyAlgorithm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}

impl Serialize for LazyAlgorithm {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Flat { decl: &**self, names: self.names() }.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for LazyAlgorithm {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let Flat { decl, names } = Flat::<AlgorithmDecl, ProductNames>::deserialize(deserializer)?;
        Ok(Self { names: names.into(), ..decl.into() })
    }
}
