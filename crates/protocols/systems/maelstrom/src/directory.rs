//! The nodes of a run and their names.

use netsplit_sim::declare::MessageKind;
use netsplit_sim::{Ctx, NodeId};
use serde_json::Value;

use crate::kinds::Kinds;
use crate::member::Member;
use crate::message::Packet;
use crate::services::Service;
use crate::topology::Topology;
use crate::workload::Workload;

/// The client that sends `init` and `topology`. It is not a node of the simulation: each server plays its part.
pub(crate) const SETUP_CLIENT: NodeId = NodeId(u32::MAX);
const SETUP_CLIENT_NAME: &str = "c0";

/// The names and settings that all nodes share. The servers come first, then the services, then the clients.
#[derive(Debug)]
pub struct Directory {
    /// The workload that the clients run.
    pub workload: Workload,
    /// The neighbors that the broadcast workload suggests.
    pub(crate) topology: Topology,
    /// The number of nodes that run the program.
    pub server_count: u32,
    pub client_count: u32,
    names: Vec<String>,
    kinds: Kinds,
}

impl Directory {
    pub(crate) fn new(
        workload: Workload,
        topology: Topology,
        server_count: u32,
        client_count: u32,
        kinds: Kinds,
    ) -> Self {
        let servers = (0..server_count).map(|index| format!("n{index}"));
        let services = Service::ALL_NAMES.iter().map(|name| (*name).to_owned());
        let clients = (1..=client_count).map(|number| format!("c{number}"));
        let names = servers.chain(services).chain(clients).collect();
        Self { workload, topology, server_count, client_count, names, kinds }
    }

    /// Returns a node's name, such as `n0`, `lin-kv` or `c1`.
    pub fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or(SETUP_CLIENT_NAME, String::as_str)
    }

    pub(crate) fn find(&self, name: &str) -> Option<NodeId> {
        let index = self.names.iter().position(|known| known == name);
        index.map(|index| NodeId(index as u32)).or((name == SETUP_CLIENT_NAME).then_some(SETUP_CLIENT))
    }

    pub fn server_names(&self) -> &[String] {
        &self.names[..self.server_count as usize]
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.names.len() as u32).map(NodeId)
    }

    /// Returns whether a node runs the program.
    pub(crate) fn is_server(&self, node: NodeId) -> bool {
        node.0 < self.server_count
    }

    /// Returns whether a node is a service, such as `lin-kv`.
    pub(crate) fn is_service(&self, node: NodeId) -> bool {
        !self.is_server(node) && !self.is_client(node)
    }

    pub(crate) fn is_client(&self, node: NodeId) -> bool {
        node.0 >= self.server_count + Service::ALL_NAMES.len() as u32
    }

    pub(crate) fn kind(&self, src: NodeId, dest: NodeId, body: &Value) -> u8 {
        let has_client = self.is_client(src) || self.is_client(dest);
        self.kinds.index(body["type"].as_str().unwrap_or_default(), has_client)
    }

    pub(crate) fn is_error(&self, packet: &Packet) -> bool {
        self.message_kinds()[usize::from(packet.kind)].label == "error"
    }

    fn message_kinds(&self) -> &'static [MessageKind] {
        self.kinds.record.messages
    }

    pub(crate) fn kinds(&self) -> &Kinds {
        &self.kinds
    }

    /// Sends a message from a client or a service.
    pub(crate) fn send(&self, ctx: &mut Ctx<'_, Member>, to: NodeId, body: &Value) {
        if to != SETUP_CLIENT {
            ctx.send(to, Packet::new(self, ctx.me(), to, body));
        }
    }
}
