//! Shows the clients' requests: beside their servers, and on the board.

use netsplit_sim::history::Step;
use netsplit_sim::scene::{Annotation, Board, Chip, Column, Fill, Header, NodeLabel, Note, Row, Table, Tone};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::observer::{Completion, RECENT_REQUESTS};
use super::{Run, VALUE_HUE, clients};
use crate::text::excerpt;
use crate::workload::{Exchange, Json, Reply, Request, Response, Workload};

/// How long a request stays on the map after it has ended.
const LINGER: Nanos = 2 * SECOND;
/// In a larger cluster, only the first server's client is shown.
const MAX_SERVERS_WITH_CLIENTS: u32 = 7;
const MAX_CELL_CHARS: usize = 19;

fn list<T>(items: &[T], format: impl Fn(&T) -> String) -> String {
    items.iter().map(format).collect::<Vec<_>>().join(", ")
}

fn offsets(pairs: &[(u64, i64)]) -> String {
    list(pairs, |(key, offset)| format!("k{key}@{offset}"))
}

/// Abbreviates a request. Its words are those of the protocol, so they are not translated.
pub(super) fn request_text(request: &Request, workload: Workload) -> String {
    let arguments = match request {
        Request::Echo(payload) => return format!("\"{payload}\""),
        Request::Txn(steps) => return list(steps, |step| step_text(*step, workload)),
        Request::CommitOffsets(pairs) => return format!("commit {}", offsets(pairs)),
        Request::ListOffsets(keys) => return format!("list {}", list(keys, |key| format!("k{key}"))),
        Request::Generate | Request::ReadSet | Request::ReadCounter => String::new(),
        Request::AddValue(value) => format!(" {value}"),
        Request::AddDelta(delta) => format!(" {delta}"),
        Request::Read { key } => format!(" k{key}"),
        Request::Write { key, value } => format!(" k{key} = {value}"),
        Request::Cas { key, from, to } => format!(" k{key}: {from} → {to}"),
        Request::Send { key, msg } => format!(" k{key}: {msg}"),
        Request::Poll(pairs) => format!(" {}", offsets(pairs)),
    };
    format!("{}{arguments}", request.message_type(workload))
}

fn step_text(Step { key, append }: Step, workload: Workload) -> String {
    match append {
        0 => format!("r k{key}"),
        value if workload == Workload::TxnListAppend => format!("append k{key}: {value}"),
        value => format!("w k{key} = {value}"),
    }
}

fn reply_text(request: &Request, reply: &Reply, workload: Workload) -> String {
    let data = match (request, reply) {
        (Request::Cas { .. }, Reply::NoMatch) => return text!("scene-code-no-match"),
        (_, Reply::NoMatch) => return text!("scene-code-not-found"),
        (_, Reply::Records(logs)) => {
            return text!("scene-code-records", count = logs.iter().map(|(_, log)| log.len()).sum::<usize>());
        }
        (Request::Send { .. }, Reply::Number(offset)) => format!("offset {offset}"),
        (_, Reply::Number(number)) => format!("value {number}"),
        (_, Reply::Json(json)) => json.excerpt().to_owned(),
        (_, Reply::Offsets(pairs)) => offsets(pairs),
        (_, Reply::Reads(reads)) => list(reads, |read| match read[..] {
            _ if workload == Workload::TxnRwRegister => {
                read.first().map_or("null".to_owned(), i64::to_string)
            }
            [_, _, .., previous, last] => format!("[… {previous}, {last}]"),
            _ => format!("[{}]", list(read, i64::to_string)),
        }),
        (_, Reply::Done | Reply::Set { .. }) => String::new(),
    };
    if data.is_empty() { "ok".to_owned() } else { excerpt(&data, MAX_CELL_CHARS) }
}

fn outcome(completion: &Completion, workload: Workload) -> Note {
    let Exchange { request, response, .. } = &*completion.exchange;
    match response {
        Response::Ok(reply) => {
            let is_wrong_echo = matches!(request, Request::Echo(payload) if *reply != Reply::Json(Json::new(&payload.as_str().into())));
            let tone = if completion.is_duplicate || is_wrong_echo { Tone::Bad } else { Tone::Normal };
            Note::new(reply_text(request, reply, workload), tone)
        }
        Response::Error { .. } => Note::new(text!("scene-code-error"), Tone::Warning),
        Response::Timeout => Note::new(text!("scene-code-timeout"), Tone::Warning),
        Response::Malformed { .. } => Note::new(text!("scene-code-malformed"), Tone::Bad),
    }
}

/// Labels at most one client per server: one that is waiting, or else the one that was served last.
pub(super) fn client_labels(run: &Run<'_>) -> Vec<NodeLabel> {
    let (count, workload) = (run.directory.server_count, run.directory.workload);
    let label = |server: u32| {
        let mut clients = clients(run.members).filter(|(_, client)| client.server().0 == server);
        let waiting = clients.find_map(|(id, client)| Some((id, client.open_request()?, Tone::Waiting)));
        let (client, request, tone) = waiting.or_else(|| {
            let latest =
                run.observer.latest[server as usize].as_ref().filter(|latest| is_recent(run, latest))?;
            Some((latest.client, &latest.exchange.request, outcome(latest, workload).tone))
        })?;
        Some(NodeLabel::new(client, String::new()).state(Note::new(request_text(request, workload), tone)))
    };
    (0..if count <= MAX_SERVERS_WITH_CLIENTS { count } else { 1 }).filter_map(label).collect()
}

fn is_recent(run: &Run<'_>, completion: &Completion) -> bool {
    run.context.now() < completion.exchange.ended_at + LINGER
}

pub(super) fn board(run: &Run<'_>) -> Board {
    let workload = run.directory.workload;
    let columns =
        [text!("scene-code-request"), text!("scene-code-reply")].map(|name| Column::new(Header::new(name)));
    let mut table =
        Table::new(text!("scene-code-board"), columns.into()).subtitle(text!("scene-code-newest-first"));
    for completion in &run.observer.recent {
        let [client, server] = [completion.client, completion.server].map(|node| run.context.name(node));
        let (request, reply) = (&completion.exchange.request, outcome(completion, workload));
        let hue = if request.may_write() { VALUE_HUE } else { 0 };
        let request = Chip::new(excerpt(&request_text(request, workload), MAX_CELL_CHARS)).hue(hue);
        let cells =
            [request, Chip::new(reply.text).tone(reply.tone)].map(|chip| vec![chip.fill(Fill::Tinted)]);
        table.rows.push(Row::new(Header::new(format!("{client} → {server}")), cells.into()));
    }
    // Empty rows keep the board's size steady.
    table.rows.resize_with(RECENT_REQUESTS, Row::default);
    Board::Versions(table)
}

/// Explains the latest request that failed, if it is recent or no request has ended since.
pub(super) fn failure(run: &Run<'_>) -> Option<Annotation> {
    let is_last = run.observer.recent.front()?.exchange.reply().is_none();
    let failure =
        run.observer.latest_failure.as_ref().filter(|failure| is_last || is_recent(run, failure))?;
    let (id, detail) = match &failure.exchange.response {
        Response::Ok(_) => return None,
        Response::Error { body, .. } => ("scene-code-replied-error", body.excerpt()),
        Response::Malformed { body, .. } => ("scene-code-replied-malformed", body.excerpt()),
        Response::Timeout => ("scene-code-no-reply", ""),
    };
    let request = failure.exchange.request.message_type(run.directory.workload);
    let title = text!(id, node = run.context.name(failure.server), request = request);
    Some(
        Annotation::new(vec![failure.server], title)
            .detail(excerpt(detail, super::MAX_DETAIL_CHARS))
            .tone(Tone::Warning),
    )
}
