//! The waits of a job that is running or about to be repeated: for executors, shuffle blocks, disks and the output store.

use netsplit_parts::narration::{NarrationContext, Progress, Reason, ReasonKind};
use netsplit_sim::NodeId;
use netsplit_sim::view::{Arg, Text};

use super::about_timeout;
use crate::driver::{Driver, JobState};
use crate::host::{Task, Wait};
use crate::member::Members;
use crate::params::Config;

/// Turns a message into a wait.
type NewWait = fn(Text) -> Reason;

pub(super) struct RunningJob<'a> {
    context: &'a NarrationContext<'a>,
    members: Members<'a>,
    driver: &'a Driver,
    config: &'a Config,
    driver_node: u32,
    store_node: u32,
}

impl<'a> RunningJob<'a> {
    pub(crate) fn new(context: &'a NarrationContext<'a>, members: Members<'a>) -> Self {
        let (driver, env) = (members.driver, &members.driver.env);
        let (driver_node, store_node) = (env.driver().0, env.store().0);
        Self { context, members, driver, config: &env.config, driver_node, store_node }
    }

    /// Adds the waits, and returns the progress with its message.
    pub(crate) fn add_waits(&self, reasons: &mut Vec<Reason>) -> (Progress, &'static str) {
        let first = reasons.len();
        if !self.context.is_running(self.driver_node) {
            reasons.push(Reason::blocking(Text::new("why-spark-driver-paused")).by([self.driver_node]));
        } else if self.driver.job.state == JobState::Committing {
            let wait = Reason::blocking(Text::new("why-spark-job-commit")).awaiting([self.store_node]);
            if !self.can_store(self.driver_node) {
                reasons.push(wait.setting("network_timeout"));
            }
        } else {
            // A wait blocks the job only when no task is left that can do without it.
            let wait: NewWait = if !self.driver.has_job() || self.has_working_task() {
                Reason::degrading
            } else {
                Reason::blocking
            };
            let waits =
                [self.fetches(wait), self.heartbeats(wait), self.output(wait), self.stalled_disks(wait)];
            reasons.extend(waits.into_iter().flatten());
            reasons
                .extend([self.full_disks(), self.lost_executors(), self.stragglers()].into_iter().flatten());
        }
        reasons.extend(self.harmless_faults());
        let has = |kind| reasons[first..].iter().any(|reason| reason.kind == kind);
        if has(ReasonKind::Blocking) {
            (Progress::Stalled, "why-spark-stalled")
        } else if has(ReasonKind::Degrading) {
            (Progress::Impaired, "why-spark-impaired")
        } else if self.driver.has_job() {
            (Progress::Running, "why-spark-running")
        } else {
            (Progress::Running, "why-spark-finished")
        }
    }

    /// Returns the hosts with a registered executor that `is_included` accepts, unless there are none.
    fn executors(&self, is_included: impl Fn(u32) -> bool) -> Option<Vec<u32>> {
        let hosts = self.driver.executors.iter().flatten().map(|executor| executor.id.host.0);
        Some(Vec::from_iter(hosts.filter(|host| is_included(*host)))).filter(|hosts| !hosts.is_empty())
    }

    /// Returns whether a host has contact with the driver, and has not rebooted since its executor registered.
    fn answers(&self, host: u32) -> bool {
        let incarnation = self.context.core.nodes[host as usize].incarnation;
        self.context.are_connected(host, self.driver_node)
            && self.driver.executors[host as usize].is_none_or(|it| it.id.incarnation == incarnation)
    }

    /// Returns whether a host's process is down, and its machine can tell a peer so.
    fn is_refusing(&self, host: u32, peer: u32) -> bool {
        self.context.refuses_connections(host) && !self.context.core.is_cut(NodeId(host), NodeId(peer))
    }

    /// Iterates over the tasks of the hosts that answer the driver.
    fn tasks(&self) -> impl Iterator<Item = (u32, &'a Task)> {
        let hosts = self.members.hosts().filter(|(node, _)| self.answers(*node));
        hosts.flat_map(|(node, host)| host.tasks.values().map(move |task| (node, task)))
    }

    fn can_store(&self, node: u32) -> bool {
        self.context.are_connected(node, self.store_node) && self.context.can_sync(self.store_node)
    }

    /// Returns the host from which a task cannot get its next blocks.
    fn missing_source(&self, host: u32, task: &Task) -> Option<u32> {
        let source = task.source()?.executor.host.0;
        let is_missing = match task.wait {
            // A refusal ends the wait at once.
            Wait::Blocks => !self.context.are_connected(host, source) && !self.is_refusing(source, host),
            Wait::FetchRetry => true,
            _ => false,
        };
        is_missing.then_some(source)
    }

    fn has_working_task(&self) -> bool {
        let is_stuck = |host: u32, task: &Task| match task.wait {
            Wait::Disk => !self.context.can_sync(host),
            Wait::OutputWrite | Wait::Commit => !self.can_store(host),
            _ => self.missing_source(host, task).is_some(),
        };
        self.driver.running.iter().any(|(id, running)| {
            let host = running.executor.host;
            self.answers(host.0) && self.members.task(host, *id).is_none_or(|task| !is_stuck(host.0, task))
        })
    }

    fn heartbeats(&self, wait: NewWait) -> Option<Reason> {
        // The driver is about to see a crashed process's connection close.
        let silent =
            self.executors(|host| !self.answers(host) && !self.is_refusing(host, self.driver_node))?;
        let executors = silent.iter().filter_map(|host| self.driver.executors[*host as usize]);
        let elapsed = self.context.since(self.driver_node, executors.map(|it| it.last_heartbeat).min()?);
        let text = Text::new("why-spark-heartbeat").with("interval", Arg::Time(self.config.timeout_interval));
        let wait = wait(text).timer(self.driver_node, elapsed, self.config.network_timeout);
        Some(about_timeout(wait.awaiting(silent)))
    }

    fn fetches(&self, wait: NewWait) -> Option<Reason> {
        let sources: Vec<u32> =
            self.tasks().filter_map(|(host, task)| self.missing_source(host, task)).collect();
        let source = *sources.iter().min()?;
        let count = sources.iter().filter(|other| **other == source).count() as u64;
        let text =
            Text::new("why-spark-fetch").with("count", count).with("retries", self.config.fetch_retries);
        Some(about_timeout(wait(text).awaiting([source])).vary("fetch_retries").vary("shuffle_service"))
    }

    /// Describes an output store that some executor cannot write to.
    fn output(&self, wait: NewWait) -> Option<Reason> {
        self.executors(|host| self.answers(host) && !self.can_store(host))?;
        let last_stage = self.driver.env.plan.result_stage();
        let reason = if self.driver.running.values().any(|task| task.description.stage == last_stage) {
            let text = Text::new("why-spark-output").with("timeout", Arg::Time(self.config.network_timeout));
            wait(text).setting("task_failures")
        } else {
            Reason::tolerated(Text::new("why-spark-output-later"))
        };
        Some(reason.awaiting([self.store_node]))
    }

    /// Returns whether a stage is running whose tasks write to their hosts' disks.
    fn writes_shuffle_files(&self) -> bool {
        self.driver.running.values().any(|task| task.description.stage != self.driver.env.plan.result_stage())
    }

    fn stalled_disks(&self, wait: NewWait) -> Option<Reason> {
        let hosts = self
            .executors(|host| self.answers(host) && self.context.core.nodes[host as usize].is_disk_stalled)?;
        self.writes_shuffle_files()
            .then(|| self.about_speculation(wait(Text::new("why-spark-stalled-disk")).by(hosts)))
    }

    fn full_disks(&self) -> Option<Reason> {
        let hosts =
            self.executors(|host| self.answers(host) && self.context.core.nodes[host as usize].is_disk_full)?;
        let wait = Reason::degrading(Text::new("why-spark-full-disk")).by(hosts).setting("task_failures");
        self.writes_shuffle_files().then_some(wait)
    }

    fn lost_executors(&self) -> Option<Reason> {
        let has_outage =
            |host: u32| self.driver.history.outages.iter().any(|it| it.of.0 == host && it.to.is_none());
        let unregistered =
            (0..).zip(&self.driver.executors).filter(|(_, it)| it.is_none()).map(|(host, _)| host);
        // The others are only just starting.
        let lost: Vec<u32> = unregistered.filter(|host| !self.answers(*host) || has_outage(*host)).collect();
        let hosts = self.driver.env.hosts;
        let left = hosts - lost.len() as u32;
        let wait =
            Reason::blocking(Text::new("why-spark-executors-lost").with("count", left).with("hosts", hosts));
        // The startup time matters only once a host is back.
        let wait = if lost.iter().any(|host| self.answers(*host)) {
            wait.with("host", "reachable").adjustable("executor_startup")
        } else {
            wait.with("host", "silent")
        };
        let wait = wait.with("startup", Arg::Time(self.config.executor_startup)).awaiting(lost);
        (left < hosts && self.context.now() > 0)
            .then(|| if left > 0 { wait.at_most_degrading() } else { wait })
    }

    fn stragglers(&self) -> Option<Reason> {
        let hosts = self.executors(|host| self.answers(host) && self.context.is_slow(host))?;
        Some(self.about_speculation(Reason::degrading(Text::new("why-spark-slow-host")).by(hosts)))
    }

    fn about_speculation(&self, wait: Reason) -> Reason {
        wait.with("speculation", if self.config.speculation { "on" } else { "off" })
            .with("percent", (self.config.speculation_quantile * 100.0).round() as u64)
            .setting("speculation")
            .vary_together(["speculation", "speculation_quantile"])
            .vary("speculation_multiplier")
    }

    /// Describes the faults on disks and processors that the job does not need at the moment.
    fn harmless_faults(&self) -> impl Iterator<Item = Reason> {
        let unused_disks =
            self.executors(|host| !self.context.can_sync(host)).filter(|_| !self.writes_shuffle_files());
        let slow =
            [self.driver_node, self.store_node].into_iter().filter(|node| self.context.has_slow_fault(*node));
        let cases = [
            ("why-spark-unused-disk", unused_disks.unwrap_or_default()),
            (
                "why-spark-driver-disk",
                Vec::from_iter(Some(self.driver_node).filter(|it| !self.context.can_sync(*it))),
            ),
            ("why-spark-no-work", slow.collect()),
        ];
        let cases = cases.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        cases.map(|(id, nodes)| Reason::tolerated(Text::new(id)).by(nodes))
    }
}
