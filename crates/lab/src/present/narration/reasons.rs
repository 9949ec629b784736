//! Collects the waits and decisions of all systems in a run.
//!
//! A *reason* is what a system says about its own behavior: a wait, a decision, a risk that its settings accept, or the
//! *standing rule* by which it always works. Instance 0 is the run's main system, and the others are a design's parts.

use netsplit_protocols::parts::narration::{NarrationContext, Narrator, Reason, ReasonKind};
use netsplit_protocols::registry;
use netsplit_sim::declare::Aspect;
use netsplit_sim::view::{Arg, Text};

use super::common::{clients_wait, common_waits, network_wait};
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::monitors::lost_writes::{ACKED_WRITES_SURVIVE, DURABLE};
use crate::run::numbering::locate_event;
use crate::run::recording::records::{LogEvent, LogRecord};

/// A system's reason, with the node numbers and the parameter ids of the whole run.
#[derive(Clone, Debug)]
pub(crate) struct RunReason {
    /// The index of the instance that gave it.
    pub instance: usize,
    pub reason: Reason,
    /// For a decision, the note that reports it.
    pub note: Option<Text>,
}

impl RunReason {
    pub(crate) fn kind(&self) -> ReasonKind {
        self.reason.kind
    }

    /// The id of its note or message.
    pub(crate) fn id(&self) -> &'static str {
        self.note.as_ref().unwrap_or(&self.reason.text).id
    }

    /// The nodes that it is about, starting with those that wait or act.
    pub(crate) fn subjects(&self) -> Vec<u32> {
        let args = self.note.iter().chain([&self.reason.text]).flat_map(|text| &text.args);
        let named = args.filter_map(|(_, arg)| if let Arg::Node(node) = arg { Some(node) } else { None });
        let mut subjects = Vec::new();
        for node in self.reason.nodes.iter().chain(named).chain(&self.reason.awaited).take(MAX_SUBJECTS) {
            if !subjects.contains(node) {
                subjects.push(*node);
            }
        }
        subjects
    }
}

const MAX_SUBJECTS: usize = 12;

pub(crate) fn is_wait(kind: ReasonKind) -> bool {
    matches!(kind, ReasonKind::Blocking | ReasonKind::Degrading | ReasonKind::Tolerated)
}

pub(crate) fn narrator(instance: &Instance) -> Option<&'static Narrator> {
    let algorithm = instance.algorithm();
    registry::capabilities(algorithm.pattern.id, algorithm.id).narrator.map(|narrator| narrator())
}

/// The systems that the run is about. A Prometheus that only monitors them is not one.
pub(crate) fn narrated_instances(experiment: &Experiment) -> &[Instance] {
    &experiment.instances()[..experiment.instances().len().min(1 + experiment.simulation.members().len())]
}

/// The rules and the waits at the cursor. Among those of one kind, the most important comes first.
pub(crate) fn current_reasons(experiment: &Experiment) -> Vec<RunReason> {
    let mut all = Vec::new();
    // A design's parts come before the design itself, because their waits are the cause of their callers' waits.
    for (index, instance) in narrated_instances(experiment).iter().enumerate().rev() {
        let simulation = instance.numbering.simulation_in(experiment.simulation.as_ref());
        let context = NarrationContext::new(simulation, instance.settings());
        let mut reasons = Vec::new();
        if let Some(narrator) = narrator(instance) {
            (narrator.narrate)(&context, &mut reasons);
        }
        if index > 0 {
            reasons.retain(|it| !matches!(it.kind, ReasonKind::StandingRule | ReasonKind::Progress(_)));
            reasons.iter_mut().for_each(|reason| renumber_nodes(instance, reason));
        } else if !experiment.capabilities.traces_requests {
            reasons.extend(common_waits(&context, instance.algorithm()));
            if reasons.iter().all(|it| !matches!(it.kind, ReasonKind::Blocking | ReasonKind::Degrading)) {
                let copes = reasons.iter().any(|it| it.kind == ReasonKind::Tolerated);
                let network = if copes { None } else { network_wait(&context) };
                reasons.extend(network.or_else(|| clients_wait(experiment)));
            }
        }
        // No node is up before its first event, but nothing is wrong yet.
        reasons.retain(|it| experiment.now() > 0 || !is_wait(it.kind));
        let locate = |reason| RunReason { instance: index, reason: qualify(instance, reason), note: None };
        all.extend(reasons.into_iter().map(locate));
    }
    all
}

/// The rules that let the instance with this index violate an aspect. A design's data is as durable as its parts.
pub(crate) fn risks(experiment: &Experiment, instance: usize, aspect: Aspect) -> Vec<RunReason> {
    let all = current_reasons(experiment).into_iter().filter(|it| it.kind() == ReasonKind::Risk(aspect));
    let (mut risks, others): (Vec<RunReason>, Vec<RunReason>) = all.partition(|it| it.instance == instance);
    if instance == 0 && aspect == Aspect::Durability {
        risks.extend(others);
    }
    risks
}

/// Whether a reason says that it explains violations of the guarantee or invariant `id`, which may belong to a part.
pub(crate) fn explains(experiment: &Experiment, reason: &RunReason, id: &str) -> bool {
    let instance = &experiment.instances()[reason.instance];
    let ties = instance.algorithm().invariants.iter().map(|tie| [tie.id, tie.promise]);
    let mut equivalents = ties.chain([[ACKED_WRITES_SURVIVE, DURABLE]]);
    let is_listed = |own_id: &str| reason.reason.explained_ids.contains(&own_id);
    let own_id = id.strip_prefix(&instance.qualify("")).unwrap_or(id);
    is_listed(own_id) || equivalents.any(|[invariant, promise]| invariant == own_id && is_listed(promise))
}

/// The risk behind a violation of `id`: the one that explains it, or else the first that is not about other violations.
pub(crate) fn risk_behind(
    experiment: &Experiment,
    instance: usize,
    id: &str,
    aspect: Aspect,
) -> Option<RunReason> {
    let mut all = current_reasons(experiment).into_iter();
    all.find(|it| matches!(it.kind(), ReasonKind::Risk(_)) && explains(experiment, it, id)).or_else(|| {
        risks(experiment, instance, aspect).into_iter().find(|it| it.reason.explained_ids.is_empty())
    })
}

/// The decision that a record of the event log reports, if any.
pub(crate) fn decision_in(experiment: &Experiment, record: &LogRecord) -> Option<RunReason> {
    let LogEvent::Note(note, _) = &record.kind else { return None };
    let index = locate_event(experiment, record.source).0.numbering.index;
    let instance = narrated_instances(experiment).get(index)?;
    let reason = (narrator(instance)?.decide)(note, instance.settings())?.by([record.node]);
    Some(RunReason { instance: index, reason: qualify(instance, reason), note: Some(note.clone()) })
}

/// Converts a nested instance's node numbers to those of the whole run.
fn renumber_nodes(instance: &Instance, reason: &mut Reason) {
    let lists = reason.lists.iter_mut().flat_map(|(_, nodes)| nodes);
    let args = reason.text.args.iter_mut();
    let named = args.filter_map(|(_, arg)| if let Arg::Node(node) = arg { Some(node) } else { None });
    let timed = reason.countdowns.iter_mut().map(|countdown| &mut countdown.node);
    for node in reason.nodes.iter_mut().chain(&mut reason.awaited).chain(lists).chain(named).chain(timed) {
        *node = instance.numbering.node(*node);
    }
}

/// Prefixes the ids of a reason's settings with the name of their part.
fn qualify(instance: &Instance, mut reason: Reason) -> Reason {
    for id in reason.setting.iter_mut().chain(reason.variations.iter_mut().flat_map(|it| &mut it.ids)) {
        *id = instance.qualify(id);
    }
    reason
}
