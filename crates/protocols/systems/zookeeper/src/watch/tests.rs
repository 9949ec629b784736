//! Feeds the watch constructed server states, each of which violates one invariant.

use std::sync::Arc;

use netsplit_sim::declare::Settings;
use netsplit_sim::watch::Watch as _;

use super::*;
use crate::contender::{self, LOCK};
use crate::{Config, Role};

/// The n-th transaction of an epoch.
fn txn(epoch: u64, count: u64, change: Change) -> Txn {
    let zxid = epoch << 32 | count;
    Txn { zxid, client: NodeId(9), number: zxid, change }
}

fn set(epoch: u64, count: u64) -> Txn {
    txn(epoch, count, Change::SetData(1, epoch << 8 | count))
}

/// Three servers and a contender, whose states the tests set directly.
struct Fixture {
    watch: Watch,
    members: Vec<Member>,
    reported: Vec<&'static str>,
}

impl Fixture {
    fn new() -> Self {
        let config = Arc::new(Config::of(&Settings::default()));
        let server =
            |index| Member::Server(Box::new(Server::new(Arc::clone(&config), NodeId(index), Vec::new())));
        let servers = vec![NodeId(0), NodeId(1), NodeId(2)];
        let client = contender::Config { servers, timeout: 1, herd: false, hold: 0 };
        let mut members: Vec<Member> = (0..3).map(server).collect();
        members.push(Member::Contender(Contender::new(0, Arc::new(client))));
        Self { watch: Watch::default(), members, reported: Vec::new() }
    }
    fn check(&mut self, index: usize) {
        let violation = self.watch.after(&self.members, NodeId(index as u32), &[true; 4]);
        self.reported.extend(violation.map(|violation| violation.invariant));
    }
    fn server_mut(&mut self, index: usize) -> &mut Server {
        let Member::Server(server) = &mut self.members[index] else { panic!("a server") };
        server
    }
    fn contender(&mut self) -> &mut Contender {
        let Member::Contender(client) = &mut self.members[3] else { panic!("a contender") };
        client
    }
    /// Makes a server a follower with this log, of which the last `undelivered` transactions are undelivered.
    fn make_follower(&mut self, index: usize, log: &[Txn], undelivered: usize) {
        let server = self.server_mut(index);
        server.role = Role::Following;
        server.log = Chunked::default();
        server.log.extend(log);
        server.tree.zxid = log.len().checked_sub(undelivered + 1).map_or(0, |last| log[last].zxid);
        self.check(index);
    }
    /// Like `make_follower`, but makes the server the primary of `epoch`.
    fn make_leader(&mut self, index: usize, epoch: u64, log: &[Txn], undelivered: usize) {
        let server = self.server_mut(index);
        (server.role, server.serving, server.leading.epoch) = (Role::Leading, true, epoch);
        server.log = Chunked::default();
        server.log.extend(log);
        server.tree.zxid = log.len().checked_sub(undelivered + 1).map_or(0, |last| log[last].zxid);
        self.check(index);
    }
}

#[test]
fn each_violation_of_zab_is_reported() {
    let (a, b, c, d) = (set(1, 1), set(1, 2), set(2, 1), set(3, 1));
    let begin = || {
        let mut fixture = Fixture::new();
        fixture.make_leader(0, 1, &[a], 1);
        fixture.make_leader(0, 1, &[a, b], 2);
        fixture.make_follower(1, &[a, b], 0);
        fixture.make_leader(1, 2, &[a, b], 0);
        fixture.make_leader(1, 2, &[a, b, c], 0);
        fixture.make_follower(2, &[a, b, c], 0);
        assert!(fixture.reported.is_empty(), "{:?}", fixture.reported);
        fixture
    };
    // n1 delivers a transaction of an earlier epoch after one of a later epoch.
    let mut fixture = begin();
    fixture.make_follower(0, &[a, c], 0);
    fixture.reported.clear();
    fixture.make_follower(0, &[a, c, b], 0);
    assert_eq!(fixture.reported, ["global_primary_order"]);
    // An epoch's second transaction is delivered without its first.
    let mut fixture = begin();
    fixture.make_follower(0, &[b], 0);
    assert_eq!(fixture.reported, ["local_primary_order"]);
    // No primary broadcast this transaction.
    let mut fixture = begin();
    fixture.make_follower(0, &[a, b, txn(2, 1, Change::SetData(1, 9))], 0);
    assert_eq!(fixture.reported, ["integrity"]);
    // Another server delivered c before d, but this one delivers d without c.
    let mut fixture = begin();
    fixture.make_leader(2, 3, &[a, b, c, d], 0);
    fixture.make_follower(0, &[a, b, d], 0);
    assert_eq!(fixture.reported, ["total_order"]);
    // Another server delivered c, but this one delivers d in its place, which no other server has delivered.
    let mut fixture = begin();
    fixture.make_leader(2, 3, &[a, b, c], 0);
    fixture.make_leader(2, 3, &[a, b, c, d], 1);
    fixture.make_follower(0, &[a, b, d], 0);
    assert_eq!(fixture.reported, ["agreement"]);
    // A primary that begins without c.
    let mut fixture = begin();
    fixture.make_leader(0, 3, &[a, b], 0);
    assert_eq!(fixture.reported, ["primary_integrity"]);
    // Each violation is reported once per node.
    fixture.make_leader(0, 4, &[a, b], 0);
    assert_eq!(fixture.reported, ["primary_integrity"]);
}

#[test]
fn violations_of_session_and_watch_order_are_reported() {
    let path = (LOCK, 1);
    let watches = |since: u64, zxid: u64, is_delivered: bool| {
        let mut fixture = Fixture::new();
        let delete = [txn(1, 1, Change::Noop), txn(1, 2, Change::Delete(path))];
        fixture.make_leader(0, 1, &delete, 2);
        fixture.make_leader(0, 1, &delete, usize::from(!is_delivered));
        let client = fixture.contender();
        client.watches = Some((path, since));
        client.zxid = zxid;
        fixture.check(3);
        fixture.reported
    };
    let zxid_of = |count: u64| 1 << 32 | count;
    // The client has seen the deletion's zxid, but its watch has not fired.
    assert_eq!(watches(zxid_of(1), zxid_of(2), true), ["watch_order"]);
    // No violation if the client is still behind, its watch is unconfirmed, or it set the watch after the
    // deletion.
    assert!(watches(zxid_of(1), zxid_of(1), true).is_empty());
    assert!(watches(0, zxid_of(2), true).is_empty());
    assert!(watches(zxid_of(2), zxid_of(2), true).is_empty());
    assert!(watches(zxid_of(1), zxid_of(1), false).is_empty());

    let mut fixture = Fixture::new();
    fixture.contender().regressed = true;
    fixture.check(3);
    fixture.server_mut(1).clients.regressed = true;
    fixture.check(1);
    assert_eq!(fixture.reported, ["session_order", "session_order"]);
}

#[test]
fn ephemeral_znodes_that_vanish_or_outlive_their_session_are_reported() {
    let (session, path) = (1 << 32 | 1, (LOCK, 0));
    let begin = |removes_znode: bool| {
        let mut fixture = Fixture::new();
        let log = [txn(1, 1, Change::CreateSession), txn(1, 2, Change::Create(LOCK, session)), set(1, 3)];
        fixture.make_leader(0, 1, &log, 3);
        for applied in 1..=3 {
            let server = fixture.server_mut(0);
            server.tree.apply(&log[applied - 1]);
            if applied == 3 && removes_znode {
                server.tree.children.remove(&path);
            } else if applied == 3 {
                server.tree.sessions.remove(&session);
            }
            fixture.check(0);
        }
        fixture.reported
    };
    assert_eq!(begin(true), ["ephemeral"]);
    assert_eq!(begin(false), ["ephemeral"]);
}
