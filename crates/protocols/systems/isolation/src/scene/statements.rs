//! Lists the whole script, and matches each statement with what its session has recorded.

use netsplit_sim::fault::Entry;
use netsplit_sim::scene::SceneContext;
use netsplit_sim::time::Nanos;
use netsplit_sql::{MAX_SESSIONS, SessionId};

use crate::script;
use crate::session::{self, Line, Session};

pub(super) struct Statement<'a> {
    pub session: SessionId,
    pub text: String,
    /// `None` if the statement is upcoming, or if its session was crashed or paused at the time.
    pub line: Option<&'a Line>,
    pub is_past: bool,
}

pub(super) fn list<'a>(sessions: &[&'a Session], context: &SceneContext<'_>) -> Vec<Statement<'a>> {
    let scheduled = context.core.entries.iter().filter_map(|entry| match entry {
        Entry::Action(at, action) => Some((*at, action)),
        Entry::Fault(_) => None,
    });
    let upcoming = context.upcoming_actions.iter().map(|action| (Nanos::MAX, *action));
    let (mut statements, mut matched) = (Vec::new(), [0; MAX_SESSIONS]);
    for (at, action) in scheduled.chain(upcoming).filter(|(_, action)| action.id == script::STATEMENT) {
        let line_of = |session: &'a Session| {
            session.transcript.get(matched[session.id]).filter(|line| line.submitted_at == at)
        };
        // An action without a node goes to the first session that is running.
        let mut candidates =
            sessions.iter().filter(|it| action.node.is_none_or(|node| node == session::node(it.id)));
        if let Some(session) = candidates.clone().find(|it| line_of(it).is_some()).or(candidates.next()) {
            let line = line_of(session);
            if line.is_some() {
                matched[session.id] += 1;
            }
            let is_past = line.is_some() || at < context.now();
            statements.push(Statement { session: session.id, text: script::text_of(action), line, is_past });
        }
    }
    statements
}
