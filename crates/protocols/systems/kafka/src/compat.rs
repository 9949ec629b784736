//! Deprecated names, kept so that programs written against earlier versions still compile.

use crate::Batch;
use crate::log::SequenceCheck;

impl crate::Plan {
    #[deprecated = "use `offsets_partition`"]
    #[doc(hidden)]
    pub fn offsets(&self) -> u32 {
        self.offsets_partition()
    }

    #[deprecated = "use `transaction_partition`"]
    #[doc(hidden)]
    pub fn transactions(&self) -> u32 {
        self.transaction_partition()
    }

    #[deprecated = "use `result_partition`"]
    #[doc(hidden)]
    pub fn results(&self, source: u32) -> u32 {
        self.result_partition(source)
    }

    #[deprecated = "use `input_partition`"]
    #[doc(hidden)]
    pub fn source(&self, partition: u32) -> Option<u32> {
        self.input_partition(partition)
    }

    #[deprecated = "use `min_isr`"]
    #[doc(hidden)]
    pub fn minimum(&self) -> usize {
        self.min_isr()
    }
}

impl crate::Batch {
    #[deprecated = "use `new_marker`"]
    #[doc(hidden)]
    pub fn marks(producer: u64, producer_epoch: u32, commit: bool) -> Self {
        Self::new_marker(producer, producer_epoch, commit)
    }
}

impl crate::Log {
    #[deprecated = "use `check_sequence`"]
    #[doc(hidden)]
    pub fn fits(&self, batch: &Batch) -> SequenceCheck {
        self.check_sequence(batch)
    }

    #[deprecated = "use `clear_producers`"]
    #[doc(hidden)]
    pub fn forget(&mut self) {
        self.clear_producers()
    }

    #[deprecated = "use `start_epoch`"]
    #[doc(hidden)]
    pub fn assign(&mut self, epoch: u32) {
        self.start_epoch(epoch)
    }

    #[deprecated = "use `last_stable_offset`"]
    #[doc(hidden)]
    pub fn stable(&self) -> u64 {
        self.last_stable_offset()
    }

    #[deprecated = "use `end_of_epoch`"]
    #[doc(hidden)]
    pub fn end_of(&self, epoch: u32) -> (Option<u32>, u64) {
        self.end_of_epoch(epoch)
    }
}

impl crate::Transactions {
    #[deprecated = "use `is_committed`"]
    #[doc(hidden)]
    pub fn fate(&self, batch: &Batch) -> Option<bool> {
        self.is_committed(batch)
    }
}

impl crate::Config {
    /// A heartbeat interval in the same proportion to the session timeout as Kafka's defaults.
    #[deprecated = "brokers use the setting `broker_heartbeat`"]
    pub fn heartbeat(&self) -> netsplit_sim::time::Nanos {
        self.session * 2 / 9
    }
}
