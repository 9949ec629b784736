//! The services that consume from a queue, and the consumers that its system runs for them.

use netsplit_parts::connector::ConsumerGroup;
use netsplit_parts::record::Algorithm;
use netsplit_sim::declare::Value;

use crate::params::ServiceConfig;
use crate::spec::{Design, MemberNeeds, Part};

/// The most consumers that Kafka and RabbitMQ accept.
const MAX_CONSUMERS: u32 = 100;

impl Part {
    /// Returns true if it is a consumer that gives up on a message after some attempts.
    pub(crate) fn limits_attempts(&self) -> bool {
        self.consume_step().is_some_and(|step| step.config.max_attempts > 0)
    }
}

impl Design {
    /// Iterates over the services that consume from a queue.
    pub(crate) fn consumers_of(&self, queue: usize) -> impl Iterator<Item = usize> {
        (0..self.parts.len()).filter(move |part| self.parts[*part].consumes() == Some(queue))
    }

    /// Returns true if a part is a dead-letter queue that nothing reads, so that its messages are meant to stay.
    pub fn keeps_dead_letters(&self, queue: usize) -> bool {
        self.parts.iter().filter_map(Part::consume_step).any(|step| step.queue == Some(queue))
            && self.consumers_of(queue).next().or(self.job_reading(queue)).is_none()
    }

    /// Gives a queue one group of consumers for each consuming service, and the connectors of its jobs.
    ///
    /// A consumer that polls for batches, like Kafka's, feeds all workers of its instance. A RabbitMQ consumer
    /// processes one message at a time, so each worker has its own.
    pub(crate) fn add_queue_needs(&self, queue: usize, algorithm: &Algorithm, needs: &mut MemberNeeds) {
        let polls_batches = algorithm.params.iter().any(|param| param.id == "max_poll");
        let (mut hosts, mut groups) = (Vec::new(), Vec::new());
        let mut scaled_groups = 0;
        for service in self.consumers_of(queue) {
            let (part, max_instances) = (&self.parts[service], self.max_instances(service));
            let instances = max_instances.unwrap_or(part.nodes);
            scaled_groups |= u64::from(max_instances.is_some()) << groups.len();
            let workers = if polls_batches { 1 } else { ServiceConfig::of(&part.settings).workers };
            let consumers = instances * workers.min(MAX_CONSUMERS / instances);
            hosts.extend(self.node_names(service).cycle().take(consumers as usize));
            groups.push(ConsumerGroup::new(&part.name, consumers));
        }
        needs.params.push(("consumers", Value::Int(hosts.len() as i64)));
        needs.attached.extend((1..).zip(hosts).map(|(number, host)| (format!("k{number}"), host)));
        self.add_connector_needs(queue, needs);
        // A bit set between the connectors and the groups says which groups have an autoscaler.
        if scaled_groups != 0 {
            needs.attachment.push(scaled_groups);
        }
        groups.iter().for_each(|group| group.append_to(&mut needs.attachment));
    }
}
