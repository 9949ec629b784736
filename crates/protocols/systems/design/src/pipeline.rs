//! Stream processors in a design: what they need from their topics, and which paths can be checked end to end.

use netsplit_parts::connector::{Connectors, Topics};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use crate::spec::{Category, Design, MemberNeeds, Part};

/// The way from a topic, through one or more jobs, to a consuming service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Pipeline {
    /// The topic to which services publish.
    pub input: usize,
    /// The job that reads it.
    pub job: usize,
    /// The service that consumes the final results.
    pub consumer: usize,
}

impl Part {
    /// Returns the length of a job's windows, or 0 if it has one result for each record.
    pub(crate) fn window(&self) -> Nanos {
        self.settings.duration("window")
    }

    /// Returns the checkpoint interval of a job whose sink is transactional.
    fn transaction_length(&self) -> Option<Nanos> {
        (self.settings.choice("sink") == "transactional")
            .then(|| self.settings.duration("checkpoint_interval"))
    }

    /// Returns how long after its end a job's window still accepts records.
    pub(crate) fn allowed_lateness(&self) -> Nanos {
        self.settings.duration("allowed_lateness")
    }
}

impl Design {
    /// Returns the job that reads a topic.
    #[must_use]
    pub fn job_reading(&self, topic: usize) -> Option<usize> {
        self.parts.iter().position(|part| part.reads_from == Some(topic))
    }

    /// Iterates over the pipelines whose results can be traced back to their records. In a chain of jobs, windows
    /// make that impossible.
    pub fn pipelines(&self) -> impl Iterator<Item = Pipeline> {
        let is_published = |topic: &usize| self.steps().any(|step| step.targets().any(|to| to == *topic));
        (0..self.parts.len()).filter(is_published).filter_map(|input| {
            let job = self.job_reading(input)?;
            let next = |job: &usize| self.job_reading(self.parts[*job].writes_to?);
            let jobs: Vec<usize> = std::iter::successors(Some(job), next).collect();
            let output = self.parts[*jobs.last()?].writes_to?;
            let consumer = self.parts.iter().position(|part| part.consumes() == Some(output))?;
            let is_traceable = jobs.len() == 1 || jobs.iter().all(|job| self.parts[*job].window() == 0);
            is_traceable.then_some(Pipeline { input, job, consumer })
        })
    }

    /// Returns warnings about jobs that cannot work. They are not errors, because the editor connects parts one at a time.
    #[must_use]
    pub fn job_warnings(&self) -> Vec<Text> {
        let mut warnings = Vec::new();
        for job in self.parts.iter().filter(|part| part.category == Category::Processor) {
            let warning = |id| Text::new(id).with("job", job.title.clone());
            if job.reads_from.is_none() {
                warnings.push(warning("design-job-no-input"));
            }
            let Some(topic) = job.writes_to.map(|topic| &self.parts[topic]) else { continue };
            let timeout = topic.settings.duration("transaction");
            if job.transaction_length().is_some_and(|length| length >= timeout) {
                let warning = warning("design-job-transaction-timeout").with("topic", topic.title.clone());
                warnings.push(warning.with("timeout", Arg::Time(timeout)));
            }
        }
        warnings
    }

    /// Tells a job about its input topic.
    pub(crate) fn add_job_needs(&self, job: usize, needs: &mut MemberNeeds) {
        let input = self.parts[job].reads_from.map(|topic| &self.parts[topic]);
        let partitions = input.map_or(1, |topic| topic.settings.int("partitions") as u32);
        needs.attachment = Topics { partitions, job: job as u8 }.attachment();
    }

    /// Gives a topic one connector for each worker of the jobs that read it or write to it.
    pub(crate) fn add_connector_needs(&self, topic: usize, needs: &mut MemberNeeds) {
        let mut attach = |prefix: &str, topic_of: fn(&Part) -> Option<usize>| {
            let jobs = (0..self.parts.len()).filter(|job| topic_of(&self.parts[*job]) == Some(topic));
            let before = needs.attached.len();
            let workers = (1..).zip(jobs.flat_map(|job| self.node_names(job)));
            needs.attached.extend(workers.map(|(number, worker)| (format!("{prefix}{number}"), worker)));
            (needs.attached.len() - before) as u32
        };
        let sources = attach(Connectors::SOURCE_PREFIX, |job| job.reads_from);
        let sinks = attach(Connectors::SINK_PREFIX, |job| job.writes_to);
        needs.attachment = Connectors { sources, sinks }.attachment();
    }
}
