//! Dispatches the inputs that a cluster receives as part of a [`Composite`](crate::composite::Composite).

use std::ops::ControlFlow;

use super::lifecycle::Engine;
use crate::composite::SIGNAL_ACTION;
use crate::core::Event;
use crate::core::port::{Inbound, Outbound};
use crate::history::ObservationKind;
use crate::node::{Action, NodeId};
use crate::trace::Kind;

impl Engine<'_> {
    /// Processes an input and returns `Break(recorded)`. For the end of a delegated job, returns
    /// `Continue(job_slot)` instead, so that the caller handles it like a timer.
    pub(super) fn dispatch_input(&mut self, slot: u32, event: Event) -> ControlFlow<bool, u32> {
        let Some((input, source)) = self.core.take_input(slot) else { return ControlFlow::Break(false) };
        if let Inbound::Finish { job, end } = input {
            let Some(job_slot) = self.core.finish_delegated(job, end) else {
                return ControlFlow::Break(false);
            };
            self.core.set_next_source(source);
            return ControlFlow::Continue(job_slot);
        }
        self.core.set_next_source(source);
        let node = NodeId(event.node);
        // The trace has no kind for an input, so it is recorded as a timer.
        self.core.record(Kind::Timer, &Event { node: node.0, digest: input.digest(), ..Event::default() });
        match input {
            Inbound::Operation { ticket, function, key, value, server, query_time } => {
                // The arguments are those of a scripted operation.
                let expected = if function == crate::history::Function::Call { value } else { 0 };
                let server = server.map_or(0, |server| u64::from(server.0) + 1);
                let earlier = self.core.observations.len();
                self.core.port.query_time = query_time;
                self.act_on_input(node, "operation", &[function as u64, key, value, expected, server]);
                self.core.port.query_time = 0;
                let number =
                    self.core.observations[earlier..].iter().find_map(|observation| match observation.kind {
                        ObservationKind::Invoke { operation, .. } => Some(operation.number),
                        _ => None,
                    });
                self.core.port.outputs.push((node, Outbound::Started { ticket, number }));
            }
            Inbound::MemberSignal(signal) => {
                let [a, b, c, d, e] = signal.words;
                self.act_on_input(node, SIGNAL_ACTION, &[a, b, c, d, e, signal.token]);
            }
            Inbound::Front(_) | Inbound::Container { .. } | Inbound::HostSignal { .. } => {
                self.core.port.ready = Some((node, input))
            }
            Inbound::Finish { .. } => {}
        }
        ControlFlow::Break(true)
    }

    fn act_on_input(&mut self, node: NodeId, id: &str, args: &[u64]) {
        let spare = self.core.port.spare_action.take();
        let mut action = spare.unwrap_or(Action { id: String::new(), node: None, args: Vec::new() });
        id.clone_into(&mut action.id);
        args.clone_into(&mut action.args);
        action.node = Some(node);
        self.nodes.act(self.core, node.0, &action);
        self.core.port.spare_action = Some(action);
    }
}
