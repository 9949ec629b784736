//! Learns about blocks from peers, and downloads the missing ones, headers first.
//!
//! The order of messages and the limits follow `ProcessHeadersMessage` in Bitcoin Core's `net_processing.cpp`.

use netsplit_sim::NodeId;
use netsplit_sim::node::TimerId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use crate::block::{Block, START_HEIGHT};
use crate::message::{Message, Request};
use crate::node::{Context, FullNode, Timer};
use crate::params::MINUTE;

/// `MAX_HEADERS_RESULTS`.
const MAX_HEADERS: u64 = 2000;
/// `MAX_BLOCKS_IN_TRANSIT_PER_PEER`.
const MAX_BLOCKS_IN_TRANSIT: u64 = 16;
/// `HEADERS_RESPONSE_TIME`.
const HEADERS_TIMEOUT: Nanos = 2 * MINUTE;
/// `BLOCK_DOWNLOAD_TIMEOUT_BASE`.
const DOWNLOAD_TIMEOUT: Nanos = 10 * MINUTE;

/// A request for blocks that has not been answered in full.
#[derive(Clone, Debug)]
pub(crate) struct Download {
    pub peer: NodeId,
    last: Block,
    timeout: TimerId,
}

impl FullNode {
    pub(crate) fn on_compact_block(&mut self, from: NodeId, block: Block, ctx: &mut Context<'_>) {
        if !self.has(block.previous()) {
            return self.on_headers(from, &[block], ctx);
        }
        self.peer(from).best = Some(block.clone());
        self.accept_block(from, &block, ctx);
    }

    /// Asks a peer for the headers after `known`, unless an answer is still due.
    pub(crate) fn request_headers(&mut self, id: NodeId, known: &Block, ctx: &mut Context<'_>) {
        let peer = self.peer(id);
        if peer.asked_at.is_none_or(|at| ctx.elapsed() - at > HEADERS_TIMEOUT) {
            peer.asked_at = Some(ctx.elapsed());
            ctx.send(id, Message::GetHeaders(known.locator()));
        }
    }

    pub(crate) fn on_get_headers(&self, from: NodeId, locator: &[Block], ctx: &mut Context<'_>) {
        let chain = if self.is_eclipsing(from) { self.mining_parent() } else { &self.announced };
        let common_height =
            locator.iter().find(|block| chain.contains(block)).map_or(START_HEIGHT, |block| block.height);
        ctx.send(from, Message::Headers(chain.following(common_height, MAX_HEADERS)));
    }

    pub(crate) fn on_headers(&mut self, from: NodeId, headers: &[Block], ctx: &mut Context<'_>) {
        let (Some(first), Some(last)) = (headers.first(), headers.last()) else {
            self.peer(from).asked_at = None;
            return;
        };
        if !self.has(first.previous()) && !self.peer(from).has(first.previous()) {
            return self.request_headers(from, &self.announced.clone(), ctx);
        }
        let peer = self.peer(from);
        (peer.best, peer.needs_download, peer.asked_at) = (Some(last.clone()), true, None);
        if headers.len() as u64 == MAX_HEADERS {
            self.request_headers(from, last, ctx);
        }
        self.start_download(ctx);
    }

    /// Requests the next missing blocks from the peer with the best chain, if that is at least as good as this node's.
    fn start_download(&mut self, ctx: &mut Context<'_>) {
        while self.download.is_none() {
            let offers = self.peers.iter().filter(|peer| peer.needs_download);
            let offers = offers.filter_map(|peer| Some((peer.id, peer.best.as_ref()?)));
            let Some((peer, best)) = offers.max_by(|(_, a), (_, b)| self.compare(a, b)) else { return };
            let blocks = best.following(self.received_height(best), MAX_BLOCKS_IN_TRANSIT);
            if blocks.is_empty() || self.compare(best, &self.announced).is_lt() {
                self.peer(peer).needs_download = false;
                continue;
            }
            let last = blocks[blocks.len() - 1].clone();
            ctx.note(|| Text::new("bitcoin-downloads").with("count", blocks.len() as u64).with("peer", peer));
            ctx.send(peer, Message::GetData(Request::Blocks(blocks)));
            self.download = Some(Download {
                peer,
                last,
                timeout: ctx.set_timer(DOWNLOAD_TIMEOUT, Timer::DownloadTimeout),
            });
        }
    }

    pub(crate) fn on_block(&mut self, from: NodeId, block: &Block, ctx: &mut Context<'_>) {
        if self.has(block.previous()) {
            self.accept_block(from, block, ctx);
        }
        if self.download.as_ref().is_some_and(|download| download.last == *block) {
            self.end_download(ctx);
        }
    }

    pub(crate) fn end_download(&mut self, ctx: &mut Context<'_>) {
        if let Some(download) = self.download.take() {
            ctx.cancel(download.timeout);
        }
        self.start_download(ctx);
    }

    pub(crate) fn on_download_timeout(&mut self, ctx: &mut Context<'_>) {
        if let Some(download) = &self.download {
            self.disconnect(download.peer, ctx);
        }
    }
}
