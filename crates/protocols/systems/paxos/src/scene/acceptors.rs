//! The board of what each server has promised, accepted and learned.

use netsplit_sim::history::Function;
use netsplit_sim::scene::{Chip, Column, Fill, Header, Note, Row, Table, Tone};
use netsplit_sim::text;

use super::hue;
use crate::server::Server;
use netsplit_parts::names::{format_key, format_value};
use netsplit_parts::paxos::{Command, Value, ballot_name};

pub(super) fn board(servers: &[(usize, &Server)], decree: u64) -> Table {
    let column = |label: String, decree: u64| {
        Column::new(Header::new(label)).group(text!("scene-paxos-decree", decree = decree))
    };
    let previous = (decree > 1).then(|| decree - 1);
    let mut columns = Vec::from_iter(previous.map(|previous| column(text!("scene-paxos-decided"), previous)));
    let labels = [text!("scene-paxos-promised"), text!("scene-paxos-accepted"), text!("scene-paxos-decided")];
    columns.extend(labels.map(|label| column(label, decree)));

    let mut table = Table::new(text!("scene-paxos-board"), columns).subtitle(text!("scene-paxos-subtitle"));
    for (node, server) in servers {
        let mut cells =
            Vec::from_iter(previous.map(|previous| decision(server, previous, "previous", servers)));
        cells.extend([promise(server, decree), acceptance(server, decree)]);
        cells.push(decision(server, decree, "decided", servers));
        table.rows.push(Row::new(Header::node(*node as u32), cells).note(progress(server, servers.len())));
    }
    table
}

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-paxos-promised")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-paxos-accepted")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-paxos-decided")).hue(1),
    ]
}

fn describe(value: &Value) -> String {
    let Command::Client(_, operation) = value.command else { return "no-op".to_owned() };
    let key = format_key(operation.key);
    match operation.function {
        Function::Read => text!("scene-paxos-read", key = key),
        _ => format!("{key} = {}", format_value(operation.value)),
    }
}

fn promise(server: &Server, decree: u64) -> Vec<Chip> {
    let ballot = Some(server.acceptor_for(decree).promised).filter(|ballot| *ballot > 0);
    let chip = |ballot| Chip::new(ballot_name(ballot)).id("promised").hue(hue(ballot)).fill(Fill::Tinted);
    Vec::from_iter(ballot.map(chip))
}

fn acceptance(server: &Server, decree: u64) -> Vec<Chip> {
    Vec::from_iter(server.acceptor_for(decree).accepted.map(|(ballot, value)| {
        Chip::new(describe(&value))
            .id("accepted")
            .detail(ballot_name(ballot))
            .hue(hue(ballot))
            .fill(Fill::Pending)
    }))
}

/// Shows the value that a server has learned, in red if another server has learned a different one.
fn decision(server: &Server, decree: u64, id: &str, servers: &[(usize, &Server)]) -> Vec<Chip> {
    let learned = |server: &Server| {
        server.decided.get(decree as usize - 1).or(server.decided_after_gap.get(&decree)).copied()
    };
    Vec::from_iter(learned(server).map(|value| {
        let is_disputed = servers.iter().filter_map(|(_, other)| learned(other)).any(|other| other != value);
        let chip = Chip::new(describe(&value)).id(id).hue(hue(value.origin));
        if is_disputed { chip.tone(Tone::Bad) } else { chip }
    }))
}

/// Describes how far a proposer has come.
fn progress(server: &Server, total: usize) -> Note {
    let Some(attempt) = server.attempt else {
        let is_waiting = !server.queue.is_empty();
        return if is_waiting {
            Note::new(text!("scene-paxos-backing-off"), Tone::Waiting)
        } else {
            Note::default()
        };
    };
    let (count, needed) = (attempt.responders.count_ones(), total / 2 + 1);
    let ballot = ballot_name(attempt.ballot);
    let own_command =
        server.queue.front().map(|(_, request)| Command::Client(request.client, request.operation));
    let is_own = own_command == Some(attempt.value.command);
    if server.acceptor_for(attempt.decree).promised > attempt.ballot {
        Note::new(text!("scene-paxos-preempted", ballot = ballot), Tone::Bad)
    } else if !attempt.is_phase_two {
        text!("scene-paxos-promises", count = count, needed = needed).into()
    } else if is_own {
        text!("scene-paxos-accepts", count = count, needed = needed).into()
    } else {
        Note::new(text!("scene-paxos-adopted", ballot = ballot_name(attempt.adopted)), Tone::Warning)
    }
}
