//! The gRPC keepalive of the clients that watch and lock.
//!
//! The Go client turns it on only if `DialKeepAliveTime` is set (`dialSetupOpts` in `client/v3/client.go`). Without it, a
//! client cannot tell a frozen or unreachable member from one that has nothing to report.

use netsplit_parts::declare::duration;
use netsplit_parts::parameters;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

/// gRPC raises a shorter keepalive time to this (`WithKeepaliveParams` in grpc-go's `dialoptions.go`).
const MIN_TIME: Nanos = 10 * SECOND;

parameters! {
    pub(crate) struct Keepalive {
        /// The silence after which a client sends a ping, or 0 for never.
        keepalive: Nanos = duration(0, 0, 3600 * SECOND).in_group("clients"),
        keepalive_timeout: Nanos = duration(20 * SECOND, 100 * MILLISECOND, 3600 * SECOND).in_group("clients"),
    }
}

impl Keepalive {
    /// The silence after which a client closes its connection, if it ever does.
    pub(crate) fn max_silence(&self) -> Option<Nanos> {
        (self.keepalive > 0).then(|| self.keepalive.max(MIN_TIME) + self.keepalive_timeout)
    }
}
