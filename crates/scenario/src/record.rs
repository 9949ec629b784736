//! Converts the document's types to and from JSON.
//!
//! This module takes the place of serde's derive macros. Those generate code for every type, which the page
//! would have to download; here, all types share one implementation through `dyn`.
//!
//! Converting 25 of the document's structs (173 fields) to and from a [`Value`] adds 38 kB of WebAssembly this way,
//! and 158 kB with the derive macros; after gzip, 14 kB and 53 kB. That was measured in a crate with only those structs,
//! with strings in place of durations, distributions and enums, at `opt-level = "z"` with LTO and without `wasm-opt`.
//!
//! A struct implements [`Record`] by passing each of its fields to a [`FieldVisitor`]. Depending on its mode,
//! the visitor reads the fields from JSON, writes them to JSON, or collects their names for validation. Every
//! value that can be a field, including a record, implements [`Field`].

use crate::document::Params;
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::fmt;

/// A value that can be converted to and from JSON.
pub trait Field {
    /// Overwrites `self` with the value parsed from JSON.
    fn read(&mut self, value: &Value) -> Result<(), ReadError>;
    /// Converts `self` to JSON without modifying it. The receiver is `&mut` only because reading and writing
    /// share [`Record::fields`].
    fn write(&mut self) -> Value;
    /// Returns whether the value is empty, zero or false, in which case an optional field is omitted.
    fn blank(&mut self) -> bool {
        false
    }
}

/// A struct that is represented as a JSON object.
pub trait Record {
    /// Passes every field to the visitor, in serialization order.
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>);
}

/// The error for JSON that has the wrong type or lacks a required field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadError {
    /// The name of the innermost offending field, or empty for the top-level value.
    field: &'static str,
    missing: bool,
}

impl ReadError {
    /// A value has the wrong type.
    pub(crate) const TYPE: Self = Self { field: "", missing: false };
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.field, self.missing) {
            ("", _) => f.write_str("the value has the wrong type"),
            (field, true) => write!(f, "missing field `{field}`"),
            (field, false) => write!(f, "field `{field}` has the wrong type"),
        }
    }
}

impl std::error::Error for ReadError {}

/// Converts a value to JSON, omitting defaults.
pub fn to_value<T: Field + Clone>(item: &T) -> Value {
    item.clone().write()
}

/// Converts JSON to a value. This checks only types; use [`mod@crate::validate`] for full validation.
pub fn from_value<T: Field + Default>(value: &Value) -> Result<T, ReadError> {
    let mut item = T::default();
    item.read(value).map(|()| item)
}

/// Returns the JSON field names of a record type.
pub fn field_names<T: Record + Default>() -> Vec<&'static str> {
    field_names_of(&mut T::default())
}

pub(crate) fn field_names_of(record: &mut dyn Record) -> Vec<&'static str> {
    let mut visitor = FieldVisitor::new(Mode::CollectNames);
    record.fields(&mut visitor);
    visitor.names
}

/// Reads, writes or lists the fields of a [`Record`]. There is one method for each kind of field.
pub struct FieldVisitor<'v> {
    mode: Mode<'v>,
    /// The names of the fields visited so far.
    names: Vec<&'static str>,
    /// The first read error.
    error: Option<ReadError>,
}

enum Mode<'v> {
    Read(&'v Map<String, Value>),
    Write(Map<String, Value>),
    CollectNames,
}

impl<'v> FieldVisitor<'v> {
    fn new(mode: Mode<'v>) -> Self {
        Self { mode, names: Vec::new(), error: None }
    }

    /// Visits a field that must be present.
    pub fn required(&mut self, name: &'static str, field: &mut dyn Field) {
        self.always(name, field);
        if let Mode::Read(map) = self.mode
            && !map.contains_key(name)
        {
            self.error.get_or_insert(ReadError { field: name, missing: true });
        }
    }

    /// Visits a field that may be absent when reading, but is always written.
    pub fn always(&mut self, name: &'static str, field: &mut dyn Field) {
        if let Some(value) = self.input(name)
            && let Err(error) = field.read(value)
        {
            self.fail(name, error);
        }
        self.write(name, field);
    }

    /// Records that a field could not be read. Only the first error is kept.
    pub(crate) fn fail(&mut self, name: &'static str, error: ReadError) {
        let field = if error.field.is_empty() { name } else { error.field };
        self.error.get_or_insert(ReadError { field, ..error });
    }

    /// Visits a field that may be absent, and is omitted when it is [blank](Field::blank).
    pub fn optional(&mut self, name: &'static str, field: &mut dyn Field) {
        match self.mode {
            Mode::Write(_) if field.blank() => {}
            _ => self.always(name, field),
        }
    }

    /// Visits a field that takes `default` when absent, and is omitted when it equals `default`.
    pub(crate) fn with_default(
        &mut self,
        name: &'static str,
        field: &mut dyn Field,
        default: &mut dyn Field,
    ) {
        match &self.mode {
            // `dyn Field` cannot be cloned, so copy the default by way of JSON.
            Mode::Read(map) if !map.contains_key(name) => drop(field.read(&default.write())),
            Mode::Write(_) if field.write() == default.write() => {}
            _ => self.always(name, field),
        }
    }

    /// Visits a map whose entries are stored inline, like `#[serde(flatten)]`. When reading, the map receives
    /// every field not visited so far, so call this last.
    pub fn flatten(&mut self, params: &mut Params) {
        match &mut self.mode {
            Mode::Read(map) => {
                let others = map.iter().filter(|(name, _)| !self.names.contains(&name.as_str()));
                params.extend(others.map(|(name, value)| (name.clone(), value.clone())));
            }
            Mode::Write(map) => {
                map.extend(params.iter().map(|(name, value)| (name.clone(), value.clone())));
            }
            Mode::CollectNames => {}
        }
    }

    /// Registers a field name, and returns the field's JSON if the visitor is reading and the field is
    /// present.
    pub(crate) fn input(&mut self, name: &'static str) -> Option<&'v Value> {
        self.names.push(name);
        if let Mode::Read(map) = self.mode { map.get(name) } else { None }
    }

    pub(crate) fn is_writing(&self) -> bool {
        matches!(self.mode, Mode::Write(_))
    }

    /// Writes a field if the visitor is writing, and does nothing otherwise.
    pub fn write(&mut self, name: &str, field: &mut dyn Field) {
        if let Mode::Write(map) = &mut self.mode {
            map.insert(name.to_owned(), field.write());
        }
    }
}

/// Fills in a record from a JSON object.
pub(crate) fn read(record: &mut dyn Record, value: &Value) -> Result<(), ReadError> {
    let mut visitor = FieldVisitor::new(Mode::Read(value.as_object().ok_or(ReadError::TYPE)?));
    record.fields(&mut visitor);
    visitor.error.map_or(Ok(()), Err)
}

/// Converts a record to a JSON object.
pub(crate) fn write(record: &mut dyn Record) -> Map<String, Value> {
    let mut visitor = FieldVisitor::new(Mode::Write(Map::new()));
    record.fields(&mut visitor);
    if let Mode::Write(map) = visitor.mode { map } else { Map::new() }
}

impl<T: Record> Field for T {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        read(self, value)
    }
    fn write(&mut self) -> Value {
        Value::Object(write(self))
    }
    fn blank(&mut self) -> bool {
        write(self).is_empty()
    }
}

impl Field for Value {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        *self = value.clone();
        Ok(())
    }
    fn write(&mut self) -> Value {
        self.clone()
    }
}

impl Field for String {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        value.as_str().ok_or(ReadError::TYPE)?.clone_into(self);
        Ok(())
    }
    fn write(&mut self) -> Value {
        Value::String(self.clone())
    }
    fn blank(&mut self) -> bool {
        self.is_empty()
    }
}

macro_rules! impl_unsigned_field {
    ($($type:ty),*) => {$(
        impl Field for $type {
            fn read(&mut self, value: &Value) -> Result<(), ReadError> {
                *self = value.as_u64().and_then(|value| value.try_into().ok()).ok_or(ReadError::TYPE)?;
                Ok(())
            }
            fn write(&mut self) -> Value {
                Value::from(*self)
            }
            fn blank(&mut self) -> bool {
                *self == 0
            }
        }
    )*};
}
impl_unsigned_field!(u32, u64);

impl Field for f64 {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        *self = value.as_f64().ok_or(ReadError::TYPE)?;
        Ok(())
    }
    fn write(&mut self) -> Value {
        Value::from(*self)
    }
}

impl Field for bool {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        *self = value.as_bool().ok_or(ReadError::TYPE)?;
        Ok(())
    }
    fn write(&mut self) -> Value {
        Value::Bool(*self)
    }
    fn blank(&mut self) -> bool {
        !*self
    }
}

impl<T: Field + Default> Field for Option<T> {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        *self = if value.is_null() { None } else { Some(from_value(value)?) };
        Ok(())
    }
    fn write(&mut self) -> Value {
        self.as_mut().map_or(Value::Null, Field::write)
    }
    fn blank(&mut self) -> bool {
        self.is_none()
    }
}

/// A type-erased `Vec`, so that [`read_list`] and [`write_list`] are compiled only once.
trait List {
    /// Replaces the contents with `length` default entries.
    fn reset(&mut self, length: usize);
    fn entry(&mut self, index: usize) -> Option<&mut dyn Field>;
}

impl<T: Field + Default> List for Vec<T> {
    fn reset(&mut self, length: usize) {
        self.clear();
        self.resize_with(length, T::default);
    }
    fn entry(&mut self, index: usize) -> Option<&mut dyn Field> {
        self.get_mut(index).map(|entry| entry as _)
    }
}

fn read_list(list: &mut dyn List, value: &Value) -> Result<(), ReadError> {
    let values = value.as_array().ok_or(ReadError::TYPE)?;
    list.reset(values.len());
    for (index, value) in values.iter().enumerate() {
        if let Some(entry) = list.entry(index) {
            entry.read(value)?;
        }
    }
    Ok(())
}

fn write_list(list: &mut dyn List) -> Value {
    let mut values = Vec::new();
    while let Some(entry) = list.entry(values.len()) {
        values.push(entry.write());
    }
    Value::Array(values)
}

impl<T: Field + Default> Field for Vec<T> {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        read_list(self, value)
    }
    fn write(&mut self) -> Value {
        write_list(self)
    }
    fn blank(&mut self) -> bool {
        self.is_empty()
    }
}

impl<T: Field + Default> Field for BTreeMap<String, T> {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        self.clear();
        for (name, value) in value.as_object().ok_or(ReadError::TYPE)? {
            self.insert(name.clone(), from_value(value)?);
        }
        Ok(())
    }
    fn write(&mut self) -> Value {
        Value::Object(self.iter_mut().map(|(name, field)| (name.clone(), field.write())).collect())
    }
    fn blank(&mut self) -> bool {
        self.is_empty()
    }
}

/// Implements [`Field`] as a JSON string, using the type's `Display` and `FromStr`.
macro_rules! impl_string_field {
    ($($type:ty),*) => {$(
        impl $crate::record::Field for $type {
            fn read(&mut self, value: &serde_json::Value) -> Result<(), $crate::record::ReadError> {
                let error = $crate::record::ReadError::TYPE;
                *self = value.as_str().and_then(|text| text.parse().ok()).ok_or(error)?;
                Ok(())
            }
            fn write(&mut self) -> serde_json::Value {
                serde_json::Value::String(self.to_string())
            }
        }
    )*};
}
pub(crate) use impl_string_field;

/// Implements [`Field`] for a fieldless enum, given the JSON string of each variant.
macro_rules! impl_enum_field {
    ($type:ident { $($variant:ident: $name:literal),* $(,)? }) => {
        impl $crate::record::Field for $type {
            fn read(&mut self, value: &serde_json::Value) -> Result<(), $crate::record::ReadError> {
                *self = match value.as_str() {
                    $(Some($name) => Self::$variant,)*
                    _ => return Err($crate::record::ReadError::TYPE),
                };
                Ok(())
            }
            fn write(&mut self) -> serde_json::Value {
                let name = match self {
                    $(Self::$variant => $name,)*
                };
                serde_json::Value::String(name.to_owned())
            }
        }
    };
}
pub(crate) use impl_enum_field;

/// Implements serde's traits in terms of [`Field`], so that other crates can use these types with serde.
macro_rules! impl_serde {
    ($($type:ty),* $(,)?) => {$(
        impl serde::Serialize for $type {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                $crate::record::to_value(self).serialize(serializer)
            }
        }
        impl<'de> serde::Deserialize<'de> for $type {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let value = serde_json::Value::deserialize(deserializer)?;
                $crate::record::from_value(&value).map_err(serde::de::Error::custom)
            }
        }
    )*};
}
pub(crate) use impl_serde;
