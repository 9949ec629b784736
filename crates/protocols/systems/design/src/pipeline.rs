//! Stream processors in a design: what they need from their topics, and which paths can be checked end to end.

use netsplit_parts::connector::{Connectors, Topics};
use netsplit_sim::declare::Value;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Arg, Text};

use crate::spec::{Category, Design, MemberNeeds, Part};

/// The shortest transaction timeout that a topic supports.
const MIN_TRANSACTION_TIMEOUT: Nanos = 100 * MILLISECOND;

/// The way from a topic, through one or more jobs, to a consuming service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Pipeline {
    /// The topic to which services publish.
    pub input: usize,
    /// The job that reads it.
    pub job: usize,
    /// The service that consumes the final results.
    pub consumer: usize,
}

/// The end of a job at which it reads, or at which it writes.
#[derive(Clone, Copy, Debug)]
pub(crate) enum End {
    Source,
    Sink,
}

impl End {
    pub(crate) const BOTH: [Self; 2] = [Self::Source, Self::Sink];

    pub(crate) fn topic(self, job: &Part) -> Option<usize> {
        match self {
            Self::Source => job.reads_from,
            Self::Sink => job.writes_to,
        }
    }
}

impl Part {
    /// Returns the length of a job's windows, or 0 if it has one result for each record.
    pub(crate) fn window(&self) -> Nanos {
        if self.settings.choice("aggregation") == "windows" { self.settings.duration("window") } else { 0 }
    }

    /// Returns the checkpoint interval of a job whose sink is transactional.
    pub(crate) fn transaction_length(&self) -> Option<Nanos> {
        (self.settings.choice("sink") == "transactional")
            .then(|| self.settings.duration("checkpoint_interval"))
    }

    /// Returns the transaction timeout that a job's sink asks for, unless it leaves that to its topic.
    pub(crate) fn own_transaction_timeout(&self) -> Option<Nanos> {
        self.transaction_length()?;
        Some(self.settings.duration("transaction_timeout")).filter(|timeout| *timeout > 0)
    }

    /// Returns how long after its end a job's window still accepts records.
    pub(crate) fn allowed_lateness(&self) -> Nanos {
        self.settings.duration("allowed_lateness")
    }
}

impl Design {
    /// Returns the job that reads a topic.
    pub(crate) fn job_reading(&self, topic: usize) -> Option<usize> {
        self.parts.iter().position(|part| part.reads_from == Some(topic))
    }

    /// Returns true if readers see a job's results only once it has committed them.
    pub(crate) fn commits_results(&self, job: usize) -> bool {
        let job = &self.parts[job];
        job.transaction_length().is_some()
            && job
                .writes_to
                .is_some_and(|topic| self.parts[topic].settings.choice("isolation") == "read_committed")
    }

    /// Iterates over the pipelines whose results can be traced back to their records. In a chain of jobs, windows
    /// make that impossible. Each consuming service has its own pipeline.
    pub(crate) fn pipelines(&self) -> impl Iterator<Item = Pipeline> {
        let is_published = |topic: &usize| self.steps().any(|step| step.has_target(*topic));
        let mut pipelines = Vec::new();
        for input in (0..self.parts.len()).filter(is_published) {
            let Some(job) = self.job_reading(input) else { continue };
            let next = |previous: &usize| {
                let next = self.job_reading(self.parts[*previous].writes_to?)?;
                (self.parts[*previous].window() == 0 && self.parts[next].window() == 0).then_some(next)
            };
            for output in std::iter::successors(Some(job), next).filter_map(|job| self.parts[job].writes_to) {
                pipelines.extend(self.consumers_of(output).map(|consumer| Pipeline { input, job, consumer }));
            }
        }
        pipelines.into_iter()
    }

    /// Returns warnings about jobs that cannot work. They are not errors, because the editor connects parts one at a time.
    pub fn job_warnings(&self) -> Vec<Text> {
        let mut warnings = Vec::new();
        for job in self.parts.iter().filter(|part| part.category == Category::Processor) {
            let warning = |id| Text::new(id).with("job", job.title.clone());
            if job.reads_from.is_none() {
                warnings.push(warning("design-job-no-input"));
            }
            let Some(topic) = job.writes_to.map(|topic| &self.parts[topic]) else { continue };
            let timeout = topic.settings.duration("transaction");
            // A job warns about its own timeout.
            if job.own_transaction_timeout().is_none()
                && job.transaction_length().is_some_and(|length| length >= timeout)
            {
                let warning = warning("design-job-transaction-timeout").with("topic", topic.title.clone());
                warnings.push(warning.with("timeout", Arg::Time(timeout)));
            }
        }
        warnings
    }

    /// Returns the full names of the nodes that run a job's sources or its sinks.
    pub(crate) fn task_names(&self, job: usize, end: End) -> impl Iterator<Item = String> {
        let (prefix, count) = match end {
            End::Source => ("source", "sources"),
            End::Sink => ("sink", "sinks"),
        };
        let job = &self.parts[job];
        (1..=job.settings.int(count)).map(move |number| format!("{}.{prefix}{number}", job.name))
    }

    /// Tells a job about its input topic.
    pub(crate) fn add_job_needs(&self, job: usize, needs: &mut MemberNeeds) {
        let input = self.parts[job].reads_from.map(|topic| &self.parts[topic]);
        let partitions = input.map_or(1, |topic| topic.settings.int("partitions") as u32);
        // The job's warnings see only the parameter, whose range is smaller than a topic's.
        needs.params = vec![("partitions", Value::Int(partitions.into()))];
        needs.attachment = Topics { partitions, job: job as u8 }.attachment();
    }

    /// Gives a topic one connector for each source that reads it, and for each sink that writes to it. The
    /// sinks share one transaction timeout.
    pub(crate) fn add_connector_needs(&self, topic: usize, needs: &mut MemberNeeds) {
        let mut attach = |prefix: &str, end: End| {
            let jobs = (0..self.parts.len()).filter(|job| end.topic(&self.parts[*job]) == Some(topic));
            let before = needs.attached.len();
            let tasks = (1..).zip(jobs.flat_map(|job| self.task_names(job, end)));
            needs.attached.extend(tasks.map(|(number, task)| (format!("{prefix}{number}"), task)));
            (needs.attached.len() - before) as u32
        };
        let sources = attach(Connectors::SOURCE_PREFIX, End::Source);
        let sinks = attach(Connectors::SINK_PREFIX, End::Sink);
        needs.attachment = Connectors { sources, sinks }.attachment();
        let writers = self.parts.iter().filter(|job| job.writes_to == Some(topic));
        let timeout = writers.filter_map(Part::own_transaction_timeout).max();
        let timeout = timeout.map(|timeout| Value::Duration(timeout.max(MIN_TRANSACTION_TIMEOUT)));
        needs.params.extend(timeout.map(|timeout| ("transaction", timeout)));
    }
}
