//! Leaves three versions of a key on its replicas by delaying writes, and then reads the key.

use netsplit_lab::Experiment;
use netsplit_protocols::parts::host::{Envelope, Hosted};
use netsplit_protocols::systems::quorum_registers::{Quorum, Server};
use netsplit_sim::Cluster;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::{Read, Replica};
use crate::dice::Dice;
use crate::kinds::registers::{self, Quorums};

/// Client 0 writes to every replica, and then clients 1 and 2 write once each. A replica's *level* is the last of these
/// clients whose write reaches it before the read.
const TOP_LEVEL: usize = 2;
pub(super) const READER: usize = 3;
const READ_MS: u32 = 400;
/// The read takes this long to reach each replica.
const REQUEST_MS: u32 = 2;
/// A write that takes this long arrives after the read has ended.
const DELAYED_MS: u32 = 500;
/// At this time, every response is on its way and none has arrived.
pub(super) const RESPONSES_SENT: Nanos = (READ_MS + REQUEST_MS + 1) as Nanos * MILLISECOND;

/// Returns the level of each replica in the order of the responses. `is_outvoted` leaves the newest version of the
/// read quorum on only one of its replicas.
fn levels(dice: &mut Dice, quorums: Quorums, is_stale: bool, is_outvoted: bool) -> Vec<usize> {
    let newest = if is_stale || dice.chance(1, 3) { 1 } else { TOP_LEVEL };
    let mut levels = vec![dice.index(newest); quorums.r];
    levels[..if is_outvoted { 1 } else { quorums.r - 1 }].fill(newest);
    dice.shuffle(&mut levels);
    let late_level =
        |index| if is_stale && index < quorums.w { TOP_LEVEL } else { dice.index(TOP_LEVEL + 1) };
    let mut late = Vec::from_iter((0..quorums.n - quorums.r).map(late_level));
    dice.shuffle(&mut late);
    [levels, late].concat()
}

/// Simulates a read that is likely to be of this class.
pub(super) fn simulate(dice: &mut Dice, quorums: Quorums, is_stale: bool, is_outvoted: bool) -> Option<Read> {
    let levels = levels(dice, quorums, is_stale, is_outvoted);
    // All three versions appear, and only the last write can still be waiting for its quorum.
    let has_every_level = (0..=TOP_LEVEL).all(|level| levels.contains(&level));
    if !has_every_level || levels.iter().filter(|level| **level > 0).count() < quorums.w {
        return None;
    }
    let mut replicas = Vec::from_iter(0..quorums.n);
    dice.shuffle(&mut replicas);
    let (mut links, mut response_ms) = (Vec::new(), dice.roll(2..=6));
    for (replica, level) in replicas.into_iter().zip(levels) {
        // A writer's query hears from the up-to-date replicas first, so that no two writes get the same version number.
        for writer in level + 1..=TOP_LEVEL {
            links.push(registers::link(
                writer,
                replica,
                [10, if level == 0 { 15 } else { 10 }, DELAYED_MS, 10],
            ));
        }
        response_ms += dice.roll(2..=6);
        links.push(registers::link(READER, replica, [REQUEST_MS, response_ms, 10, 10]));
    }
    let mut values = Vec::from_iter(10..100);
    dice.shuffle(&mut values);
    let writers = [vec![0; 1 + dice.index(4)], vec![1, 2]].concat();
    let write =
        |(index, writer): (usize, usize)| registers::write(writer, 20 + 60 * index as u32, values[index]);
    let mut requests = Vec::from_iter(writers.into_iter().enumerate().map(write));
    requests.push(registers::read(READER, READ_MS));
    observe(registers::start(quorums, READER + 1, &links, &requests)?, quorums)
}

/// Advances a run through its read.
fn observe(mut run: Experiment, quorums: Quorums) -> Option<Read> {
    run.seek(RESPONSES_SENT);
    let cluster: &Cluster<Hosted<Server>> = run.simulation().as_cluster()?.downcast_ref()?;
    let response = |index: usize| {
        run.simulation().core().in_flight().filter(|it| it.from.index() == index).find_map(|flight| {
            let Envelope::Server(Quorum::Response(_, Some(held))) = cluster.message(&flight)? else {
                return None;
            };
            Some(Replica {
                name: registers::replica_name(index),
                value: held.value as u32,
                version: held.tag.time,
                response_ms: (flight.arrives / MILLISECOND) as u32 - READ_MS,
            })
        })
    };
    let replicas = (0..quorums.n).map(response).collect::<Option<Vec<_>>>()?;
    run.seek(run.duration());
    let operations = registers::operations(&run);
    let read = operations.iter().find(|it| !it.is_write)?;
    let acked = operations.iter().rfind(|it| it.is_write && it.end < read.start)?;
    let acked_version = replicas.iter().find(|it| it.value == acked.value)?.version;
    let (value, duration_ms) = (read.value, read.end - read.start);
    Some(Read { scenario: run.document().clone(), quorums, replicas, value, duration_ms, acked_version })
}
