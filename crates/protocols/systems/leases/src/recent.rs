//! The recent events that the lock servers and the store remember for the scene. The protocol never reads them.
//!
//! Every time here is the node's elapsed time (ns).

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;

use super::message::{Document, Token};

/// The number of leases, and of versions of the document, that are remembered.
const CAPACITY: usize = 8;

/// A lease, including its renewals.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Grant {
    pub holder: NodeId,
    pub token: Token,
    pub from: Nanos,
    pub until: Nanos,
}

/// The last leases that a lock server has seen granted, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Grants(pub Vec<Grant>);

impl Grants {
    /// Notes a new lease or a renewal.
    pub(crate) fn granted(&mut self, holder: NodeId, token: Token, now: Nanos, ttl: Nanos) {
        match self.0.last_mut() {
            Some(last) if (last.holder, last.token) == (holder, token) => last.until = now + ttl,
            _ => {
                self.0.drain(..self.0.len().saturating_sub(CAPACITY - 1));
                self.0.push(Grant { holder, token, from: now, until: now + ttl });
            }
        }
    }

    /// Notes that the lock service has ended the current lease.
    pub(crate) fn expired(&mut self, now: Nanos) {
        if let Some(last) = self.0.last_mut() {
            last.until = now;
        }
    }
}

/// A time in which all writes carried the same token.
#[derive(Clone, Debug)]
pub(crate) struct Version {
    pub from: Nanos,
    pub token: Token,
    /// Whether the store had already seen a newer token.
    pub is_stale: bool,
    /// The document after the last of these writes.
    pub document: Arc<Document>,
}

/// A request with an older token than one that the store had already seen.
#[derive(Clone, Debug)]
pub(crate) struct LateRequest {
    pub worker: NodeId,
    pub at: Nanos,
    pub token: Token,
    pub newest: Token,
    /// The document that it replaced, or `None` if the store rejected it.
    pub overwritten: Option<Arc<Document>>,
}

/// The store's recent history.
#[derive(Clone, Debug, Default)]
pub(crate) struct StoreEvents {
    pub versions: Vec<Version>,
    pub late: Option<LateRequest>,
}

impl StoreEvents {
    /// Notes that a late write is about to replace `document`. Of several in a row, the first one is kept.
    pub(crate) fn overwrite(&mut self, late: LateRequest, document: &Arc<Document>) {
        if !self.versions.last().is_some_and(|last| last.is_stale && last.token == late.token) {
            self.late = Some(LateRequest { overwritten: Some(Arc::clone(document)), ..late });
        }
    }

    /// Notes an accepted write.
    pub(crate) fn written(&mut self, token: Token, is_stale: bool, document: &Arc<Document>, now: Nanos) {
        let document = Arc::clone(document);
        match self.versions.last_mut() {
            Some(last) if (last.token, last.is_stale) == (token, is_stale) => last.document = document,
            _ => {
                self.versions.drain(..self.versions.len().saturating_sub(CAPACITY - 1));
                self.versions.push(Version { from: now, token, is_stale, document });
            }
        }
    }
}
