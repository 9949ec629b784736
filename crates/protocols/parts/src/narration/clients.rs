//! The wait of a client whose server does not answer, in a system where any server could.

use netsplit_sim::Node;
use netsplit_sim::view::Text;

use super::{NarrationContext, Reason};
use crate::client::Route;
use crate::host::Hosted;

/// The number of clients that are examined if each uses all servers, which bounds the work in a large cluster.
const MAX_UNPINNED_CLIENTS: usize = 16;

impl NarrationContext<'_> {
    /// Reports a client that sends requests to servers that it cannot reach, although it could reach another.
    ///
    /// The message is `pinned` if the client always uses the same server, and otherwise `unpinned`.
    pub fn unanswered_client<S>(&self, pinned: &'static str, unpinned: &'static str) -> Option<Reason>
    where
        Hosted<S>: Node,
    {
        let clients = self.clients::<S>();
        let is_pinned = clients.first()?.1.config().route == Route::Sticky;
        let (id, count) = if is_pinned { (pinned, clients.len()) } else { (unpinned, MAX_UNPINNED_CLIENTS) };
        clients.into_iter().take(count).find_map(|(node, client)| {
            let servers = &client.config().targets[..];
            let used = if is_pinned { &[client.server()] } else { servers };
            let silent =
                Vec::from_iter(used.iter().map(|it| it.0).filter(|it| !self.are_connected(node, *it)));
            (!silent.is_empty() && servers.iter().any(|it| self.are_connected(node, it.0)))
                .then(|| Reason::degrading(Text::new(id)).by([node]).awaiting(silent))
        })
    }
}
