//! Former names of methods, and methods that moved to a component of their type.

impl crate::run::branches::Branches {
    #[deprecated = "use `from_experiment`"]
    #[doc(hidden)]
    pub fn of(experiment: crate::Experiment) -> Self {
        Self::from_experiment(experiment)
    }

    #[deprecated = "use `current_id`"]
    #[doc(hidden)]
    pub fn shown(&self) -> u32 {
        self.current_id()
    }

    #[deprecated = "use `edit`"]
    #[doc(hidden)]
    pub fn act<R>(
        &mut self,
        change: impl FnOnce(&mut crate::Experiment) -> Result<R, netsplit_scenario::Problems>,
    ) -> Result<(R, Option<u32>), netsplit_scenario::Problems> {
        self.edit(change)
    }

    #[deprecated = "use `discard_future`"]
    #[doc(hidden)]
    pub fn forget_the_future(&mut self) {
        self.discard_future()
    }

    #[deprecated = "use `document`"]
    #[doc(hidden)]
    pub fn timeless(&self) -> netsplit_scenario::Scenario {
        self.document()
    }

    #[deprecated = "use `memory_bytes`"]
    #[doc(hidden)]
    pub fn memory(&self) -> usize {
        self.memory_bytes()
    }

    #[deprecated = "use `compared_experiment`"]
    #[doc(hidden)]
    pub fn other(
        &self,
        near: Option<&crate::Experiment>,
    ) -> Result<crate::Experiment, netsplit_scenario::Problems> {
        self.compared_experiment(near)
    }
}

impl crate::run::experiment::Experiment {
    #[deprecated = "use `set_goal`"]
    #[doc(hidden)]
    pub fn wait_for(&mut self, all: &[netsplit_scenario::BreakpointSpec]) -> Option<()> {
        self.set_goal(all)
    }

    #[deprecated = "use `stop_conditions().goal_met_at`"]
    #[doc(hidden)]
    pub fn came(&self) -> Option<u64> {
        self.stop_conditions().goal_met_at()
    }

    #[deprecated = "use `stop_conditions().goal_progress`"]
    #[doc(hidden)]
    pub fn waits(&self) -> Vec<bool> {
        self.stop_conditions().goal_progress()
    }

    #[deprecated = "use `seek_to_opening`"]
    #[doc(hidden)]
    pub fn begin(&mut self) {
        self.seek_to_opening()
    }

    #[deprecated = "use `inject_action`"]
    #[doc(hidden)]
    pub fn act(&mut self, action: netsplit_scenario::Action) -> Result<usize, netsplit_scenario::Problems> {
        self.inject_action(action)
    }

    #[deprecated = "use `inject_operation`"]
    #[doc(hidden)]
    pub fn operate(
        &mut self,
        operation: netsplit_scenario::Operation,
    ) -> Result<usize, netsplit_scenario::Problems> {
        self.inject_operation(operation)
    }

    #[deprecated = "use `run_checker`"]
    #[doc(hidden)]
    pub fn judge(&mut self, steps: u64) -> bool {
        self.run_checker(steps)
    }

    #[deprecated = "use `checks().consistency`"]
    #[doc(hidden)]
    pub fn consistency(&self) -> Option<crate::check::consistency::Consistency> {
        self.checks().consistency()
    }

    #[deprecated = "use `checks().violations`"]
    #[doc(hidden)]
    pub fn violations(&self) -> Vec<(u64, u64)> {
        self.checks().violations()
    }

    #[deprecated = "use `checks().finding_kind`"]
    #[doc(hidden)]
    pub fn finding_kind(&self, index: usize) -> Option<&'static str> {
        self.checks().finding_kind(index)
    }

    #[deprecated = "use `checks().finding`"]
    #[doc(hidden)]
    pub fn finding(&self, index: usize) -> Option<crate::run::checker::Finding> {
        self.checks().finding(index)
    }

    #[deprecated = "use `checks().witness_context`"]
    #[doc(hidden)]
    pub fn around(&self, index: usize) -> Option<crate::check::explain::WitnessContext> {
        self.checks().witness_context(index)
    }

    #[deprecated = "use `checks().unanswered_grade`"]
    #[doc(hidden)]
    pub fn unanswered(&self) -> Option<crate::check::grade::Grade> {
        self.checks().unanswered_grade()
    }

    #[deprecated = "use `checks().results`"]
    #[doc(hidden)]
    pub fn judged(&self, steps: u64) -> Vec<crate::check::promises::CheckResult> {
        self.checks().results(steps)
    }

    #[deprecated = "use `checks().invariant_violation_marks`"]
    #[doc(hidden)]
    pub fn breach_marks(&self) -> Vec<(u64, u64)> {
        self.checks().invariant_violation_marks()
    }

    #[deprecated = "use `checks().violated_invariant`"]
    #[doc(hidden)]
    pub fn breach_kind(&self, index: usize) -> Option<&'static str> {
        self.checks().violated_invariant(index)
    }

    #[deprecated = "use `checks().invariant_violation_grades`"]
    #[doc(hidden)]
    pub fn breach_grades(&self) -> Vec<crate::check::grade::Grade> {
        self.checks().invariant_violation_grades()
    }

    #[deprecated = "use `checks().violation_grades`"]
    #[doc(hidden)]
    pub fn violation_grades(&self) -> Vec<crate::check::grade::Grade> {
        self.checks().violation_grades()
    }

    #[deprecated = "use `checks().invariant_violation`"]
    #[doc(hidden)]
    pub fn breach(&self, index: usize) -> Option<crate::check::invariants::InvariantViolation> {
        self.checks().invariant_violation(index)
    }

    #[deprecated = "use `checks().invariant_violations`"]
    #[doc(hidden)]
    pub fn breaches(&self) -> Vec<crate::check::invariants::InvariantViolation> {
        self.checks().invariant_violations()
    }

    #[deprecated = "use `open_with_algorithm`"]
    #[doc(hidden)]
    pub fn of_system(
        algorithm: &'static netsplit_protocols::registry::Algorithm,
        scenario: netsplit_scenario::Scenario,
    ) -> Self {
        Self::open_with_algorithm(algorithm, scenario)
    }

    #[deprecated = "use `open_lightweight`"]
    #[doc(hidden)]
    pub fn open_lean(scenario: &netsplit_scenario::Scenario) -> Result<Self, netsplit_scenario::Problems> {
        Self::open_lightweight(scenario)
    }

    #[deprecated = "use `matches_saved_hash`"]
    #[doc(hidden)]
    pub fn agrees(&self) -> Option<bool> {
        self.matches_saved_hash()
    }

    #[deprecated = "use `stop_conditions().breakpoints`"]
    #[doc(hidden)]
    pub fn breakpoints(&self) -> &[crate::run::breakpoints::Breakpoint] {
        self.stop_conditions().breakpoints()
    }

    #[deprecated = "use `stop_conditions_mut().set_breakpoints`"]
    #[doc(hidden)]
    pub fn set_breakpoints(&mut self, breaks: Vec<crate::run::breakpoints::Breakpoint>) {
        self.stop_conditions_mut().set_breakpoints(breaks)
    }

    #[deprecated = "use `stop_conditions_mut().take_hit`"]
    #[doc(hidden)]
    pub fn take_stop(&mut self) -> Option<usize> {
        self.stop_conditions_mut().take_hit()
    }

    #[deprecated = "use `update_frame`"]
    #[doc(hidden)]
    pub fn glance(&self, frame: &mut crate::present::frame::Frame, all: bool, ids: bool) {
        self.update_frame(frame, crate::present::frame::FrameUpdate { messages_only: !all, message_ids: ids })
    }

    #[deprecated = "use `record_calls`"]
    #[doc(hidden)]
    pub fn keep_calls(&mut self) {
        self.record_calls()
    }

    #[deprecated = "use `disable_snapshots`"]
    #[doc(hidden)]
    pub fn keep_no_copies(&mut self) {
        self.disable_snapshots()
    }

    #[deprecated = "use `locate_key`"]
    #[doc(hidden)]
    pub fn find(&self, key: &str) -> Option<crate::present::frame::KeyFrame> {
        self.locate_key(key)
    }

    #[deprecated = "use `instance().legend`"]
    #[doc(hidden)]
    pub fn legend(&self) -> Vec<crate::present::frame::LegendEntry> {
        self.instance().legend()
    }

    #[deprecated = "use `event_log().entries`"]
    #[doc(hidden)]
    pub fn log(&self, from_event: u64, limit: usize) -> Vec<crate::present::event_log::LogEntry> {
        self.event_log().entries(from_event, limit)
    }

    #[deprecated = "use `event_log().page`"]
    #[doc(hidden)]
    pub fn log_around(
        &self,
        kind: Option<&str>,
        before: usize,
        after: usize,
    ) -> crate::present::event_log::LogPage {
        self.event_log().page(kind, before, after)
    }

    #[deprecated = "use `event_log().landmarks`"]
    #[doc(hidden)]
    pub fn landmarks(&self) -> Vec<u64> {
        self.event_log().landmarks()
    }

    #[deprecated = "use `time_series().charts`"]
    #[doc(hidden)]
    pub fn charts(&self) -> Vec<crate::present::charts::Chart> {
        self.time_series().charts()
    }

    #[deprecated = "use `time_series().bands`"]
    #[doc(hidden)]
    pub fn bands(&self) -> Vec<crate::present::charts::Band> {
        self.time_series().bands()
    }

    #[deprecated = "use `time_series().amounts`"]
    #[doc(hidden)]
    pub fn amounts(&self) -> Vec<crate::present::charts::AmountLane> {
        self.time_series().amounts()
    }

    #[deprecated = "use `time_series().plots`"]
    #[doc(hidden)]
    pub fn plots(&self) -> Vec<crate::present::charts::Plot> {
        self.time_series().plots()
    }

    #[deprecated = "use `instance().lanes`"]
    #[doc(hidden)]
    pub fn lanes(&self) -> Vec<(String, String)> {
        self.instance().lanes()
    }

    #[deprecated = "use `memory_bytes`"]
    #[doc(hidden)]
    pub fn memory(&self) -> usize {
        self.memory_bytes()
    }

    #[deprecated = "use `snapshot_bytes`"]
    #[doc(hidden)]
    pub fn copy_bytes(&self) -> usize {
        self.snapshot_bytes()
    }

    #[deprecated = "use `operation_counts`"]
    #[doc(hidden)]
    pub fn answered(&self) -> (u64, u64, u64) {
        self.operation_counts()
    }

    #[deprecated = "use `share_answered_within`"]
    #[doc(hidden)]
    pub fn answered_within(&self, span: u64) -> Option<f64> {
        self.share_answered_within(span)
    }

    #[deprecated = "use `instance().history`"]
    #[doc(hidden)]
    pub fn history(&self) -> &netsplit_checker::History {
        self.instance().history()
    }

    #[deprecated = "use `node_name`"]
    #[doc(hidden)]
    pub fn name(&self, node: u32) -> String {
        self.node_name(node)
    }

    #[deprecated = "use `expanded_scenario`"]
    #[doc(hidden)]
    pub fn expanded(&self) -> netsplit_scenario::Scenario {
        self.expanded_scenario()
    }

    #[deprecated = "use `seek_to_thumbnail`"]
    #[doc(hidden)]
    pub fn telling(&mut self) -> crate::present::frame::Frame {
        self.seek_to_thumbnail()
    }

    #[deprecated = "use `time_series().recent_values`"]
    #[doc(hidden)]
    pub fn recent(&self, number: &str, most: usize) -> Vec<f64> {
        self.time_series().recent_values(number, most)
    }

    #[deprecated = "use `diagnostics().setting_warnings`"]
    #[doc(hidden)]
    pub fn setting_warnings(&self) -> Vec<String> {
        self.diagnostics().setting_warnings()
    }

    #[deprecated = "use `diagnostics().condition_warnings`"]
    #[doc(hidden)]
    pub fn condition_warnings(&self) -> Vec<String> {
        self.diagnostics().condition_warnings()
    }

    #[deprecated = "use `diagnostics().document_warnings`"]
    #[doc(hidden)]
    pub fn warnings(&self) -> Vec<String> {
        self.diagnostics().document_warnings()
    }

    #[deprecated = "use `diagnostics().all_warnings`"]
    #[doc(hidden)]
    pub fn all_warnings(&self) -> Vec<String> {
        self.diagnostics().all_warnings()
    }
}

impl crate::batch::cap::PartitionCost {
    #[deprecated = "use `request_counts`"]
    #[doc(hidden)]
    pub fn answered(&self) -> (u64, u64) {
        self.request_counts()
    }
}

impl crate::batch::cap::CapAnalysis {
    #[deprecated = "use `advance`"]
    #[doc(hidden)]
    pub fn work(&mut self, events: u64) -> bool {
        self.advance(events)
    }

    #[deprecated = "use `measurements`"]
    #[doc(hidden)]
    pub fn measured(&self) -> Vec<crate::batch::cap::Measurement> {
        self.measurements()
    }
}

impl crate::batch::compare::Pair {
    #[deprecated = "use `new`"]
    #[doc(hidden)]
    pub fn of(a: crate::Experiment, b: crate::Experiment) -> Self {
        Self::new(a, b)
    }

    #[deprecated = "use `comparison`"]
    #[doc(hidden)]
    pub fn both(&self) -> crate::batch::compare::Comparison<'_> {
        self.comparison()
    }
}

impl crate::batch::compare::Comparison<'_> {
    #[deprecated = "use `divergence`"]
    #[doc(hidden)]
    pub fn diverges(&self) -> Option<crate::batch::compare::Divergence> {
        self.divergence()
    }
}

impl crate::teach::first_screen::FirstScreen {
    #[deprecated = "use `from_scenario`"]
    #[doc(hidden)]
    pub fn of(scenario: &netsplit_scenario::Scenario) -> Option<Self> {
        Self::from_scenario(scenario)
    }
}

impl crate::present::frame::MessageFrame {
    #[deprecated = "use `is_same_message`"]
    #[doc(hidden)]
    pub fn same(&self, other: &Self) -> bool {
        self.is_same_message(other)
    }
}

impl crate::present::spacetime::intervals::ClockReading {
    #[deprecated = "use `is_surely_past`"]
    #[doc(hidden)]
    pub fn past(&self) -> bool {
        self.is_surely_past()
    }
}

impl crate::teach::lesson::LearnerEdits {
    #[deprecated = "use `fault_count`"]
    #[doc(hidden)]
    pub fn faults(&self) -> usize {
        self.fault_count()
    }

    #[deprecated = "use `rule_violation`"]
    #[doc(hidden)]
    pub fn objection(&self, tools: &[&str], goal: &netsplit_scenario::lesson::Goal) -> Option<String> {
        self.rule_violation(tools, goal)
    }
}

impl crate::present::event_log::FilteredLog {
    #[deprecated = "use `reset`"]
    #[doc(hidden)]
    pub fn forget(&mut self) {
        self.reset()
    }

    #[deprecated = "use `update`"]
    #[doc(hidden)]
    pub fn bring(
        &mut self,
        x: &crate::Experiment,
        filter: &crate::present::event_log::LogFilter,
        most: usize,
    ) -> bool {
        self.update(x, filter, most)
    }

    #[deprecated = "use `count_after_cursor`"]
    #[doc(hidden)]
    pub fn later(&self, x: &crate::Experiment) -> usize {
        self.count_after_cursor(x)
    }

    #[deprecated = "use `position_of`"]
    #[doc(hidden)]
    pub fn place(&self, line: u64) -> Option<usize> {
        self.position_of(line)
    }

    #[deprecated = "use `line_of_event`"]
    #[doc(hidden)]
    pub fn of_event(&self, x: &crate::Experiment, event: u64) -> Option<u64> {
        self.line_of_event(x, event)
    }
}

impl crate::present::report::Verdict {
    #[deprecated = "use `is_violated`"]
    #[doc(hidden)]
    pub fn speaks_against(&self) -> bool {
        self.is_violated()
    }
}

impl crate::present::spacetime::MessageArrow {
    #[deprecated = "use `path`"]
    #[doc(hidden)]
    pub fn way(&self, x: impl Fn(u64) -> f64, y: impl Fn(u32) -> f64) -> (Vec<(f64, f64)>, bool) {
        self.path(x, y)
    }
}

impl crate::present::spacetime::SpaceTimeBuilder {
    #[deprecated = "use `advance`"]
    #[doc(hidden)]
    pub fn go_on(&mut self, x: &crate::Experiment, budget: u64) -> bool {
        self.advance(x, budget)
    }

    #[deprecated = "use `finish`"]
    #[doc(hidden)]
    pub fn done(self, x: &crate::Experiment) -> crate::present::spacetime::SpaceTime {
        self.finish(x)
    }
}

impl crate::present::spacetime::SpaceTime {
    #[deprecated = "use `logical_time`"]
    #[doc(hidden)]
    pub fn logical(&self, event: u64) -> Option<crate::present::spacetime::LogicalTime> {
        self.logical_time(event)
    }
}

impl crate::teach::story::Lookahead {
    #[deprecated = "use `with_goal`"]
    #[doc(hidden)]
    #[must_use]
    pub fn waiting_for(self, from: u64, all: &[netsplit_scenario::BreakpointSpec]) -> Self {
        self.with_goal(from, all)
    }

    #[deprecated = "use `advance`"]
    #[doc(hidden)]
    pub fn work(&mut self, events: u64) -> bool {
        self.advance(events)
    }

    #[deprecated = "use `opening_time`"]
    #[doc(hidden)]
    pub fn begins(&self) -> Option<u64> {
        self.opening_time()
    }

    #[deprecated = "use `client_impact`"]
    #[doc(hidden)]
    pub fn ending(&self) -> Option<&crate::check::client_impact::ClientImpact> {
        self.client_impact()
    }
}

impl crate::teach::story::PlaybackPlan {
    #[deprecated = "use `segments`"]
    #[doc(hidden)]
    pub fn stretches(&self) -> &[crate::teach::story::Segment] {
        self.segments()
    }

    #[deprecated = "use `segment_at`"]
    #[doc(hidden)]
    pub fn at(&self, now: u64) -> Option<&crate::teach::story::Segment> {
        self.segment_at(now)
    }

    #[deprecated = "use `viewing_seconds`"]
    #[doc(hidden)]
    pub fn watched(&self, from: u64, to: u64) -> f64 {
        self.viewing_seconds(from, to)
    }

    #[deprecated = "use `time_before`"]
    #[doc(hidden)]
    pub fn before(&self, to: u64, seconds_more: f64) -> u64 {
        self.time_before(to, seconds_more)
    }

    #[deprecated = "use `next_still`"]
    #[doc(hidden)]
    pub fn step(&self, now: u64) -> u64 {
        self.next_still(now)
    }

    #[deprecated = "use `time_after`"]
    #[doc(hidden)]
    pub fn after(&self, from: u64, seconds_more: f64) -> u64 {
        self.time_after(from, seconds_more)
    }
}
