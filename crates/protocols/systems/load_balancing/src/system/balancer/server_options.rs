//! The settings that a balancer has for each backend, as on a `server` line of NGINX or HAProxy.

use netsplit_sim::declare::Settings;
use netsplit_sim::time::Nanos;

use super::super::params::BackendSettings;

/// One backend's values of the parameters with these names.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ServerOptions {
    pub weight: u32,
    pub is_backup: bool,
    /// The connection limit, or 0 for none.
    pub maxconn: u32,
    /// The time between active health checks, or 0 for none.
    pub check_interval: Nanos,
    pub check_fall: u32,
    pub check_rise: u32,
    /// The failures after which passive health checks exclude the backend, or 0 if they never do.
    pub max_fails: u32,
    pub fail_timeout: Nanos,
    /// The time in which the backend's weight ramps up after it enters rotation, or 0 for none.
    pub slow_start: Nanos,
}

impl ServerOptions {
    /// Reads the options from the settings that apply to a backend.
    pub(in crate::system) fn new(settings: &Settings, backend: &BackendSettings) -> Self {
        let count = |id: &str| settings.int(id) as u32;
        Self {
            weight: backend.weight,
            is_backup: backend.backup,
            maxconn: count("maxconn"),
            check_interval: settings.duration("check_interval"),
            check_fall: count("check_fall"),
            check_rise: count("check_rise"),
            max_fails: count("max_fails"),
            fail_timeout: settings.duration("fail_timeout"),
            slow_start: settings.duration("slow_start"),
        }
    }
}
