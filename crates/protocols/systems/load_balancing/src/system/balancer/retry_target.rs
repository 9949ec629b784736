//! Decides which backends a retry may go to.
//!
//! - NGINX leaves out every backend that the request has tried (src/http/ngx_http_upstream_round_robin.c).
//! - Envoy balances a retry like a new request, unless the route has a `retry_host_predicate`.
//! - HAProxy retries the same server. With `option redispatch` it picks again, but if a hash or a cookie chose the
//!   server and that server is still up, it does so only on the last retry (stream_choose_redispatch in
//!   include/haproxy/stream.h). The pick avoids only the previous server, and a `map-based` hash does not even do that
//!   (assign_server in src/backend.c).

use super::Balancer;
use super::call::Call;
use crate::system::params::{RetryPick, Sticky};

/// The backends that a call's next attempt may go to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    Any,
    /// Those that the call has not tried, if there are any.
    Untried,
    /// All but the backend of the previous attempt, if there are others.
    NotPrevious,
    /// The backend of the previous attempt, even if it is down.
    Previous,
}

impl Target {
    pub(super) fn allows(self, backend: u32, call: &Call) -> bool {
        match self {
            Self::Any => true,
            Self::Untried => !call.tried.contains(&backend),
            Self::NotPrevious => backend != call.previous_backend(),
            Self::Previous => backend == call.previous_backend(),
        }
    }
}

impl Balancer {
    /// Returns the target of the retry that a call is about to make. `call.retries` already counts that retry.
    pub(super) fn retry_target(&self, call: &Call) -> Target {
        let settings = &self.config.settings;
        let previous = call.previous_backend();
        let has_affinity = self.rule.hash_on().is_some() || call.sticky_backend == Some(previous);
        let is_in_rotation = self.peers.usable.binary_search(&previous).is_ok();
        let interval =
            if settings.redispatch_every == 0 { settings.retries } else { settings.redispatch_every };
        let awaits_redispatch = settings.retry_pick == RetryPick::Redispatch
            && has_affinity
            && is_in_rotation
            && !call.retries.is_multiple_of(interval);
        if awaits_redispatch { Target::Previous } else { self.widest_retry_target() }
    }

    fn widest_retry_target(&self) -> Target {
        match self.config.settings.retry_pick {
            _ if !self.config.settings.retry_elsewhere => Target::Previous,
            RetryPick::Untried => Target::Untried,
            RetryPick::Any => Target::Any,
            RetryPick::Redispatch if self.rule.has_static_map() => Target::Any,
            RetryPick::Redispatch => Target::NotPrevious,
        }
    }

    /// Returns where a request's retries can take it, while the backend that failed it stays in rotation.
    pub(crate) fn retry_reach(&self) -> Target {
        let repeats_its_pick = self.rule.hash_on().is_some() || self.config.settings.sticky == Sticky::Client;
        match self.widest_retry_target() {
            Target::Any if repeats_its_pick => Target::Previous,
            target => target,
        }
    }
}
