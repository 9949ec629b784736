//! A server's details in the inspector.

use netsplit_sim::view::{Body, Detail, Item, NodeView, TableRow, Text};

use super::{MAX_QUOTED_CHARS, Server};
use crate::text::excerpt;

const MAX_DISK_ROWS: usize = 30;

impl Server {
    pub(crate) fn observe(&self, detail: Detail) -> NodeView {
        let role = if self.handshake.is_some() { "role-code-starting" } else { "role-code-node" };
        let mut view = NodeView::new(Body::Ring, role);
        if detail < Detail::Full {
            return view;
        }
        if self.process.is_some() {
            view.items.extend([
                Item::fact("code-node-received", self.messages_received.to_string()),
                Item::fact("code-node-sent", self.messages_sent.to_string()),
                Item::fact("code-node-timers", self.timers.len().to_string()),
            ]);
        }
        let row = |name: &str, value: &str| TableRow {
            name: excerpt(name, MAX_QUOTED_CHARS),
            value: excerpt(value, MAX_QUOTED_CHARS),
            hue: 0,
        };
        if !self.shown_values.is_empty() {
            let rows = self.shown_values.iter().map(|(name, value)| row(name, value));
            view.items.push(Item::Table { label: "code-node-values", rows: rows.collect() });
        }
        let entries = &self.disk.entries;
        if !entries.is_empty() {
            let rows = entries.iter().take(MAX_DISK_ROWS).map(|(key, value)| row(key, value));
            view.items.push(Item::Table { label: "code-node-disk", rows: rows.collect() });
        }
        if entries.len() > MAX_DISK_ROWS {
            view.items.push(Item::Line(Text::new("code-node-disk-keys").with("total", entries.len() as u64)));
        }
        view
    }
}
