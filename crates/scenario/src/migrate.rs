//! Upgrades documents from older format versions, one version at a time, before validation.
//!
//! **Defaults are frozen per version**, because documents omit default values. To change a default, add a
//! version: copy [`v1`] to `v2` with the new value, and add a migration step that writes the old value into
//! every version 1 document that omits it.

mod kafka;

use crate::VERSION;
use crate::validate::{Problem, ProblemMessage};
use serde_json::Value;

/// Upgrades a document to the current version. A document without `version` has version 1.
///
/// # Errors
/// The version is invalid, or newer than [`VERSION`].
pub fn migrate(mut document: Value) -> Result<Value, Problem> {
    if document["semantics"]["engine"].as_u64().is_some_and(|engine| engine < 7) {
        kafka::add_heartbeats(&mut document, false);
    }
    let accepted = if VERSION == 1 { "1".to_owned() } else { format!("a whole number from 1 to {VERSION}") };
    let Some(version) = document.get("version") else {
        if let Some(fields) = document.as_object_mut() {
            fields.insert("version".to_owned(), 1.into());
        }
        return Ok(document);
    };
    match crate::json::to_integer(version).and_then(|number| u64::try_from(number).ok()).or(version.as_u64())
    {
        Some(1) => {
            document["version"] = 1.into();
            Ok(document)
        }
        Some(newer) if newer > u64::from(VERSION) => {
            let (newer, supported) = (newer.to_string(), VERSION.to_string());
            let message =
                ProblemMessage::new("problem-newer-version", &[("version", &newer), ("here", &supported)]);
            Err(Problem { newer: true, ..Problem::new("newer", "version", message, accepted) })
        }
        _ => Err(Problem::new("wrong_version", "version", "problem-version", accepted)),
    }
}

/// The defaults of version 1, which must never change. A new field needs a default that leaves the behavior
/// of existing documents unchanged.
pub(crate) mod v1 {
    use crate::document::{MessageLatencies, Mode, Network, Transport, Workload};
    use crate::{Distribution, Duration, Seed};

    pub const SEED: Seed = Seed::Number(1);
    /// The default length of a run.
    pub(crate) const DURATION: Duration = Duration::from_secs(60);
    /// The algorithms that have another default duration, so that a document must state this one. They are listed here
    /// because documents are written without a catalog.
    pub(crate) const ALWAYS_WITH_DURATION: [&str; 1] = ["bitcoin"];
    pub const LATENCY: Distribution =
        Distribution::Uniform { min: Duration::from_millis(5), max: Duration::from_millis(15) };
    /// The default client think time.
    const THINK: Distribution = Distribution::Exponential { mean: Duration::from_millis(100) };

    impl Default for Network {
        fn default() -> Self {
            Self {
                latency: LATENCY,
                loss: 0.0,
                duplicate: 0.0,
                reorder: 0.0,
                bandwidth: 0,
                transport: Transport::Auto,
                messages: MessageLatencies::new(),
            }
        }
    }

    impl Default for Workload {
        fn default() -> Self {
            Self {
                clients: 3,
                mode: Mode::Closed,
                rate: 100.0,
                think: THINK,
                read_share: 0.5,
                keys: 10,
                skew: 0.0,
                value_bytes: 64,
                timeout: Duration::from_secs(1),
                retries: 0,
                backoff: Duration::from_millis(50),
                retry_budget: 0.0,
                client_skew: 0.0,
                sessions: true,
                start: Duration::ZERO,
                stop: None,
                warm_up: Duration::ZERO,
            }
        }
    }
}
