//! The rules for a system that runs as a part of a design.

use netsplit_wiring::SystemRecord;

use super::ignored::Rule;
use crate::record::{Algorithm, PresetValue};

/// How a system behaves as a part of a design. Start from [`Self::DEFAULT`].
#[derive(Clone, Copy, Debug)]
pub struct PartRules {
    /// The roles of the nodes that other parts replace, such as a queue's built-in consumers.
    pub replaced_roles: &'static [&'static str],
    /// The parameters that describe those nodes, and that a design therefore cannot set.
    pub replaced_params: &'static [&'static str],
    /// The values that presets give to the parameters that a design adds, each after the ids of those presets.
    pub preset_values: &'static [(&'static str, PresetValue)],
    /// The conditions under which its other parameters have no effect.
    pub ignored: &'static [Rule],
    /// Whether it can also be a look-aside cache.
    pub can_cache: bool,
    /// Whether a stream processor can read from it and write to it.
    pub has_connectors: bool,
    /// Whether a database runs all commands on one thread, so that it has no `cores` setting.
    pub is_single_threaded: bool,
    /// Whether several parts can consume from it, each of which receives every message.
    pub has_consumer_groups: bool,
}

impl PartRules {
    /// A system that keeps all of its nodes and parameters.
    pub const DEFAULT: Self = Self {
        replaced_roles: &[],
        replaced_params: &[],
        preset_values: &[],
        ignored: &[],
        can_cache: false,
        has_connectors: false,
        is_single_threaded: false,
        has_consumer_groups: false,
    };
}

impl SystemRecord for Algorithm {
    fn ids(&self) -> (&str, &str) {
        (self.pattern.id, self.id)
    }
}
