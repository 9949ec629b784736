//! The board: what the site, each container and the daemon have been doing.

use netsplit_sim::fault::{Entry, FaultKind, Selector};
use netsplit_sim::scene::{
    Bracket, Chip, Fill, Header, Marker, Note, SceneContext, Span, Tone, Track, Tracks, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{CONTAINER_HUE, DAEMON, appearance};
use crate::HOST;
use crate::container::{EXIT_ERROR, EXIT_KILLED, Service, Status};
use crate::host::{Host, JournalEntry};

/// The axis grows in these steps until it is `MAX_WINDOW` long, and then scrolls.
const STEP: Nanos = 5 * SECOND;
const MAX_WINDOW: Nanos = 60 * SECOND;

/// A period in which nothing changed. It has no entry if the host was down.
struct Period {
    from: Nanos,
    to: Nanos,
    entry: Option<JournalEntry>,
}

pub(super) fn board(host: &Host, context: &SceneContext<'_>) -> Tracks {
    let now =
        if context.is_up(HOST.0) { host.booted_at + context.status(HOST.0).elapsed } else { context.now() };
    let to = now.next_multiple_of(STEP).max(2 * STEP);
    let mut board = Tracks::new(text!("scene-docker-board"), to.saturating_sub(MAX_WINDOW), to);
    let mut periods = periods(host, now, context);
    periods.retain(|period| period.to >= board.from);

    board.rows.push(row("site", text!("scene-docker-site"), &periods, |bar, entry| {
        if entry.is_site_up {
            bar.fill(Fill::Tinted).tone(Tone::Good).label(text!("scene-docker-up"))
        } else {
            down(bar)
        }
    }));
    for &service in host.config.services().iter().rev() {
        let mut track = row(service.name(), service.name().to_owned(), &periods, |bar, entry| {
            container_bar(bar, service, entry.containers[service])
        });
        let container = &host.containers[service];
        if container.failing_streak > 0 && container.process.is_some() {
            track.header.note =
                Note::new(text!("scene-docker-checks", count = container.failing_streak), Tone::Warning);
        }
        board.rows.push(track);
        board.markers.extend(last_crash(service, &periods));
    }
    board.rows.push(row(DAEMON, DAEMON.to_owned(), &periods, |bar, entry| {
        if entry.is_daemon_running {
            bar.fill(Fill::Tinted).label(text!("scene-docker-running"))
        } else {
            bar.fill(Fill::Pending).tone(Tone::Warning).label(text!("scene-docker-restarting"))
        }
    }));
    if let Some(outage) = periods.iter().rfind(|period| period.entry.is_none()) {
        let note = Note::new(text!("scene-docker-host-down"), Tone::Bad);
        board.brackets.push(Bracket::new("outage", outage.from, outage.to, note));
    }
    board
}

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-docker-running")).hue(CONTAINER_HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-docker-starting")).hue(CONTAINER_HUE).fill(Fill::Pending),
        Chip::new(text!("scene-docker-legend-backoff")).fill(Fill::Hatched).tone(Tone::Warning),
    ]
}

fn row(id: &str, name: String, periods: &[Period], style: impl Fn(Span, &JournalEntry) -> Span) -> Track {
    let mut track = Track::new(Header::new(name).id(id));
    for period in periods {
        let bar = Span::bar(period.from, period.to).id(id);
        track.push(match &period.entry {
            Some(entry) => style(bar, entry),
            None => down(bar),
        });
    }
    track
}

/// Points at the container's latest crash that the daemon answered with a restart.
fn last_crash(service: Service, periods: &[Period]) -> Option<Marker> {
    let is_crash = |entry: JournalEntry| {
        matches!(entry.containers[service], Status::BackingOff { exit_code: EXIT_KILLED, .. })
    };
    let crash = periods.iter().rfind(|period| period.entry.is_some_and(is_crash))?;
    let label = text!("scene-docker-crash", container = service.name());
    Some(Marker::pointer(crash.from, label).id(service.name()).tone(Tone::Bad))
}

fn down(bar: Span) -> Span {
    bar.fill(Fill::Tinted).tone(Tone::Bad).label(text!("scene-docker-down"))
}

fn container_bar(bar: Span, service: Service, status: Status) -> Span {
    let (fill, note) = appearance(service, status);
    let label = match status {
        Status::Gone => return down(bar),
        Status::BackingOff { delay, .. } => duration(delay),
        Status::Unhealthy => text!("scene-docker-left-running"),
        Status::Exited(EXIT_ERROR) => text!("scene-docker-no-database"),
        Status::Exited(EXIT_KILLED) => text!("scene-docker-killed"),
        _ => note.text,
    };
    bar.hue(CONTAINER_HUE)
        .fill(if note.tone == Tone::Bad { Fill::Tinted } else { fill })
        .tone(note.tone)
        .label(label)
}

fn periods(host: &Host, now: Nanos, context: &SceneContext<'_>) -> Vec<Period> {
    let mut periods = Vec::new();
    for (index, &(from, entry)) in host.journal.iter().enumerate() {
        let (to, has_crashed) = match host.journal.get(index + 1) {
            Some((at, next)) => (*at, next.incarnation != entry.incarnation),
            None => (now.max(from), !context.is_up(HOST.0)),
        };
        let end = if has_crashed { first_crash_since(from, context).unwrap_or(from).min(to) } else { to };
        periods.push(Period { from, to: end, entry: Some(entry) });
        if has_crashed {
            periods.push(Period { from: end, to, entry: None });
        }
    }
    periods
}

/// A host cannot record its own crash, so the time comes from the fault schedule.
fn first_crash_since(since: Nanos, context: &SceneContext<'_>) -> Option<Nanos> {
    let crashes = context.core.entries.iter().filter_map(|entry| {
        let Entry::Fault(fault) = entry else { return None };
        let is_crash =
            matches!(fault.kind, FaultKind::Crash { .. } | FaultKind::LoseUnsynced | FaultKind::LoseDisk);
        let spares_host =
            fault.from.iter().all(|target| matches!(target, Selector::Node(node) if *node != HOST));
        (is_crash && !spares_host && fault.at >= since).then_some(fault.at)
    });
    crashes.min()
}
