//! Draws the request between the two servers, and below it the servers' terms, votes and logs.

use netsplit_lab::stage::{Align, Color, Point, Rect, bold, point, rect, regular};

use super::{CANDIDATE_ID, Server, TERM, Vote};
use crate::canvas::{Canvas, Emphasis, Illustration, SMALL, STRONG, TEXT, View};

const CARD_HEIGHT: f64 = 104.0;
const NODE_RADIUS: f64 = 30.0;
const CELL_HEIGHT: f64 = 30.0;
const LETTERS: [char; 3] = ['A', 'B', 'C'];

pub(super) fn draw(vote: &Vote, view: &View<'_>) -> Illustration {
    let mut canvas = Canvas::new(view);
    let bottom = if view.is_wide() {
        let cluster = rect(1.0, 1.0, view.width - 2.0, 240.0);
        canvas.panel(cluster, &vote.say("cluster"), &vote.say("majority"));
        draw_cluster(&mut canvas, vote, view, cluster);
        let board = rect(1.0, cluster.bottom() + 12.0, cluster.width, 262.0);
        canvas.panel(board, &vote.say("board"), &vote.say("cells"));
        draw_wide_board(&mut canvas, vote, view, board.trim(8.0, 40.0, 8.0, 0.0));
        board.bottom() + 2.0
    } else {
        draw_card(&mut canvas, vote, view, rect(1.0, 1.0, view.width - 2.0, CARD_HEIGHT));
        draw_narrow_board(&mut canvas, vote, view, CARD_HEIGHT + 8.0)
    };
    canvas.finish(bottom)
}

fn term_color(term: u64) -> Color {
    Color::of_hue(term as u32, false)
}

/// Returns whether a check, by its index, is a reason for the answer.
fn is_decisive(vote: &Vote, check: usize) -> bool {
    vote.reasons().contains(&[TERM, CANDIDATE_ID, vote.log_field()][check])
}

fn draw_cluster(canvas: &mut Canvas, vote: &Vote, view: &View<'_>, area: Rect) {
    let y = area.y + 172.0;
    let [bystander, candidate, voter] =
        [area.x + 62.0, area.x + area.width * 0.26, area.right() - 84.0].map(|x| point(x, y));
    // Until the answer is given, the third server's role and term would only distract.
    let state =
        |server: &Server, term: u64| say!("practice-raft-votes-state", role = server.role, term = term);
    let is_crashed = vote.bystander.role == "crashed";
    let crashed = if is_crashed { state(&vote.bystander, 0) } else { String::new() };
    draw_node(canvas, bystander, &vote.bystander, None, &crashed);
    draw_node(
        canvas,
        candidate,
        &vote.candidate,
        Some(vote.request.term),
        &state(&vote.candidate, vote.request.term),
    );
    let has_new_term = view.is_solved() && vote.new_term > vote.voter.current_term;
    let (term, own_state) = match has_new_term {
        true => (vote.new_term, say!("practice-raft-votes-new-state", term = vote.new_term)),
        false => (vote.voter.current_term, state(&vote.voter, vote.voter.current_term)),
    };
    draw_node(canvas, voter, &vote.voter, Some(term), &own_state);
    canvas.outline(
        Rect::around(voter, 2.0 * NODE_RADIUS + 10.0, 2.0 * NODE_RADIUS + 10.0),
        99.0,
        Color::INK.stroke(2.0),
    );
    canvas.pill(
        Canvas::pill_around(voter.offset(0.0, -52.0), &vote.say("you")),
        Emphasis::Quiet,
        &vote.say("you"),
    );

    let (from, to) = (candidate.offset(NODE_RADIUS + 6.0, -8.0), voter.offset(-NODE_RADIUS - 10.0, -8.0));
    let stroke = Color::STRONG_LINE.stroke(1.2);
    canvas.arrow(from, to, 0.0, stroke);
    let card = rect(to.x - 16.0 - 420.0, area.y + 38.0, 420.0, CARD_HEIGHT);
    draw_card(canvas, vote, view, card);
    let message = point(card.right() - 50.0, from.y);
    canvas.line(point(message.x, card.bottom()), message, Color::LINE.stroke(1.0));
    canvas.diamond(message, 8.0, Color::WARNING);
    if view.is_solved() {
        canvas.arrow(to.offset(0.0, 20.0), from.offset(0.0, 20.0), 0.0, stroke);
        let reply = say!("practice-raft-votes-reply", vote = vote.vote(), term = vote.new_term);
        canvas.centered(from.mix(to, 0.5).offset(0.0, 36.0), TEXT, Color::MUTED, &reply);
    }
}

fn draw_node(canvas: &mut Canvas, center: Point, server: &Server, term: Option<u64>, state: &str) {
    let is_crashed = server.role == "crashed";
    let color = term.map_or(Color::STRONG_LINE, term_color);
    let stroke = if is_crashed { Color::BAD.stroke(1.4).dashed() } else { color.stroke(2.0) };
    let body = Rect::around(center, 2.0 * NODE_RADIUS, 2.0 * NODE_RADIUS);
    canvas.drawing.boxes(&[body], NODE_RADIUS, term.map(|_| color.at(0.14)), Some(stroke));
    canvas.centered(center.offset(0.0, -9.0), regular(11.0), Color::MUTED, &say!("practice-server"));
    canvas.centered(center.offset(0.0, 8.0), bold(16.0), Color::INK, &server.name);
    canvas.centered(
        center.offset(0.0, NODE_RADIUS + 20.0),
        TEXT,
        if is_crashed { Color::BAD } else { Color::MUTED },
        state,
    );
}

/// Draws the request, whose fields the student can click.
fn draw_card(canvas: &mut Canvas, vote: &Vote, view: &View<'_>, area: Rect) {
    canvas.drawing.boxes(&[area], 8.0, Some(Color::STAGE.into()), Some(Color::LINE.stroke(1.0)));
    canvas.diamond(point(area.x + 18.0, area.y + 17.0), 7.0, Color::WARNING);
    let title =
        canvas.text(point(area.x + 31.0, area.y + 17.0), Align::Left, STRONG, Color::INK, "RequestVote");
    canvas.text(
        point(title.right() + 8.0, area.y + 17.0),
        Align::Left,
        SMALL,
        Color::FAINT,
        &vote.say("from"),
    );
    let width = (area.width - 12.0) / 4.0;
    for (index, (name, value)) in vote.request.fields().into_iter().enumerate() {
        let field = rect(area.x + 8.0 + width * index as f64, area.y + 38.0, width - 4.0, 58.0);
        let (is_chosen, is_reason) = (view.answer.has("reason", name), vote.reasons().contains(&name));
        let emphasis = match (view.is_solved(), is_chosen, is_reason) {
            (false, true, _) | (true, _, true) => Emphasis::Outlined,
            (false, false, _) => Emphasis::Plain,
            (true, true, false) => Emphasis::Wrong,
            (true, false, false) => Emphasis::Quiet,
        };
        canvas.frame(field, emphasis);
        canvas.centered(field.center().offset(0.0, -11.0), regular(11.5), Color::MUTED, name);
        canvas.centered(field.center().offset(0.0, 12.0), bold(20.0), Color::INK, &value);
        canvas.target("reason", name, field);
        let check = [TERM, CANDIDATE_ID, vote.log_field()].iter().position(|field| *field == name);
        if view.is_solved()
            && !view.is_print
            && let Some(check) = check
        {
            canvas.badge(point(field.right() - 12.0, field.y), LETTERS[check], is_decisive(vote, check));
        }
    }
}

/// Returns a server's term and vote. Once the problem is solved, the voter's show how they change.
fn term_and_vote(vote: &Vote, server: &Server, view: &View<'_>) -> [String; 2] {
    let name = |name: Option<&String>| name.cloned().unwrap_or_else(|| vote.say("nobody"));
    let before = [server.current_term.to_string(), name(server.voted_for.as_ref())];
    if !view.is_solved() || server.name != vote.voter.name {
        return before;
    }
    let kept_vote = if vote.new_term == server.current_term { server.voted_for.as_ref() } else { None };
    let after = [
        vote.new_term.to_string(),
        name(if vote.is_granted { Some(&vote.candidate.name) } else { kept_vote }),
    ];
    [0, 1].map(|it| {
        if before[it] == after[it] { before[it].clone() } else { format!("{} → {}", before[it], after[it]) }
    })
}

/// Draws a log in `row`, whose width is that of one cell. Returns its last cell.
fn draw_log(canvas: &mut Canvas, vote: &Vote, server: &Server, view: &View<'_>, row: Rect) -> Rect {
    let cell = |index: usize| Rect { x: row.x + row.width * index as f64, width: row.width - 5.0, ..row };
    let is_compared = view.is_solved() && server.name != vote.bystander.name;
    for (index, term) in server.log.iter().enumerate() {
        let is_bright = !view.is_print && (!view.is_solved() || is_compared && index + 1 == server.log.len());
        let color = term_color(*term);
        canvas.fill(cell(index), 4.0, color.at(if is_bright { 1.0 } else { 0.2 }));
        canvas.centered(
            cell(index).center(),
            STRONG,
            if is_bright { color.contrast() } else { Color::INK },
            &term.to_string(),
        );
    }
    let last = cell(server.log.len().saturating_sub(1));
    if is_compared {
        canvas.outline(last.grow(2.5), 6.0, Color::INK.stroke(if is_decisive(vote, 2) { 2.0 } else { 1.0 }));
    }
    if is_compared && !view.is_print {
        canvas.badge(point(last.right() + 6.0, last.y - 1.0), LETTERS[2], is_decisive(vote, 2));
    }
    last
}

fn draw_indices(canvas: &mut Canvas, vote: &Vote, view: &View<'_>, first_cell: Rect) {
    let servers = [&vote.voter, &vote.candidate, &vote.bystander];
    let visible = if !view.is_solved() {
        1
    } else if view.is_wide() {
        3
    } else {
        2
    };
    let y = first_cell.y - 16.0;
    canvas.text(point(first_cell.x - 4.0, y), Align::Right, SMALL, Color::FAINT, &vote.say("index"));
    for index in 0..servers[..visible].iter().map(|server| server.log.len()).max().unwrap_or(0) {
        let x = first_cell.x + first_cell.width * (index as f64 + 0.5) - 2.5;
        canvas.centered(point(x, y), SMALL, Color::FAINT, &(index + 1).to_string());
    }
}

/// Draws the voter's term or vote, with the letter of its check once the problem is solved. Returns its bounds.
fn draw_own_value(canvas: &mut Canvas, vote: &Vote, view: &View<'_>, at: Point, check: usize) -> Rect {
    let text = &term_and_vote(vote, &vote.voter, view)[check];
    let area = Canvas::pill_around(at, text).inset(-6.0, -3.0);
    if view.is_solved() {
        canvas.frame(area, if is_decisive(vote, check) { Emphasis::Outlined } else { Emphasis::Plain });
    }
    if view.is_solved() && !view.is_print {
        canvas.badge(point(area.right(), area.y + 2.0), LETTERS[check], is_decisive(vote, check));
    }
    canvas.centered(at, STRONG, Color::INK, text);
    area
}

fn draw_wide_board(canvas: &mut Canvas, vote: &Vote, view: &View<'_>, area: Rect) {
    let columns = [0.235, 0.385].map(|share| area.x + area.width * share);
    let cell = rect(area.x + area.width * 0.52, area.y + 32.0, area.width * 0.455 / 8.0, CELL_HEIGHT);
    for (x, name) in columns.into_iter().zip(["currentTerm", "votedFor"]) {
        canvas.centered(point(x, cell.y - 16.0), SMALL, Color::FAINT, name);
    }
    draw_indices(canvas, vote, view, cell);
    for (row, server) in [&vote.bystander, &vote.candidate, &vote.voter].into_iter().enumerate() {
        let cell = Rect { y: cell.y + 50.0 * row as f64, ..cell };
        let (y, is_voter) = (cell.center().y, server.name == vote.voter.name);
        if is_voter {
            canvas.fill(rect(area.x, y - 23.0, area.width, 46.0), 8.0, Color::RAISED);
        }
        let name = canvas.text(point(area.x + 10.0, y), Align::Left, STRONG, Color::INK, &server.name);
        let role = say!("practice-raft-votes-role", role = if is_voter { "you" } else { server.role });
        let role = if row == 0 && server.role != "crashed" { "" } else { &role };
        canvas.text(point(name.right() + 8.0, y), Align::Left, SMALL, Color::FAINT, role);
        if is_voter {
            let [term, own_vote] =
                [0, 1].map(|it| draw_own_value(canvas, vote, view, point(columns[it], y), it));
            let evidence =
                [term, own_vote, draw_log(canvas, vote, server, view, cell)][vote.decisive_check()];
            if view.is_solved() {
                let callout =
                    vote.say(&format!("{}-callout", vote.check_message_ids()[vote.decisive_check()]));
                canvas.callout(point(evidence.center().x, y + 22.0), &callout);
            }
        } else if server.role == "crashed" {
            // Its memory is gone, and its disk plays no part.
        } else if !view.is_solved() {
            canvas.text(point(cell.x, y), Align::Left, TEXT, Color::FAINT, &vote.say("hidden"));
        } else {
            let values = term_and_vote(vote, server, view);
            for (x, value) in columns.into_iter().zip(values) {
                canvas.centered(point(x, y), TEXT, Color::MUTED, &value);
            }
            draw_log(canvas, vote, server, view, cell);
        }
    }
}

/// Draws the voter's state from `top` on, and returns the bottom. The solution adds the candidate's log.
fn draw_narrow_board(canvas: &mut Canvas, vote: &Vote, view: &View<'_>, top: f64) -> f64 {
    let width = view.width;
    let row_height = if view.is_print { 31.0 } else { 44.0 };
    let y = top + 36.0;
    canvas.text(point(6.0, y), Align::Left, STRONG, Color::INK, &vote.say("you-named"));
    for (check, name) in ["currentTerm", "votedFor"].into_iter().enumerate() {
        let x = width * [0.42, 0.76][check];
        canvas.centered(point(x, y - 29.0), SMALL, Color::FAINT, name);
        draw_own_value(canvas, vote, view, point(x, y), check);
    }
    let mut cell = rect(84.0, y + 46.0, ((width - 100.0) / 8.0).min(44.0), row_height * 0.72);
    draw_indices(canvas, vote, view, cell);
    for server in [&vote.voter, &vote.candidate].into_iter().take(if view.is_solved() { 2 } else { 1 }) {
        let label = say!("practice-raft-votes-log-of", server = server.name);
        canvas.text(point(6.0, cell.center().y), Align::Left, TEXT, Color::INK, &label);
        draw_log(canvas, vote, server, view, cell);
        cell.y += row_height;
    }
    if view.is_print && view.is_solved() {
        return cell.y - 6.0;
    }
    canvas.text(point(6.0, cell.y + 2.0), Align::Left, SMALL, Color::FAINT, &vote.say("cells-short")).bottom()
        + 6.0
}
