//! The built-in exercises, and the message formats of all workloads and services.
//!
//! `netsplit_words::exercises` compiles the files in `crates/lab/exercises` into the JSON that this module reads.

use netsplit_scenario::Problems;

use super::Exercise;
use super::field::Field;
use super::parse::{MAX_ITEMS, parse_json, read_exercise};

/// The material that ships with netsplit for writing nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Library {
    /// The exercises, in teaching order.
    pub exercises: Vec<Exercise>,
    /// A guide to each workload.
    pub(crate) workloads: Vec<Guide>,
    /// A guide to each service.
    pub services: Vec<Guide>,
    /// The messages that all workloads share: `init` and errors.
    pub common: Vec<MessageFormat>,
}

/// The reference for a workload or a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guide {
    /// Maelstrom's name, such as `g-set`.
    pub name: String,
    /// A summary of the workload's checks or the service's guarantees.
    pub summary: String,
    /// An entry for each type of request.
    pub messages: Vec<MessageFormat>,
    /// The code that free play starts with. Empty for a service.
    pub starter: String,
}

/// An example of a request and its reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageFormat {
    /// The purpose of the request.
    pub description: String,
    /// The request's body, as one line of JSON.
    pub request: String,
    /// The reply's body, as one line of JSON.
    pub reply: String,
}

impl Library {
    /// The built-in library as JSON. The page downloads it instead.
    #[cfg(feature = "gallery")]
    pub const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/exercises.json"));

    /// Parses a compiled library.
    ///
    /// # Errors
    /// Returns what is wrong with the first invalid field.
    pub fn parse(text: &str) -> Result<Self, Problems> {
        let document = parse_json(text)?;
        let document = Field::root(&document);
        Ok(Self {
            exercises: read_list(&document.get("exercises"), read_exercise)?,
            workloads: read_list(&document.get("workloads"), read_guide)?,
            services: read_list(&document.get("services"), read_guide)?,
            common: read_list(&document.get("common"), read_message)?,
        })
    }

    /// Finds an exercise by its id.
    pub fn exercise(&self, id: &str) -> Option<&Exercise> {
        self.exercises.iter().find(|exercise| exercise.id == id)
    }

    /// Finds a workload's guide by its name.
    pub fn workload(&self, name: &str) -> Option<&Guide> {
        self.workloads.iter().find(|guide| guide.name == name)
    }
}

fn read_list<T>(list: &Field, read: fn(&Field) -> Result<T, Problems>) -> Result<Vec<T>, Problems> {
    list.items(1..=MAX_ITEMS)?.iter().map(read).collect()
}

fn read_guide(field: &Field) -> Result<Guide, Problems> {
    Ok(Guide {
        name: field.get("name").string()?,
        summary: field.get("summary").text()?,
        messages: read_list(&field.get("messages"), read_message)?,
        starter: field.get("starter").optional(Field::string)?.unwrap_or_default(),
    })
}

fn read_message(field: &Field) -> Result<MessageFormat, Problems> {
    Ok(MessageFormat {
        description: field.get("description").text()?,
        request: field.value["request"].to_string(),
        reply: field.value["reply"].to_string(),
    })
}
