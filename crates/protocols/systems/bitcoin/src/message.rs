//! The messages of the peer-to-peer protocol.
//!
//! A header or a hash is represented by the block that it stands for. A node counts a block as received only when it
//! arrives in `cmpctblock` or `block`.

use netsplit_parts::messages;
use netsplit_sim::digest;

use crate::block::Block;
use crate::transaction::Transaction;

/// Typical sizes, which matter only on links with limited bandwidth.
const TRANSACTION_BYTES: u32 = 250;
const SHORT_ID_BYTES: u32 = 6;
const HEADER_BYTES: u32 = 81;
const SMALL_MESSAGE_BYTES: u32 = 64;

/// The contents of a `getdata` message.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Request {
    Blocks(Vec<Block>),
    Transaction(Transaction),
}

messages! {
    /// A message between two peers.
    #[derive(Hash)]
    pub(crate) enum Message {
        /// A new block, which the receiver did not ask for.
        CompactBlock(Block): Append Square "CMPCTBLOCK",
        /// Asks for the headers that follow the first block of this locator that the receiver's chain contains.
        GetHeaders(Vec<Block>): Gossip HollowSquare "GETHEADERS",
        /// Consecutive headers, as a reply or as an announcement.
        Headers(Vec<Block>): Gossip Hexagon "HEADERS",
        /// Asks for something that the receiver has announced.
        GetData(Request): Data HollowCircle "GETDATA",
        Block(Block): Data Pill "BLOCK",
        /// Announces a transaction.
        Inventory(Transaction): Client HollowSquare "INV",
        Transaction(Transaction): Client Circle "TX",
        /// Opens a connection. Each side sends one.
        Version { is_reply: bool }: VoteRequest Diamond "VERSION",
        VersionAck: Vote Triangle "VERACK",
        /// Stands for the goods that the shop hands to Alice. It is not part of the protocol.
        Goods: Client TickSquare,
    } by hand
}

impl netsplit_sim::node::Message for Message {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        digest::hashed(self)
    }

    fn bytes(&self) -> u32 {
        // Both forms of a block contain the transaction for its reward in full.
        let block_bytes = |block: &Block, each: u32| {
            HEADER_BYTES + TRANSACTION_BYTES + each * block.transactions.len() as u32
        };
        match self {
            Self::Block(block) => block_bytes(block, TRANSACTION_BYTES),
            Self::CompactBlock(block) => block_bytes(block, SHORT_ID_BYTES),
            Self::Transaction(_) => TRANSACTION_BYTES,
            Self::Headers(headers) => SMALL_MESSAGE_BYTES + HEADER_BYTES * headers.len() as u32,
            _ => SMALL_MESSAGE_BYTES,
        }
    }
}
