//! [`Section`]: a part of a document that is kept as JSON, and parsed on first use.

use std::any::Any;
use std::fmt;
use std::marker::PhantomData;
use std::ops::Deref;
use std::sync::{Arc, OnceLock};

use serde_json::Value;

use crate::Params;
use crate::record::{Field, ReadError, from_value};

/// A field of a scenario that dereferences to a `T`. To change it, assign `value.into()`.
///
/// A section is written back as its author spelled it, defaults included. Reading, writing, cloning, comparing and
/// dropping one need none of `T`'s code, so the page downloads that code only with a feature that looks inside.
///
/// Malformed JSON, which a validated scenario never has, gives `T`'s default.
#[derive(Default)]
pub struct Section<T> {
    shared: Arc<Shared>,
    contents: PhantomData<fn() -> T>,
}

#[derive(Default)]
struct Shared {
    json: Value,
    /// The type is erased so that only the code that parses a `T` refers to the code that drops it.
    parsed: OnceLock<Box<dyn Any + Send + Sync>>,
}

/// A type that a [`Section`] can hold.
pub(crate) trait Contents: Field + Default + Send + Sync + 'static {
    /// Whether the section is an object whose keys are written in alphabetical order, instead of the author's.
    const SORTS_KEYS: bool = false;
}

impl Shared {
    fn read(json: &Value, sorts_keys: bool) -> Result<Arc<Self>, ReadError> {
        let json = if sorts_keys { from_value::<Params>(json)?.write() } else { json.clone() };
        Ok(Arc::new(Self { json, parsed: OnceLock::new() }))
    }
}

impl<T: Contents> Field for Section<T> {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        self.shared = Shared::read(value, T::SORTS_KEYS)?;
        Ok(())
    }

    fn write(&mut self) -> Value {
        self.shared.json.clone()
    }
}

impl<T: Contents> From<T> for Section<T> {
    fn from(mut contents: T) -> Self {
        from_value(&contents.write()).unwrap_or_default()
    }
}

impl<T: Contents> Deref for Section<T> {
    type Target = T;

    fn deref(&self) -> &T {
        let Shared { json, parsed } = &*self.shared;
        let contents = parsed.get_or_init(|| Box::new(from_value::<T>(json).unwrap_or_default()));
        contents.downcast_ref().expect("a section is parsed as only one type")
    }
}

impl<T> Clone for Section<T> {
    fn clone(&self) -> Self {
        Self { shared: self.shared.clone(), contents: PhantomData }
    }
}

impl<T> PartialEq for Section<T> {
    fn eq(&self, other: &Self) -> bool {
        self.shared.json == other.shared.json
    }
}

impl<T> fmt::Debug for Section<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.shared.json.fmt(f)
    }
}
