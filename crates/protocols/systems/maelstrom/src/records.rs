//! One record for each workload.

use netsplit_interpreter::Program;
use netsplit_parts::build_on_demand;
use netsplit_parts::declare::total;
use netsplit_parts::node_roles::{CLIENT, SERVER};
use netsplit_parts::record::{Algorithm, Invariant, Pattern, ServerCount, Uses};
use netsplit_sim::declare::{NodeRole, Param};
use netsplit_sim::network::Transport;

use crate::journal::FailureKind;
use crate::server::Source;
use crate::testbed::Testbed;
use crate::topology::Topology;
use crate::workload::{NODES_RUN, Workload};

/// The pattern of the user's own programs. Pickers do not list it, because it needs a program.
pub static CODE: Pattern = Pattern { id: "code" };

/// The version of the workloads' behavior. A recording must replay as it ran, so any change needs a test of
/// [`Tape::semantics`](crate::external::Tape::semantics).
pub(crate) const SEMANTICS: u32 = 2;

/// The default number of servers, as in Maelstrom.
pub const DEFAULT_NODES: u32 = 5;
/// The maximum number of servers.
pub const MAX_NODES: u32 = 100;

/// The services have names of their own instead of a prefix.
const ROLES: &[NodeRole] = &[SERVER, NodeRole { id: "service", prefix: "", tier: 0, client: false }, CLIENT];
pub(crate) const SERVER_ROLE: u8 = 0;
pub(crate) const SERVICE_ROLE: u8 = 1;
pub(crate) const CLIENT_ROLE: u8 = 2;

netsplit_parts::parameters! {
    pub(crate) struct BroadcastConfig {
        topology: Topology = Topology::OPTION,
    }
}

netsplit_parts::measures! {
    pub(crate) struct Measured {
        server_messages: total(),
    }
}

const BROADCAST_PARAMS: &[Param] = &{
    const SHARED: &[Param] = Workload::Broadcast.params();
    let mut params = [BroadcastConfig::TABLE[0]; 1 + SHARED.len()];
    params.split_at_mut(1).1.copy_from_slice(SHARED);
    params
};

const INVARIANTS: &[Invariant] = &[
    Invariant::equivalent_to(NODES_RUN, FailureKind::Crashed.id()),
    Invariant::equivalent_to(NODES_RUN, FailureKind::MalformedOutput.id()),
    Invariant::equivalent_to(NODES_RUN, FailureKind::NoInit.id()),
];

/// Returns the record of the workload at `INDEX`. A `Setup` has no program, so its `build` gives nodes with an empty
/// one. Use [`Testbed::new`] instead.
const fn record<const INDEX: usize>() -> Algorithm {
    let workload = Workload::ALL[INDEX];
    Algorithm {
        id: workload.algorithm_id(),
        pattern: &CODE,
        message_prefix: Some("code"),
        semantics: SEMANTICS,
        nodes: ServerCount { min: 1, max: MAX_NODES, default: DEFAULT_NODES },
        params: if matches!(workload, Workload::Broadcast) { BROADCAST_PARAMS } else { workload.params() },
        roles: ROLES,
        operations: workload.objects(),
        transport: Transport::Datagram,
        uses: |_| Uses { clients: true, keys: false, work: false, disk: true, clock: true },
        series: Measured::SERIES,
        promises: |settings| Workload::ALL[INDEX].promises(settings),
        invariants: INVARIANTS,
        build: build_on_demand!(|setup| {
            Box::new(Testbed::new(setup, Workload::ALL[INDEX], Source::Script(Program::single(""))))
        }),
        ..Algorithm::DEFAULTS
    }
}

/// The algorithms that this crate registers, in the order of [`Workload::ALL`].
pub(crate) static RECORDS: &[&Algorithm] = &[
    &record::<0>(),
    &record::<1>(),
    &record::<2>(),
    &record::<3>(),
    &record::<4>(),
    &record::<5>(),
    &record::<6>(),
    &record::<7>(),
    &record::<8>(),
    &record::<9>(),
];

pub fn record_of(workload: Workload) -> &'static Algorithm {
    RECORDS[workload as usize]
}
