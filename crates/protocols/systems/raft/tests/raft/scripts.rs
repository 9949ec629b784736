//! Feeds scripted messages to one server, and compares its reactions with the recorded ones.
//! `tests/scripts/README` describes the format.
//!
//! To record them again, run this and review the diff:
//! `NETSPLIT_BLESS=1 cargo test -p netsplit-protocols raft::scripts::`

use std::fmt::Write as _;
use std::path::PathBuf;
use std::sync::Arc;

use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::raft::{
    Append, Command, Disk, Entry, LastLeader, Members, Payload, PlantedBug, Raft, RaftConfig, Role, Snapshot,
    Timer,
};
use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::Settings;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Action, Ctx, Node, NodeStatus};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Body, Detail, NodeView};
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_raft::{Config, Reads, Server};
use netsplit_testkit::faults;

type WireMessage = Envelope<Raft>;

/// n1 is a real server. Every other node sends what the script says and records what it receives.
#[derive(Clone)]
enum Actor {
    Server(Box<Server>),
    Scripted(Vec<WireMessage>, Vec<(Nanos, WireMessage)>),
}

impl Node for Actor {
    type Message = WireMessage;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = ();

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            server.start(disk, ctx);
        }
    }
    fn receive(&mut self, from: NodeId, message: WireMessage, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => server.receive(from, message, ctx),
            Self::Scripted(_, received) => received.push((ctx.clock(), message)),
        }
    }
    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            server.timer(timer, ctx);
        }
    }
    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            server.synced(ticket, ctx);
        }
    }
    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        match self {
            Self::Server(server) => server.act(action, ctx),
            Self::Scripted(lines, _) => {
                let line = lines[action.args[0] as usize].clone();
                ctx.send(NodeId(0), line);
                true
            }
        }
    }
    fn digest(&self) -> u64 {
        0
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-follower")
    }
}

/// The words of a line, and their values where they are given as `name=value`.
struct Words<'a>(Vec<&'a str>);

impl<'a> Words<'a> {
    fn value(&self, name: &str) -> Option<&'a str> {
        self.0.iter().find_map(|random| random.strip_prefix(name)?.strip_prefix('='))
    }
    fn number(&self, name: &str) -> u64 {
        self.value(name).map_or(0, |text| text.parse().unwrap_or_else(|_| panic!("{name}={text}")))
    }
    fn has(&self, random: &str) -> bool {
        self.0.contains(&random)
    }
    /// Parses an index and a term, written as 7/3.
    fn index_and_term(&self, name: &str) -> (u64, u64) {
        let Some(text) = self.value(name) else { return (0, 0) };
        let (index, term) = text.split_once('/').unwrap_or_else(|| panic!("{name}={text}: index/term"));
        (index.parse().expect("index"), term.parse().expect("term"))
    }
}

fn node(text: &str) -> NodeId {
    NodeId(text[1..].parse::<u32>().unwrap_or_else(|_| panic!("{text} is no server")) - 1)
}

fn members(text: &str) -> Members {
    let set = |text: &str| Members::of(text.split('+').map(node)).new;
    match text.split_once('>') {
        Some((old, new)) => Members { new: set(new), old: set(old) },
        None => Members { new: set(text), old: 0 },
    }
}

fn operation(number: u64, read: bool, key: u64, value: u64) -> Operation {
    let function = if read { Function::Read } else { Function::Write };
    Operation { number, function, key, value, expected: 0 }
}

/// Parses entries written as their terms, with a configuration in brackets: `1,1,2[n1+n2]`. An entry's
/// command number is its position in the list.
fn entries(text: &str, client: NodeId) -> Arc<[Entry]> {
    let parse_entry = |(index, text): (usize, &str)| {
        let (term, config_text) = text
            .split_once('[')
            .map_or((text, None), |(term, config_text)| (term, Some(config_text.trim_end_matches(']'))));
        let number = 1000 + index as u64;
        let command =
            Command { client, operation: operation(number, false, index as u64 % 3, number), tag: 0 };
        let payload = config_text
            .map_or(Payload::Command(command), |config_text| Payload::Members(members(config_text)));
        Entry { term: term.parse().expect("a term"), payload }
    };
    text.split(',').filter(|text| !text.is_empty()).enumerate().map(parse_entry).collect()
}

struct Case {
    sim: Cluster<Actor>,
    servers: u32,
    out: String,
}

impl Case {
    /// Parses a header such as `servers 3 lease pre_vote …`, which gives the cluster size and options. All
    /// timers are 100 ms, and syncs and messages take 1 ms.
    fn new(words: &Words<'_>) -> Self {
        let servers: u32 = words.0[1].parse().expect("a number of servers");
        let span =
            |name: &str, or: u64| words.value(name).map_or(or, |ms| ms.parse().expect("ms")) * MILLISECOND;
        let lease = words.has("lease");
        let planted_bug =
            words.value("broken").map_or(PlantedBug::Nothing, |id| PlantedBug::named(id).expect("a mistake"));
        let rules = RaftConfig {
            election_min: span("election", 100),
            election_max: span("election", 100),
            heartbeat: span("heartbeat", 30),
            pre_vote: words.has("pre_vote"),
            check_quorum: words.has("check_quorum"),
            has_sticky_leader: words.has("refuse_votes"),
            starts_term_with_no_op: true,
            lease: if lease { span("election", 100) } else { 0 },
            joint_consensus: words.has("joint"),
            max_entries: words.value("max_entries").map_or(64, |text| text.parse().expect("entries")),
            max_inflight: words.value("inflight").map_or(64, |text| text.parse().expect("messages")),
            batch_delay: span("batch", 0),
            announces_commit: words.has("announce"),
            persists_before_sending: false,
            snapshot_interval: words.number("snapshot_every"),
            catch_up_entries: words.number("snapshot_every") / 2,
            chunk_bytes: words.value("snapshot_chunk").map_or(u32::MAX, |text| text.parse().expect("bytes")),
            measure_from: 0,
            planted_bug,
        };
        let reads = if words.has("local") {
            Reads::LeaderLocal
        } else if words.has("read_index") || lease {
            Reads::ReadIndex
        } else {
            Reads::Log
        };
        let config = Config { reads, broken: planted_bug, service: 0, ..Config::of(&Settings::default()) };
        let initial = Members::of((0..servers).map(NodeId).filter(|_| !words.has("empty")));
        let initial = words.value("members").map_or(initial, members);
        let server = Server::new(NodeId(0), Arc::new(config), Arc::new(rules), initial);
        // The extra node is the client.
        let mut nodes = vec![(NodeMeta::new("n1".into(), 0), Actor::Server(Box::new(server)))];
        let scripted = |n| (NodeMeta::new(format!("n{n}"), 0), Actor::Scripted(Vec::new(), Vec::new()));
        nodes.extend((2..=servers + 1).map(scripted));
        let latency = Distribution::Constant(MILLISECOND);
        let network = Network::uniform(Profile::new(latency, Transport::Datagram));
        let mut sim = Cluster::new(1, network, nodes);
        sim.run(0, u64::MAX);
        Self { sim, servers, out: String::new() }
    }

    fn client(&self) -> NodeId {
        NodeId(self.servers)
    }

    fn send_from(&mut self, from: NodeId, wire_message: WireMessage) {
        let Actor::Scripted(lines, _) = self.sim.node_mut(from) else { panic!("n1 speaks for itself") };
        lines.push(wire_message);
        let args = vec![lines.len() as u64 - 1];
        let at = self.sim.now() + 1;
        self.sim.schedule_action(at, Action { id: "say".into(), node: Some(from), args });
    }

    fn fault(&mut self, kind: FaultKind, duration: Option<Nanos>) {
        let (at, from) = (self.sim.now() + 1, vec![Selector::Node(NodeId(0))]);
        self.sim.schedule_fault(faults::on(at, duration, kind, from));
    }

    /// Runs one line of the script, then advances time by 4 ms unless the line gives a duration.
    fn step(&mut self, line: &str) {
        let words = Words(line.split_whitespace().collect());
        let mut wait = words.value("wait").map_or(4, |ms| ms.parse().expect("ms")) * MILLISECOND;
        let term = words.number("term");
        match words.0[0] {
            "wait" => wait = words.0[1].parse::<u64>().expect("ms") * MILLISECOND,
            "crash" => self.fault(FaultKind::Crash { host: true }, Some(MILLISECOND)),
            "blip" => self.fault(FaultKind::LoseUnsynced, None),
            "lose_disk" => self.fault(FaultKind::LoseDisk, None),
            "stall" => self.fault(FaultKind::StallDisk, Some(words.number("for") * MILLISECOND)),
            "full" => self.fault(FaultKind::FillDisk, Some(words.number("for") * MILLISECOND)),
            "act" => {
                let at = self.sim.now() + 1;
                let action = Action { id: words.0[1].into(), node: Some(NodeId(0)), args: Vec::new() };
                self.sim.schedule_action(at, action);
            }
            "client" => {
                let number = words.number("number");
                let operation =
                    operation(number, words.has("read"), words.number("key"), words.number("value"));
                let (client, attempt) = (self.client(), words.number("attempt") as u32);
                let request = Request { client, operation, attempt, work_draw: 0, session: 0, timeout: 0 };
                self.send_from(client, Envelope::Client(ClientMessage::Request(request)));
            }
            name => {
                let from = node(name);
                let (previous, previous_term) = words.index_and_term("after");
                let (last, last_term) = words.index_and_term("last");
                let round = words.number("round");
                let message = match words.0[1] {
                    "append" => Raft::AppendEntries(Append {
                        term,
                        previous,
                        previous_term,
                        entries: entries(words.value("entries").unwrap_or(""), self.client()),
                        commit: words.number("commit"),
                        round,
                    }),
                    "ack" => Raft::AppendEntriesResponse {
                        term,
                        success: true,
                        index: words.number("index"),
                        round,
                        previous: 0,
                    },
                    "nack" => Raft::AppendEntriesResponse {
                        term,
                        success: false,
                        index: words.number("index"),
                        round,
                        previous: words.index_and_term("after").0,
                    },
                    "ask" => Raft::RequestVote {
                        term,
                        last,
                        last_term,
                        is_pre_vote: words.has("pre"),
                        transfer: words.has("transfer"),
                    },
                    "vote" => Raft::RequestVoteResponse {
                        term,
                        granted: !words.has("denied"),
                        is_pre_vote: words.has("pre"),
                        last_leader: LastLeader::default(),
                    },
                    "timeout_now" => Raft::TimeoutNow { term },
                    "snapshot" => {
                        let members = words
                            .value("members")
                            .map_or_else(|| Members::of((0..self.servers).map(NodeId)), members);
                        let state = Arc::new(netsplit_system_raft::Store::default());
                        let (index, snapshot_term) = words.index_and_term("of");
                        let (bytes, offset) = (words.number("bytes") as u32, words.number("offset") as u32);
                        let length = words.value("length").map_or(bytes, |text| text.parse().expect("bytes"));
                        let snapshot =
                            Snapshot { index, term: snapshot_term, members, digest: 0, bytes, state };
                        Raft::InstallSnapshot { term, snapshot: Arc::new(snapshot), offset, length, round }
                    }
                    "received" => Raft::InstallSnapshotResponse {
                        term,
                        index: words.number("index"),
                        offset: words.number("offset") as u32,
                        round,
                    },
                    "join" => Raft::ChangeMembership { node: from, add: true },
                    "leave" => Raft::ChangeMembership { node: from, add: false },
                    "removed" => Raft::Removed { index: words.number("index") },
                    other => panic!("no such message: {other}"),
                };
                self.send_from(from, Envelope::Server(message));
            }
        }
        let until = self.sim.now() + wait;
        self.sim.run(until, u64::MAX);
        let _ = writeln!(self.out, "> {line}");
        self.record_output();
    }

    /// Records the messages that n1 sent and its current state.
    fn record_output(&mut self) {
        let mut output: Vec<(Nanos, String)> = Vec::new();
        for at in 1..=self.servers {
            let name = if at == self.servers { "client".into() } else { format!("n{}", at + 1) };
            if let Actor::Scripted(_, received) = self.sim.node_mut(NodeId(at)) {
                output.extend(
                    received
                        .drain(..)
                        .map(|(time, wire_message)| (time, format!("{name} {}", text(&wire_message)))),
                );
            }
        }
        output.sort_by_key(|(time, _)| *time);
        for (_, wire_message) in output {
            let _ = writeln!(self.out, "    to {wire_message}");
        }
        let Actor::Server(server) = &self.sim.nodes()[0] else { return };
        let r = &server.replica;
        let role = match r.role {
            Role::Follower => "follower",
            Role::PreCandidate => "pre-candidate",
            Role::Candidate => "candidate",
            Role::Leader => "leader",
        };
        let name = |node: NodeId| format!("n{}", node.0 + 1);
        let vote = r.vote.map_or("nobody".into(), name);
        let terms: Vec<String> = r.log.iter().map(|(_, entry)| entry.term.to_string()).collect();
        let base = if r.log.base_index() > 0 { format!("{}… ", r.log.base_index()) } else { String::new() };
        let _ = writeln!(
            self.out,
            "    {role} of term {}, voted for {vote}, log {base}[{}], committed {}, on disk {}, members {}",
            r.term,
            terms.join(" "),
            r.commit,
            r.durable_index,
            config(&r.members)
        );
    }
}

fn config(members: &Members) -> String {
    let set = |set: u128| {
        let names: Vec<String> =
            (0..128).filter(|n| set >> n & 1 == 1).map(|n| format!("n{}", n + 1)).collect();
        names.join("+")
    };
    if members.is_joint() { format!("{}>{}", set(members.old), set(members.new)) } else { set(members.new) }
}

/// Formats a message from n1.
fn text(wire_message: &WireMessage) -> String {
    let entry = |entry: &Entry| match &entry.payload {
        Payload::Members(members) => format!("{}[{}]", entry.term, config(members)),
        _ => entry.term.to_string(),
    };
    match wire_message {
        Envelope::Server(Raft::AppendEntries(a)) => {
            let entries: Vec<String> = a.entries.iter().map(entry).collect();
            let summary = if entries.is_empty() {
                "heartbeat".into()
            } else {
                format!("append [{}]", entries.join(" "))
            };
            format!(
                "{summary} of term {} after {}/{} commit {}",
                a.term, a.previous, a.previous_term, a.commit
            )
        }
        Envelope::Server(Raft::AppendEntriesResponse { term, success, index, round, .. }) => {
            let round = if *round > 0 { format!(", round {round}") } else { String::new() };
            format!("{} {index} of term {term}{round}", if *success { "ack" } else { "nack: try after" })
        }
        Envelope::Server(Raft::RequestVote { term, last, last_term, is_pre_vote, transfer }) => {
            let kind = if *is_pre_vote { "would you vote" } else { "vote for me" };
            format!(
                "{kind} in term {term}, last {last}/{last_term}{}",
                if *transfer { ", handed over" } else { "" }
            )
        }
        Envelope::Server(Raft::RequestVoteResponse { term, granted, is_pre_vote, .. }) => {
            let summary = match (granted, is_pre_vote) {
                (true, false) => "vote granted",
                (true, true) => "vote would be granted",
                (false, false) => "vote denied",
                (false, true) => "vote would be denied",
            };
            format!("{summary}, term {term}")
        }
        Envelope::Server(Raft::TimeoutNow { term }) => format!("stand now, term {term}"),
        Envelope::Server(Raft::InstallSnapshot { term, snapshot, offset, length, .. }) => {
            let members = config(&snapshot.members);
            let part = match snapshot.bytes {
                all if all == *length => String::new(),
                all => format!(", {length} of its {all} bytes from {offset} on"),
            };
            let (index, snapshot_term) = (snapshot.index, snapshot.term);
            format!("snapshot up to {index}/{snapshot_term} of term {term}, members {members}{part}")
        }
        Envelope::Server(Raft::InstallSnapshotResponse { term, index, offset, .. }) => {
            format!("has {offset} bytes of snapshot {index}, term {term}")
        }
        Envelope::Server(Raft::ChangeMembership { node, add }) => {
            format!("n{} wants {}", node.0 + 1, if *add { "in" } else { "out" })
        }
        Envelope::Server(Raft::Removed { index }) => format!("removed by entry {index}"),
        Envelope::Client(ClientMessage::Reply(reply)) => match reply.answer {
            Answer::Ok(value) => format!("answer {}: ok {value:?}", reply.number),
            Answer::Refused(cause) => format!("answer {}: refused, {cause:?}", reply.number),
            Answer::Redirect(to) => {
                format!("answer {}: ask n{}", reply.number, to.map_or(0, |node| node.0 + 1))
            }
            Answer::RedirectOnce(to) => format!("answer {}: ask n{} this once", reply.number, to.0 + 1),
            Answer::Unknown(cause) => format!("answer {}: unsure, {cause:?}", reply.number),
        },
        Envelope::Client(_) => "?".into(),
    }
}

/// Replays a script and returns it with freshly recorded results. Comments are kept.
fn play(source: &str) -> String {
    let script = source.split("\n---\n").next().unwrap_or("").trim_end();
    let mut case: Option<Case> = None;
    for line in script.lines().filter(|line| !line.starts_with('#') && !line.trim().is_empty()) {
        match &mut case {
            None => {
                let words = Words(line.split_whitespace().collect());
                assert_eq!(words.0[0], "servers", "a script begins with the servers");
                case = Some(Case::new(&words));
            }
            Some(case) => case.step(line),
        }
    }
    format!("{script}\n---\n{}", case.expect("a script").out)
}

#[test]
fn scripts_match_their_recorded_output() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("systems/raft/tests/scripts");
    let mut files: Vec<PathBuf> = std::fs::read_dir(&folder)
        .expect("the folder of cases")
        .map(|entry| entry.expect("an entry").path())
        .filter(|path| path.extension().is_some_and(|end| end == "txt"))
        .collect();
    files.sort();
    assert!(files.len() >= 40, "{} cases", files.len());
    let mut mismatches = Vec::new();
    for path in files {
        let source = std::fs::read_to_string(&path).expect("text");
        let played = play(&source);
        if played == source {
            continue;
        }
        if std::env::var_os("NETSPLIT_BLESS").is_some() {
            std::fs::write(&path, played).expect("the folder is writable");
        } else {
            mismatches.push(format!("{}:\n{played}", path.display()));
        }
    }
    assert!(mismatches.is_empty(), "these come out otherwise:\n{}", mismatches.join("\n"));
}
