//! The latest request for each key that a scene may follow, and how it is shown.

use netsplit_sim::node::NodeId;
use netsplit_sim::scene::{
    Chip, DisplayOnly, Fill, Flow, FlowKind, Header, Note, SceneContext, Section, SectionForm, Tone, time,
};
use netsplit_sim::small::Map;
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::choice::CANDIDATES;

/// The kind of work that a request gives the replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKind {
    /// A read that needs this many responses.
    Read(usize),
    /// A write that needs this many acknowledgments.
    Write(usize),
    /// A request without a simple quorum, such as a transaction or one that is only forwarded.
    Other,
}

/// How far a request has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestStatus {
    /// The coordinator is waiting for replicas.
    Open,
    /// The coordinator has reported success.
    Succeeded,
    /// The coordinator has given up waiting.
    Failed,
    /// The coordinator knew that too few replicas were up, and contacted none.
    Rejected,
    /// The coordinator crashed while the request was open.
    Abandoned,
}

/// A request, as its coordinator saw it.
#[derive(Clone, Debug)]
pub struct TrackedRequest {
    /// The nodes through which it reached the coordinator, starting with the client.
    pub(crate) senders: Vec<u32>,
    /// The node that coordinates it.
    pub coordinator: u32,
    pub kind: RequestKind,
    /// How far it has come.
    pub status: RequestStatus,
    /// The nodes to which the coordinator has sent it.
    pub(crate) contacted: Vec<u32>,
    /// The nodes that have responded.
    responded: Vec<u32>,
    /// The number of responses that count toward the quorum.
    counted: usize,
    /// The coordinator's id for it.
    id: u64,
    /// The true time at which it began.
    began: Nanos,
}

/// A node's latest request for each key. Keep it in a [`DisplayOnly`].
#[derive(Clone, Debug, Default)]
pub struct RequestLog(Map<u64, TrackedRequest>);

impl RequestLog {
    /// Returns whether a scene may follow this key without a manual operation that uses its number. Leaving out the rest
    /// of a large workload keeps the log small.
    pub fn covers(key: u64) -> bool {
        key < CANDIDATES || key > u64::from(u32::MAX)
    }

    /// Records the start of the request `id`, which the coordinator has received from the sender.
    pub fn begin(
        &mut self,
        RequestId { key, id }: RequestId,
        sender: NodeId,
        coordinator: NodeId,
        kind: RequestKind,
        now: DisplayOnly<Nanos>,
    ) {
        let request = TrackedRequest {
            senders: vec![sender.0],
            coordinator: coordinator.0,
            kind,
            status: RequestStatus::Open,
            contacted: Vec::new(),
            responded: Vec::new(),
            counted: 0,
            id,
            began: *now,
        };
        self.0.insert(key, request);
    }

    fn find(&mut self, RequestId { key, id }: RequestId) -> Option<&mut TrackedRequest> {
        self.0.get_mut(&key).filter(|request| request.id == id)
    }

    /// Records that a request was sent to a node.
    pub fn contact(&mut self, request: RequestId, node: NodeId) {
        if let Some(request) = self.find(request).filter(|request| !request.contacted.contains(&node.0)) {
            request.contacted.push(node.0);
        }
    }

    /// Records a node's response, and whether it counts toward the quorum.
    pub fn respond(&mut self, request: RequestId, node: NodeId, counts: bool) {
        if let Some(request) = self.find(request).filter(|request| !request.responded.contains(&node.0)) {
            request.responded.push(node.0);
            if counts {
                request.counted += 1;
            }
        }
    }

    /// Records a request's outcome, unless it already has one.
    pub fn finish(&mut self, request: RequestId, status: RequestStatus) {
        if let Some(request) = self.find(request).filter(|request| request.status == RequestStatus::Open) {
            request.status = status;
        }
    }

    /// Returns the log that remains when its node crashes.
    #[must_use]
    pub fn after_crash(mut self) -> Self {
        for (_, request) in self.0.iter_mut().filter(|(_, request)| request.status == RequestStatus::Open) {
            request.status = RequestStatus::Abandoned;
        }
        self
    }

    /// Returns the key's latest request in the logs of all nodes.
    pub fn latest(logs: &mut dyn Iterator<Item = &Self>, key: u64) -> Option<TrackedRequest> {
        let requests: Vec<&TrackedRequest> = logs.filter_map(|log| log.0.get(&key)).collect();
        let mut latest = (*requests.iter().max_by_key(|request| request.began)?).clone();
        // If the sender is itself a coordinator, it forwarded the request, so the client is that request's sender.
        if let Some(forwarded) = requests.iter().find(|request| latest.senders == [request.coordinator]) {
            latest.senders.insert(0, forwarded.senders[0]);
        }
        Some(latest)
    }
}

/// Identifies a request in a [`RequestLog`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestId {
    pub key: u64,
    /// The coordinator's number for the request.
    pub id: u64,
}

impl TrackedRequest {
    /// Returns "read" or "write" for messages, and the size of the quorum.
    fn quorum(&self) -> Option<(&'static str, usize)> {
        match self.kind {
            RequestKind::Read(needed) => Some(("read", needed)),
            RequestKind::Write(needed) => Some(("write", needed)),
            RequestKind::Other => None,
        }
    }

    /// Returns whether this is a write that the coordinator did not even send to a replica.
    fn skips(&self, replica: u32) -> bool {
        let is_sent = self.status != RequestStatus::Rejected;
        matches!(self.kind, RequestKind::Write(_)) && is_sent && !self.contacted.contains(&replica)
    }

    /// Returns the lines from the client to the coordinator, and from there to the replicas.
    pub(super) fn flows(&self, replicas: &[u32], context: &SceneContext<'_>) -> Vec<Flow> {
        let path = [&self.senders[..], &[self.coordinator]].concat();
        let mut flows: Vec<Flow> = path.windows(2).map(|pair| Flow::new(pair[0], pair[1])).collect();
        for node in &self.contacted {
            // A response from before a fault would contradict the line, which the fault has stopped.
            let is_working = context.can_reach(self.coordinator, *node);
            let label = match self.quorum() {
                Some((action, _)) if is_working && self.responded.contains(node) => {
                    text!("scene-key-responded", action = action)
                }
                _ => String::new(),
            };
            flows.push(Flow::new(self.coordinator, *node).label(label));
        }
        let skipped = replicas.iter().filter(|replica| self.skips(**replica));
        flows.extend(skipped.map(|replica| Flow::new(self.coordinator, *replica).kind(FlowKind::Stopped)));
        flows.retain(|flow| flow.from != flow.to);
        flows
    }

    /// Says what a replica did in this request. `is_current` tells whether it has the newest version now.
    pub fn replica_note(&self, replica: u32, is_current: bool, context: &SceneContext<'_>) -> Option<Note> {
        let (action, _) = self.quorum()?;
        let (coordinator, is_contacted) = (context.name(self.coordinator), self.contacted.contains(&replica));
        Some(if self.responded.contains(&replica) {
            Note::new(text!("scene-key-replica-responded", action = action), Tone::Good)
        } else if self.skips(replica) && !is_current {
            Note::new(text!("scene-key-replica-skipped", coordinator = coordinator), Tone::Bad)
        } else if self.skips(replica) {
            text!("scene-key-replica-current").into()
        } else if !is_contacted {
            // That a replica is stale matters more than that it was left out.
            is_current.then(|| text!("scene-key-replica-not-asked"))?.into()
        } else if is_current && self.status != RequestStatus::Open {
            text!("scene-key-replica-current").into()
        } else {
            Note::new(text!("scene-key-replica-silent", action = action), Tone::Waiting)
        })
    }

    /// Creates the section that counts the responses of `replica_count` replicas to the key's latest request. `name` is that
    /// of the consistency level. Without a request that has a quorum, the section only keeps its place.
    pub fn quorum_section(
        request: Option<&Self>,
        name: String,
        replica_count: usize,
        context: &SceneContext<'_>,
    ) -> Section {
        let header = Header::new(name).id("quorum");
        if let Some(request) = request
            && let Some(quorum) = request.quorum()
        {
            return request.count_responses(header, quorum, replica_count, context);
        }
        let chips = vec![Chip::new("").fill(Fill::Missing); replica_count];
        let remark = if request.is_none() { text!("scene-key-no-request") } else { String::new() };
        Section::new(header, SectionForm::Quorum(0), chips).remark(remark)
    }

    fn count_responses(
        &self,
        header: Header,
        (action, needed): (&str, usize),
        replica_count: usize,
        context: &SceneContext<'_>,
    ) -> Section {
        let (count, node) = (self.counted, context.name(self.coordinator));
        // A success stays on the board until the key is used again, which may be long after a fault has begun.
        let began = time(self.began);
        let (text, tone) = match self.status {
            RequestStatus::Open if count < needed => {
                (text!("scene-key-waiting", action = action, count = needed - count), Tone::Waiting)
            }
            RequestStatus::Open => (text!("scene-key-replicas-disagree"), Tone::Waiting),
            RequestStatus::Succeeded if count == 0 => {
                (text!("scene-key-hint-suffices", time = began), Tone::Warning)
            }
            RequestStatus::Succeeded if action == "read" => {
                (text!("scene-key-read", count = count, time = began), Tone::Good)
            }
            RequestStatus::Succeeded => (text!("scene-key-written", count = count, time = began), Tone::Good),
            RequestStatus::Failed => (text!("scene-key-failed", action = action), Tone::Bad),
            RequestStatus::Rejected => (text!("scene-key-rejected", action = action, node = node), Tone::Bad),
            RequestStatus::Abandoned => {
                (text!("scene-key-abandoned", action = action, node = node), Tone::Bad)
            }
        };
        let total = replica_count.max(needed).max(count);
        let response = |index| Chip::new("").fill(if index < count { Fill::Solid } else { Fill::Missing });
        let header = header.note(text!("scene-key-needs", needed = needed, total = total));
        Section::new(header, SectionForm::Quorum(needed), (0..total).map(response).collect())
            .headline(Note::new(text, tone))
    }
}
