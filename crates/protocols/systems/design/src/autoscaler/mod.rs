//! Scales a service by the rule of Kubernetes' Horizontal Pod Autoscaler, with its workers and its CPU as the metrics.
//! A consumer scales on its [`lag`] instead.
//!
//! The service has a node for each of its `max_instances`, and the first ones are *in service*. The others get no
//! requests, so an instance that has been removed finishes those that it has.
//!
//! The autoscaler stands for a cloud's control plane. It is not a node, so no fault affects it. It runs between the
//! front's events, and reaches callers and load balancers by setting timers on their nodes.

mod lag;

use std::collections::VecDeque;
use std::ops::Range;

use netsplit_parts::autoscaling::{PodMetric, Recommendation, recommend};
use netsplit_sim::composite::{Composite, HANDOVER};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, Simulation};

use crate::build::Layout;
use crate::ledger::WINDOW;
use crate::node::{Process, Timer};
use crate::params::ServiceConfig;
use crate::report::{Resource, Run};
use crate::spec::{Category, Design};

const METRICS: [Resource; 2] = [Resource::Workers, Resource::Cpu];
/// The usage of a resource that is always busy.
const FULL_LOAD: u32 = 1000;

impl Design {
    /// Returns the most instances that a part can have, if it is a service that autoscales. A consumer needs a lag
    /// threshold for that, and Kubernetes has its own autoscaler.
    pub fn max_instances(&self, index: usize) -> Option<u32> {
        let part = &self.parts[index];
        let can_scale = part.category == Category::Service
            && (part.consumes().is_none() || ServiceConfig::of(&part.settings).lag_threshold > 0)
            && self.cluster_of(index).is_none();
        can_scale.then(|| ServiceConfig::of(&part.settings).max_instances).filter(|max| *max > part.nodes)
    }
}

impl Run<'_> {
    /// Returns a part's [nodes](Self::nodes), except for the instances that its autoscaler has not put in service.
    pub(crate) fn nodes_in_service(&self, part: usize) -> Range<u32> {
        let nodes = self.nodes(part);
        let autoscaler = self.ledger().autoscalers.iter().find(|it| it.part == part);
        nodes.start..autoscaler.map_or(nodes.end, |it| nodes.start + it.in_service)
    }
}

/// A node that sends requests to the service's instances, or an instance that has to join or leave its consumer group.
#[derive(Clone, Debug)]
struct Subscriber {
    node: u32,
    /// The member in which it stands for a load balancer, or has a consumer.
    member: Option<u32>,
    /// The incarnation that got the latest update, and the number of instances in that update.
    updated: Option<(u32, u32)>,
}

/// The load of one instance since the last decision or change.
#[derive(Clone, Copy, Debug, Default)]
struct Samples {
    count: u32,
    /// The sum for each of the [`METRICS`].
    sums: [u32; 2],
}

#[derive(Clone, Debug)]
pub(crate) struct Autoscaler {
    part: usize,
    nodes: Range<u32>,
    config: ServiceConfig,
    min_instances: u32,
    in_service: u32,
    /// When each of the instances that are starting will be ready.
    starting: VecDeque<Nanos>,
    /// One entry for each instance in service.
    samples: Vec<Samples>,
    next_sample: Nanos,
    next_decision: Nanos,
    /// The recommendations within the scale-down delay, as `(time, instances)`.
    recommendations: Vec<(Nanos, u32)>,
    subscribers: Vec<Subscriber>,
    /// The node and the incarnation whose timer causes an event when the autoscaler is next due.
    alarm: Option<(u32, u32)>,
}

/// Runs the autoscalers after an event of the front.
pub(crate) fn run_all(composite: &mut Composite<Process>) {
    for index in 0..composite.journal().autoscalers.len() {
        let autoscaler = &composite.journal().autoscalers[index];
        if autoscaler.has_work(composite) {
            let mut autoscaler = autoscaler.clone();
            autoscaler.run(composite);
            composite.journal_mut().autoscalers[index] = autoscaler;
        }
    }
}

/// Returns a node's incarnation, unless it is down or paused.
fn running_incarnation(composite: &Composite<Process>, node: u32) -> Option<u32> {
    let state = &composite.core().nodes[node as usize];
    (state.up && !state.paused()).then_some(state.incarnation)
}

fn set_timer(composite: &mut Composite<Process>, node: u32, delay: Nanos, timer: Timer) {
    composite.run_handler(NodeId(node), |_, _, ctx| {
        ctx.set_timer(delay, timer);
    });
}

impl Subscriber {
    /// Returns the node's incarnation if it is running and has not heard of this number of instances.
    fn outdated_incarnation(&self, composite: &Composite<Process>, instances: u32) -> Option<u32> {
        running_incarnation(composite, self.node)
            .filter(|incarnation| Some((*incarnation, instances)) != self.updated)
    }
}

impl Autoscaler {
    /// Returns a part's autoscaler, if it has one.
    pub(crate) fn of(layout: &Layout, part: usize) -> Option<Self> {
        layout.design.max_instances(part)?;
        let parts = &layout.design.parts;
        let (config, min_instances) = (ServiceConfig::of(&parts[part].settings), parts[part].nodes);
        let subscriber = |(node, caller): (u32, &u8)| {
            let caller = usize::from(*caller);
            if caller == part
                && let Some(queue) = parts[part].consumes()
            {
                return Some(Subscriber { node, member: layout.members[queue], updated: None });
            }
            let subscriber =
                Subscriber { node, member: layout.members[caller], updated: Some((0, min_instances)) };
            parts[caller].has_target(part).then_some(subscriber)
        };
        Some(Self {
            part,
            nodes: layout.nodes[part].clone(),
            min_instances,
            in_service: min_instances,
            starting: VecDeque::new(),
            samples: vec![Samples::default(); min_instances as usize],
            next_sample: WINDOW,
            next_decision: config.scale_interval,
            recommendations: Vec::new(),
            subscribers: (0..).zip(&layout.part_of).filter_map(subscriber).collect(),
            alarm: None,
            config,
        })
    }

    fn due_at(&self) -> Nanos {
        self.starting.front().map_or(self.next_sample, |ready_at| self.next_sample.min(*ready_at))
    }

    fn first_running_node(&self, composite: &Composite<Process>) -> Option<(u32, u32)> {
        self.nodes.clone().find_map(|node| Some((node, running_incarnation(composite, node)?)))
    }

    fn has_work(&self, composite: &Composite<Process>) -> bool {
        composite.now() >= self.due_at()
            || self.alarm != self.first_running_node(composite)
            || self.subscribers.iter().any(|it| it.outdated_incarnation(composite, self.in_service).is_some())
    }

    fn run(&mut self, composite: &mut Composite<Process>) {
        let now = composite.now();
        if now >= self.next_sample {
            self.sample(Run::new(composite));
            if now >= self.next_decision {
                self.decide(composite);
                self.reset_samples();
                self.next_decision = (now + 1).next_multiple_of(self.config.scale_interval);
            }
            self.next_sample = self.next_decision.min(now + WINDOW);
        }
        while self.starting.pop_front_if(|ready_at| *ready_at <= now).is_some() {
            self.log(composite, self.in_service, Text::new("design-instance-added"));
            self.in_service += 1;
            self.reset_samples();
        }
        self.update_subscribers(composite);
        self.alarm = self.first_running_node(composite);
        if let Some((node, _)) = self.alarm {
            set_timer(composite, node, self.due_at() - now, Timer::Autoscale);
        }
    }

    fn sample(&mut self, run: Run<'_>) {
        for usage in run.usages(self.part) {
            let Some(metric) = METRICS.iter().position(|it| *it == usage.resource) else { continue };
            let samples = &mut self.samples[(usage.node - self.nodes.start) as usize];
            samples.count += u32::from(usage.resource == Resource::Workers);
            samples.sums[metric] += (usage.load * f64::from(FULL_LOAD)).round() as u32;
        }
    }

    fn reset_samples(&mut self) {
        self.samples = vec![Samples::default(); self.in_service as usize];
    }

    /// Returns the highest recommendation of any metric, or `None` if no instance has been running.
    fn recommendation(&self, current: u32, target: u32) -> Option<Recommendation> {
        let for_metric = |metric: usize| {
            let pod = |samples: Option<&Samples>| PodMetric {
                request: FULL_LOAD,
                usage: samples.and_then(|samples| samples.sums[metric].checked_div(samples.count)),
                is_ready: samples.is_some(),
            };
            let pods: Vec<_> = (0..current as usize).map(|index| pod(self.samples.get(index))).collect();
            recommend(current, target, &pods)
        };
        (0..METRICS.len()).filter_map(for_metric).max_by_key(|it| (it.replicas, it.utilization))
    }

    /// Returns the number of instances that the service needs, and the message that gives the reason.
    fn needed_instances(&self, run: Run<'_>, current: u32) -> Option<(u32, Text)> {
        let parts = &run.design().parts;
        if let Some(queue) = parts[self.part].consumes() {
            let (lag, partitions) = (run.consumer_lag(self.part), parts[queue].settings.int("partitions"));
            let text = Text::new("design-autoscaled-on-lag").with("lag", lag.total);
            let instances = lag::recommend(&self.config, current, &lag, partitions as u32);
            return Some((instances, text.with("threshold", self.config.lag_threshold)));
        }
        let target = (self.config.target_load * 100.0).round() as u32;
        let Recommendation { replicas, utilization } = self.recommendation(current, target)?;
        Some((replicas, Text::new("design-autoscaled").with("load", utilization).with("target", target)))
    }

    fn decide(&mut self, composite: &mut Composite<Process>) {
        let (now, current) = (composite.now(), self.in_service + self.starting.len() as u32);
        let Some((replicas, text)) = self.needed_instances(Run::new(composite), current) else { return };
        self.recommendations.retain(|(at, _)| now - at < self.config.scale_down_delay);
        let highest = self.recommendations.iter().map(|(_, count)| *count).fold(replicas, u32::max);
        self.recommendations.push((now, replicas));
        // The limit on one step is `calculateScaleUpLimit` in `horizontal.go`.
        let desired = highest.min((2 * current).max(4)).clamp(self.min_instances, self.config.max_instances);
        if desired == current {
            return;
        }
        let title = Run::new(composite).design().parts[self.part].title.clone();
        self.log(composite, 0, text.with("part", title).with("from", current).with("to", desired));
        self.starting
            .resize(desired.saturating_sub(self.in_service) as usize, now + self.config.startup_time);
        while self.in_service > desired {
            self.in_service -= 1;
            self.log(composite, self.in_service, Text::new("design-instance-removed"));
        }
    }

    fn update_subscribers(&mut self, composite: &mut Composite<Process>) {
        let (part, instances) = (self.part as u8, self.in_service);
        for subscriber in &mut self.subscribers {
            let Some(incarnation) = subscriber.outdated_incarnation(composite, instances) else { continue };
            subscriber.updated = Some((incarnation, instances));
            let timer = match subscriber.member {
                Some(member) => Timer::BackendsScaled { member, instances },
                None => Timer::Scaled { part, instances },
            };
            // A load balancer restarts just after its stand-in, so the update must not be immediate.
            set_timer(composite, subscriber.node, HANDOVER, timer);
        }
    }

    fn log(&self, composite: &mut Composite<Process>, instance: u32, text: Text) {
        let node = NodeId(self.nodes.start + instance);
        composite.run_handler(node, |_, _, ctx| ctx.notable(|| text.with("node", node)));
    }
}
