//! The offset at which a consumer starts if its group has not committed one.
//!
//! Kafka's consumer starts at the end of the partition (`auto.offset.reset` in `ConsumerConfig`), and Kafka Streams at
//! the beginning (`StreamsConfig`). A design shows a system that is already in operation, so its groups exist, and have
//! read everything that was published before the run.

use netsplit_parts::connector::ConsumerGroup;
use netsplit_parts::{choices, parameters};
use netsplit_sim::declare::Settings;

choices! {
    /// The values of `auto.offset.reset`.
    pub(crate) enum OffsetReset {
        /// `Earliest` in a design or with transactions, and otherwise `Latest`.
        Default = "default",
        /// The end of the partition, which skips the records that are already there.
        Latest = "latest",
        /// The beginning of the partition.
        Earliest = "earliest",
    }
}

parameters! {
    /// The settings for a consumer's start.
    pub(crate) struct StartConfig {
        offset_reset: OffsetReset = OffsetReset::OPTION.in_group("consumers"),
    }
}

/// The state of the consumer groups at the start of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GroupStart {
    /// The groups are already consuming.
    Running,
    /// The groups are new, and have no offsets.
    New(OffsetReset),
}

impl GroupStart {
    pub(crate) fn of(settings: &Settings) -> Self {
        let offset_reset = StartConfig::of(settings).offset_reset;
        let is_in_design = !ConsumerGroup::all_of(settings).is_empty();
        if is_in_design && offset_reset == OffsetReset::Default {
            Self::Running
        } else {
            Self::New(offset_reset)
        }
    }

    /// Returns whether the user has chosen to skip the records that a partition already has.
    pub(crate) fn skips_records(self) -> bool {
        self == Self::New(OffsetReset::Latest)
    }

    /// Returns the offset at which to start in a partition that ends at `end`. The log is never deleted, so it begins at 0.
    pub(crate) fn first_offset(self, end: u64) -> u64 {
        match self {
            Self::Running | Self::New(OffsetReset::Earliest) => 0,
            Self::New(OffsetReset::Default | OffsetReset::Latest) => end,
        }
    }
}
