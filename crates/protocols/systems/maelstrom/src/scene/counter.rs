//! The picture of the counters: each server's last read, compared with the acknowledged total.

use std::collections::BTreeMap;

use netsplit_sim::history::Outcome;
use netsplit_sim::scene::{Annotation, Chip, Counter, Note, Scene, Tone, Topology};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::{Run, VALUE_HUE, clients};
use crate::member::Member;
use crate::workload::{Exchange, Reply, Request};

#[derive(Clone, Copy)]
struct Read {
    value: i64,
    /// The nearest value that was up to date at the time.
    expected: i64,
    at: Nanos,
}

#[derive(Clone, Default)]
pub(super) struct CounterReads {
    acknowledged_total: i64,
    /// The sums of the negative and of the positive additions that may or may not have taken effect.
    uncertainty: (i64, i64),
    last_reads: BTreeMap<u32, Read>,
}

fn widen((low, high): (i64, i64), delta: i64) -> (i64, i64) {
    (low + delta.min(0), high + delta.max(0))
}

impl CounterReads {
    pub(crate) fn record(&mut self, server: u32, exchange: &Exchange, members: &[Member]) {
        match (&exchange.request, exchange.reply()) {
            (Request::AddDelta(delta), Some(_)) => self.acknowledged_total += delta,
            (Request::AddDelta(delta), None) if matches!(exchange.outcome(), Outcome::Unknown(_)) => {
                self.uncertainty = widen(self.uncertainty, *delta);
            }
            (_, Some(&Reply::Number(value))) => {
                let open_deltas = clients(members).filter_map(|(_, client)| match client.open_request()? {
                    Request::AddDelta(delta) => Some(*delta),
                    _ => None,
                });
                let (low, high) = open_deltas.fold(self.uncertainty, widen);
                let expected = value.clamp(self.acknowledged_total + low, self.acknowledged_total + high);
                self.last_reads.insert(server, Read { value, expected, at: exchange.ended_at });
            }
            _ => {}
        }
    }
}

pub(super) fn draw(run: &Run<'_>, scene: &mut Scene, topology: &mut Topology) {
    let CounterReads { acknowledged_total: total, last_reads, .. } = &run.observer.counter;
    scene.counters.push(Counter::new(text!("scene-code-total"), total.to_string()));
    topology.legend = vec![Chip::new(text!("scene-code-read-current")).hue(VALUE_HUE)];
    let mut outdated = Vec::new();
    for server in run.servers().filter(|server| run.context.is_up(*server)) {
        let (label, read) = (&mut scene.labels[server as usize], last_reads.get(&server));
        let is_current = read.is_some_and(|read| read.value == read.expected);
        label.hue = Some(if is_current { VALUE_HUE } else { 0 });
        let Some(read) = read else { continue };
        if !label.state.text.is_empty() {
            // The program's own values have the line below the server.
            label.quantity = read.value.to_string();
        } else if is_current {
            label.state = text!("scene-code-read", value = read.value).into();
        } else {
            let state = text!("scene-code-read-outdated", value = read.value, expected = read.expected);
            label.state = Note::new(state, Tone::Warning);
        }
        if !is_current {
            outdated.push((server, read));
        }
    }

    let wrong: Vec<_> = outdated.iter().filter(|(_, read)| read.at >= run.final_reads_at()).collect();
    topology.annotation = if let Some((server, read)) = wrong.first() {
        let title = text!("scene-code-wrong-total", count = wrong.len());
        let detail = text!(
            "scene-code-wrong-total-detail",
            node = run.context.name(*server),
            value = read.value,
            total = total
        );
        Some(
            Annotation::new(wrong.iter().map(|(server, _)| *server).collect(), title)
                .detail(detail)
                .tone(Tone::Bad),
        )
    } else {
        let detail = if outdated.is_empty() { String::new() } else { text!("scene-code-may-lag") };
        Some(Annotation::new(Vec::new(), text!("scene-code-total-is", total = total)).detail(detail))
    };
}
