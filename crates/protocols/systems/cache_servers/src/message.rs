//! The messages between clients, cache servers and the database.

use netsplit_parts::messages;

/// An optional value, with the database's sequence number for the write that produced it.
pub type Row = (Option<u64>, u64);

messages! {
    /// A message between clients and servers. The first field is the client's operation id, except in `Set`.
    pub enum Cached {
        /// Reads from a cache server: `(operation, key)`.
        Get(u64, u64): Client Circle,
        Hit(u64, Row): Client HollowCircle,
        /// A cache miss: `(operation, lease for filling the key)`.
        Miss(u64, u64): Vote HollowTriangle,
        /// Fills a cache server: key, value and lease.
        Set(u64, Row, u64): Data Pill,
        /// Invalidates a key: operation, key and the number of the write.
        Delete(u64, u64, u64): Gossip Diamond,
        /// Acknowledges an invalidation.
        Deleted(u64): Gossip TickSquare,
        /// Reads from the database: `(operation, key)`.
        Query(u64, u64): Append Circle,
        /// The result of a query.
        Answer(u64, Row): Append HollowCircle,
        /// Writes to the database: operation, key and value.
        Update(u64, u64, u64): Append Square,
        /// Acknowledges a durable write: `(operation, number of the write)`.
        Updated(u64, u64): Append TickSquare,
        /// Rejects a write because the disk is full.
        Refused(u64): Append HollowTriangle,
        /// A restarted client asks whether a cache server is in the list.
        Hello: Gossip Hexagon,
        /// A cache server announces whether it is in the list.
        ServerListUpdate(bool): Gossip HollowSquare "Server list",
    }
}
