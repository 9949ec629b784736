//! Deprecated aliases for public items that were renamed. Each submodule is re-exported from the module that
//! used to define its names.

pub mod root {
    #[allow(deprecated)]
    #[doc(hidden)]
    pub use super::history::Asked;
}

pub mod bank {

    #[doc(hidden)]
    #[deprecated = "use `Violation`"]
    pub use crate::bank::Violation as Wrong;
}

pub mod history {
    use crate::history::Record;

    #[doc(hidden)]
    #[deprecated = "use `ObjectCall`"]
    pub type Asked = crate::history::ObjectCall;

    impl Record {
        #[doc(hidden)]
        #[deprecated = "use `succeeded`"]
        pub fn ended(&self) -> Option<bool> {
            self.succeeded()
        }
    }

    impl crate::history::History {
        #[doc(hidden)]
        #[deprecated = "use `is_workload`"]
        pub fn is_load(&self, record: &Record) -> bool {
            self.is_workload(record)
        }
    }
}

mod linear {
    use crate::linear::Op;

    impl crate::linear::End {
        #[doc(hidden)]
        #[deprecated = "use `position`"]
        pub fn at(self) -> Option<u32> {
            self.position()
        }
    }

    impl Op {
        #[doc(hidden)]
        #[deprecated = "use `is_relevant`"]
        pub fn counts(&self) -> bool {
            self.is_relevant()
        }
    }

    impl crate::linear::Ops {
        #[doc(hidden)]
        #[deprecated = "use `filter_map`"]
        #[must_use]
        pub fn only(&self, keep: impl FnMut(usize, &Op) -> Option<Op>) -> Self {
            self.filter_map(keep)
        }
    }
}

pub mod live {

    #[doc(hidden)]
    #[deprecated = "use `LiveChecker`"]
    pub type Live = crate::live::LiveChecker;

    #[doc(hidden)]
    #[deprecated = "use `PrefixSummary`"]
    pub type Prefix = crate::live::PrefixSummary;

    impl crate::live::LiveChecker {
        #[doc(hidden)]
        #[deprecated = "use `records_fed`"]
        pub fn fed(&self) -> usize {
            self.records_fed()
        }
    }
}

pub mod session {
    use crate::session::{Guarantee, Verdict};

    #[doc(hidden)]
    #[deprecated = "use `Verdict`"]
    pub use crate::session::Verdict as Answer;

    #[doc(hidden)]
    #[deprecated = "use `Violation`"]
    pub type Breach = crate::session::Violation;

    impl crate::session::Report {
        #[doc(hidden)]
        #[deprecated = "use `verdict`"]
        pub fn answer(&self, guarantee: Guarantee) -> Verdict {
            self.verdict(guarantee)
        }
    }
}

pub mod spec {
    use crate::spec::{Call, PrefixCall, Specification};

    #[doc(hidden)]
    #[deprecated = "use `PrefixCall`"]
    pub type Known<A> = crate::spec::PrefixCall<A>;

    #[doc(hidden)]
    #[deprecated = "use `DirectVerdict`"]
    pub use crate::spec::DirectVerdict as Direct;

    #[doc(hidden)]
    #[deprecated = "use `Conflict`"]
    pub type Reason = crate::spec::Conflict;

    #[doc(hidden)]
    #[deprecated = "use `RemovalGroup`"]
    pub use crate::spec::RemovalGroup as Part;

    #[doc(hidden)]
    #[deprecated = "use `prefix`"]
    pub fn known<S: Specification>(
        spec: &S,
        calls: &[Call<S::Action>],
        at: u32,
    ) -> Vec<PrefixCall<S::Action>> {
        crate::spec::prefix(spec, calls, at)
    }
}

pub mod spec_brute {
    use crate::spec::{PrefixCall, Specification};

    #[doc(hidden)]
    #[deprecated = "use `linearization`"]
    pub fn order<S: Specification>(spec: &S, calls: &[PrefixCall<S::Action>]) -> Option<Vec<usize>> {
        crate::spec::brute::linearization(spec, calls)
    }
}

pub mod spec_live {
    use crate::spec::Specification;
    use crate::spec::live::{CallId, LiveChecker, Violation};

    #[doc(hidden)]
    #[deprecated = "use `LiveChecker`"]
    pub type Live<S> = crate::spec::live::LiveChecker<S>;

    #[doc(hidden)]
    #[deprecated = "use `CallId`"]
    pub type Place = crate::spec::live::CallId;

    impl<S: Specification> LiveChecker<S> {
        #[doc(hidden)]
        #[deprecated = "use `action`"]
        pub fn asked(&self, id: CallId) -> &S::Action {
            self.action(id)
        }

        #[doc(hidden)]
        #[deprecated = "use `violations`"]
        pub fn found(&self) -> &[Violation] {
            self.violations()
        }
    }
}

pub mod staleness {
    use crate::history::Record;
    use crate::staleness::Staleness;

    #[doc(hidden)]
    #[deprecated = "use `StaleRead`"]
    pub type Stale = crate::staleness::StaleRead;

    #[doc(hidden)]
    #[deprecated = "use `LostUpdate`"]
    pub type Lost = crate::staleness::LostUpdate;

    #[doc(hidden)]
    #[deprecated = "use `UpdateScope`"]
    pub use crate::staleness::UpdateScope as Building;

    #[doc(hidden)]
    #[deprecated = "use `lower_bound`"]
    pub fn at_least(records: &[Record]) -> Option<Staleness> {
        crate::staleness::lower_bound(records)
    }

    impl Staleness {
        #[doc(hidden)]
        #[deprecated = "use `max_versions`"]
        pub fn most_versions(&self) -> u32 {
            self.max_versions()
        }

        #[doc(hidden)]
        #[deprecated = "use `max_time`"]
        pub fn longest(&self) -> u64 {
            self.max_time()
        }
    }
}

pub mod stream {

    #[doc(hidden)]
    #[deprecated = "use `Request`"]
    pub use crate::stream::Request as Ask;

    #[doc(hidden)]
    #[deprecated = "use `Response`"]
    pub use crate::stream::Response as Ended;

    #[doc(hidden)]
    #[deprecated = "use `Location`"]
    pub type Told = crate::stream::Location;

    #[doc(hidden)]
    #[deprecated = "use `UndecidedReason`"]
    pub use crate::stream::UndecidedReason as Why;

    #[doc(hidden)]
    #[deprecated = "use `Hints`"]
    pub type Clues = crate::stream::Hints;

    impl crate::stream::Stream {
        #[doc(hidden)]
        #[deprecated = "use `discarded`"]
        pub fn forgotten(&self) -> u64 {
            self.discarded()
        }

        #[doc(hidden)]
        #[deprecated = "use `retained`"]
        pub fn kept(&self) -> usize {
            self.retained()
        }
    }
}

pub mod transactions {
    use crate::transactions::{
        DuplicateAppend, KeyAssumption, Level, Outcome, Report, Steps, TransactionInfo, Transactions,
    };

    #[doc(hidden)]
    #[deprecated = "use `MicroOp`"]
    pub use crate::transactions::MicroOp as Did;

    #[doc(hidden)]
    #[deprecated = "use `TransactionInfo`"]
    pub type Told = crate::transactions::TransactionInfo;

    #[doc(hidden)]
    #[deprecated = "use `DuplicateAppend`"]
    pub type Twice = crate::transactions::DuplicateAppend;

    #[doc(hidden)]
    #[deprecated = "use `Report`"]
    pub type Found = crate::transactions::Report;

    #[doc(hidden)]
    #[deprecated = "use `UnattributedReads`"]
    pub type Vague = crate::transactions::UnattributedReads;

    #[doc(hidden)]
    #[deprecated = "use `RuledOut`"]
    pub use crate::transactions::RuledOut as Ruled;

    #[doc(hidden)]
    #[deprecated = "use `Dependency`"]
    pub use crate::transactions::Dependency as Why;

    #[doc(hidden)]
    #[deprecated = "use `KeyAssumption`"]
    pub use crate::transactions::KeyAssumption as Keys;

    #[doc(hidden)]
    #[deprecated = "use `LiveChecker`"]
    pub type Live = crate::transactions::LiveChecker;

    #[doc(hidden)]
    #[deprecated = "use `check`"]
    pub fn judge(history: &Transactions, assumption: KeyAssumption, budget: u64) -> Report {
        crate::transactions::check(history, assumption, budget)
    }

    impl Transactions {
        #[doc(hidden)]
        #[deprecated = "use `with_initial_value`"]
        #[must_use]
        pub fn initially(self, value: u32) -> Self {
            self.with_initial_value(value)
        }

        #[doc(hidden)]
        #[deprecated = "use `key_count`"]
        pub fn keys(&self) -> usize {
            self.key_count()
        }

        #[doc(hidden)]
        #[deprecated = "use `info`"]
        pub fn told(&self, txn: u32) -> TransactionInfo {
            self.info(txn)
        }

        #[doc(hidden)]
        #[deprecated = "use `add_completed`"]
        pub fn whole(
            &mut self,
            process: Option<u64>,
            outcome: Outcome,
            result: &Steps,
            line: u64,
        ) -> Result<u32, DuplicateAppend> {
            self.add_completed(process, outcome, result, line)
        }
    }

    impl crate::transactions::RuledOut {
        #[doc(hidden)]
        #[deprecated = "use `from_levels`"]
        pub fn by(levels: &[Level]) -> Self {
            Self::from_levels(levels)
        }
    }

    impl crate::transactions::LiveChecker {
        #[doc(hidden)]
        #[deprecated = "use `report`"]
        pub fn found(&mut self) -> &Report {
            self.report()
        }
    }
}

pub mod witness {
    use crate::linear::Ops;
    use crate::model::Model;
    use crate::witness::LinearizedOp;

    #[doc(hidden)]
    #[deprecated = "use `LinearizedOp`"]
    pub type Turn = crate::witness::LinearizedOp;

    #[doc(hidden)]
    #[deprecated = "use `linearize_without`"]
    pub fn order(ops: &Ops, model: Model, without: usize, budget: u64) -> Option<Vec<LinearizedOp>> {
        crate::witness::linearize_without(ops, model, without, budget)
    }

    #[doc(hidden)]
    #[deprecated = "use `is_removable`"]
    pub fn may_go(ops: &Ops, op: usize, model: Model) -> bool {
        crate::witness::is_removable(ops, op, model)
    }
}
