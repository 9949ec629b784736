//! A container: the daemon's record of it, and the process that really runs inside.

use std::ops::{Index, IndexMut};

use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

/// A service of the Compose project. Each has one container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Service {
    Db,
    Migrate,
    Web,
}

impl Service {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Db => "db",
            Self::Migrate => "migrate",
            Self::Web => "web",
        }
    }

    /// Builds a message that has this container's name as `$container`.
    pub(crate) fn text(self, id: &'static str) -> Text {
        Text::new(id).with("container", self.name())
    }
}

/// One value for each [`Service`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct PerService<T>(pub [T; 3]);

impl<T> Index<Service> for PerService<T> {
    type Output = T;

    fn index(&self, service: Service) -> &T {
        &self.0[service as usize]
    }
}

impl<T> IndexMut<Service> for PerService<T> {
    fn index_mut(&mut self, service: Service) -> &mut T {
        &mut self.0[service as usize]
    }
}

/// The exit code of an application error.
pub(crate) const EXIT_ERROR: u32 = 1;
/// The exit code after SIGKILL.
pub(crate) const EXIT_KILLED: u32 = 137;
/// The exit code that the daemon records for a process that has vanished.
pub(crate) const EXIT_UNKNOWN: u32 = 255;

/// The state that `docker ps` shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum State {
    #[default]
    Created,
    Running,
    Restarting,
    Exited,
}

/// The part of a container that the daemon saves on disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Record {
    pub state: State,
    pub exit_code: u32,
    pub restart_count: u32,
    pub is_manually_stopped: bool,
}

/// The state of a container's process. The daemon sees only whether the process exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Process {
    Starting,
    Serving,
    /// Deadlocked: it accepts connections, but answers nothing and ignores SIGTERM.
    Hung,
    Terminating,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Health {
    Starting,
    Healthy,
    Unhealthy,
}

/// The action to take once a container that was asked to stop has exited.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum AfterStop {
    StayStopped,
    Start,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub(crate) struct Container {
    pub record: Record,
    pub process: Option<Process>,
    /// The number of processes started since the host booted. It identifies the current one's timers.
    pub run: u32,
    pub started_at: Nanos,
    /// The exit code of a process that ended while the daemon was down.
    pub unreported_exit: Option<u32>,
    /// `None` without a health check.
    pub health: Option<Health>,
    pub failing_streak: u32,
    /// The latest restart delay, or 0 before the first.
    pub backoff: Nanos,
    pub stopping: Option<AfterStop>,
    /// Identifies the daemon's one pending task for this container. Incrementing it cancels the task.
    pub task: u32,
}

/// A container's state as a viewer sees it, which combines the record and the process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    Created,
    Starting,
    Running,
    Hung,
    Unhealthy,
    Stopping,
    BackingOff {
        delay: Nanos,
        exit_code: u32,
    },
    Exited(u32),
    Stopped,
    /// Recorded as running, but without a process.
    Gone,
}

impl Container {
    pub(crate) fn is_serving(&self) -> bool {
        self.process == Some(Process::Serving)
    }

    /// Whether the daemon has neither a process nor a restart pending.
    pub(crate) fn is_at_rest(&self) -> bool {
        matches!(self.record.state, State::Created | State::Exited)
    }

    /// Whether the process hangs, the health check has noticed, and nothing is stopping it.
    pub(crate) fn is_left_unhealthy(&self) -> bool {
        self.process == Some(Process::Hung) && self.status() == Status::Unhealthy
    }

    pub(crate) fn status(&self) -> Status {
        match (self.process, self.record.state) {
            (Some(_), _) if self.stopping.is_some() => Status::Stopping,
            (Some(_), _) if self.health == Some(Health::Unhealthy) => Status::Unhealthy,
            (Some(Process::Terminating), _) => Status::Stopping,
            (Some(Process::Starting), _) => Status::Starting,
            (Some(Process::Serving), _) => Status::Running,
            (Some(Process::Hung), _) => Status::Hung,
            (None, State::Created) => Status::Created,
            (None, State::Running) => self.unreported_exit.map_or(Status::Gone, Status::Exited),
            (None, State::Restarting) if self.backoff > 0 => {
                Status::BackingOff { delay: self.backoff, exit_code: self.record.exit_code }
            }
            (None, _) if self.record.is_manually_stopped => Status::Stopped,
            (None, _) => Status::Exited(self.record.exit_code),
        }
    }
}
