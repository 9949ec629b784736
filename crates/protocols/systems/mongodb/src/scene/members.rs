//! The members of one replica set on the map. The sharded cluster draws each of its sets this way too.

use netsplit_sim::scene::{Flow, NodeLabel, Note, SceneContext, Tone};
use netsplit_sim::text;
use netsplit_sim::view::Mark;

use crate::message::State;
use crate::server::Server;

pub(crate) struct Members<'a> {
    pub(crate) servers: Vec<&'a Server>,
    /// The member whose oplog will prevail: the one with the latest entry, and preferably the primary.
    pub(crate) newest: &'a Server,
    pub(crate) context: &'a SceneContext<'a>,
}

impl<'a> Members<'a> {
    /// Returns `None` for a set without members.
    pub(crate) fn new(servers: Vec<&'a Server>, context: &'a SceneContext<'a>) -> Option<Self> {
        let newest = servers.iter().copied().max_by_key(|server| {
            let last = server.oplog.last();
            (last.term, server.writable && context.is_up(server.id.0), last.at)
        })?;
        Some(Self { servers, newest, context })
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = u32> {
        self.servers.iter().map(|server| server.id.0)
    }

    /// All members except arbiters.
    pub(crate) fn with_data(&self) -> impl Iterator<Item = &'a Server> {
        self.servers.iter().copied().filter(|server| !server.arbiter())
    }

    /// Whether a member is up and believes that it is the primary.
    pub(crate) fn is_primary(&self, server: &Server) -> bool {
        server.state == State::Primary && self.context.is_up(server.id.0)
    }

    /// The primary with the highest term, or else the last one if it has crashed.
    pub(crate) fn primary(&self) -> Option<&'a Server> {
        let members = || self.servers.iter().copied();
        let running = members().filter(|server| self.is_primary(server)).max_by_key(|server| server.term);
        running.or_else(|| members().find(|server| self.crashed_as_primary(server)))
    }

    /// Whether a member is down, and its disk says that it wrote the entries of its last term.
    fn crashed_as_primary(&self, server: &Server) -> bool {
        let was_elected = match server.vote {
            Some(vote) => vote == (server.oplog.last().term, server.id),
            None => server.term == 1 && server.set.initial_primary() == Some(server.id),
        };
        was_elected && !self.context.is_up(server.id.0)
    }

    /// A member's role and state.
    pub(crate) fn label(&self, server: &Server) -> NodeLabel {
        let is_current = self.primary().is_some_and(|primary| primary.id == server.id);
        let label = |kind| NodeLabel::new(server.id.0, kind);
        if server.arbiter() {
            label(text!("scene-mongodb-arbiter")).state(text!("scene-mongodb-votes-only"))
        } else if is_current {
            label(text!("scene-mongodb-primary")).state(primary_state(server))
        } else if self.is_primary(server) {
            let state = Note::new(text!("scene-mongodb-old-primary", term = server.term), Tone::Warning);
            label(text!("scene-mongodb-primary")).state(state).mark(Mark::LeaderInDoubt)
        } else if !self.context.is_up(server.id.0) {
            label(text!("scene-mongodb-member"))
        } else {
            label(text!("scene-mongodb-secondary")).state(self.secondary_state(server))
        }
    }

    fn secondary_state(&self, server: &Server) -> Note {
        let (node, context) = (server.id.0, self.context);
        let hears_primary =
            self.servers.iter().any(|other| self.is_primary(other) && context.can_reach(other.id.0, node));
        let source = server.fetcher.source.filter(|source| context.can_reach(source.0, node));
        let (text, tone) = match (server.state, source) {
            (State::Rollback, _) => (text!("scene-mongodb-rolling-back"), Tone::Warning),
            (State::Startup2, _) => (text!("scene-mongodb-initial-sync"), Tone::Waiting),
            (State::Recovering, _) => (text!("scene-mongodb-recovering"), Tone::Bad),
            _ if server.candidacy.is_some() => (text!("scene-mongodb-candidate"), Tone::Waiting),
            _ if !hears_primary => (text!("scene-mongodb-no-primary"), Tone::Waiting),
            (_, Some(source)) => {
                (text!("scene-mongodb-syncs", source = context.name(source.0)), Tone::Normal)
            }
            (_, None) => (text!("scene-mongodb-no-source"), Tone::Normal),
        };
        Note::new(text, tone)
    }

    /// An arrow to each secondary from its sync source.
    pub(crate) fn replication(&self) -> impl Iterator<Item = Flow> {
        self.with_data()
            .filter_map(|server| Some(Flow::new(server.fetcher.source?.0, server.id.0).id("replication")))
    }
}

fn primary_state(server: &Server) -> Note {
    if server.writable {
        text!("scene-mongodb-term", term = server.term).into()
    } else {
        Note::new(text!("scene-mongodb-not-writable"), Tone::Waiting)
    }
}
