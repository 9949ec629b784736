//! What clients say to cache servers and to the database.

use netsplit_parts::messages;

/// A value, or that there is none, with the number of the write that made it: the database counts them.
pub type Row = (Option<u64>, u64);

messages! {
    /// Between clients, cache servers and the database. The first number is that of the client's operation.
    pub enum Cached {
        /// To a cache server: the value of this key.
        Get(u64, u64): Client Circle,
        /// It has one.
        Hit(u64, Row): Client HollowCircle,
        /// It has none. Who fetches it may set it under this lease.
        Miss(u64, u64): Vote HollowTriangle,
        /// To a cache server: the value of a key, and the lease under which it was fetched.
        Set(u64, Row, u64): Data Pill,
        /// To a cache server: this key has been written, and this is the number of the write.
        Delete(u64, u64, u64): Gossip Diamond,
        /// It is deleted.
        Deleted(u64): Gossip TickSquare,
        /// To the database: the value of this key.
        Query(u64, u64): Append Circle,
        /// It is this.
        Answer(u64, Row): Append HollowCircle,
        /// To the database: key and value.
        Update(u64, u64, u64): Append Square,
        /// It is on disk, as the write of this number.
        Updated(u64, u64): Append TickSquare,
        /// The disk is full.
        Refused(u64): Append HollowTriangle,
        /// To a cache server, from a client that has just started: are you there?
        Hello: Gossip Hexagon,
        /// From a cache server: it serves, or does so no longer.
        Serves(bool): Gossip HollowSquare "Server list",
    }
}
