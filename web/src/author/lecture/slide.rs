//! Composes a 16:9 image of a run at its cursor: the text, the counters, the stage, the legend and a footer.

use std::cell::RefCell;

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::export::poster::light_theme_value;
use netsplit_lab::scenario::lesson::{Answer, Question};
use netsplit_lab::scene::{Counter, Tone};
use netsplit_lab::stage::drawing::{Drawing, Paragraph};
use netsplit_lab::stage::svg::{escape, group};
use netsplit_lab::stage::{Color, LegendItem, Rect, Snapshot, bold, describe_board, point, rect, regular};

use super::pane::Pane;
use crate::play::story::caption::caption_heading;
use crate::play::story::ending::sections;
use crate::session::simulation::Session;
use crate::session::simulation::lookahead::MomentCue;
use crate::ui::util::format;

/// The size of a slide, and the number of a PNG's or a video's pixels per unit.
pub const SIZE: (f64, f64) = (1280.0, 720.0);
pub const PIXEL_RATIO: f64 = 1.5;

/// The area above the legend.
const CONTENT: Rect = rect(32.0, 28.0, 1216.0, 622.0);
const HEADING_TOP: f64 = 8.0;
const LEGEND: Rect = rect(CONTENT.x, 656.0, CONTENT.width, 24.0);
const MAX_LEGEND_SCALE: f64 = 1.3;
const FOOTER: Rect = rect(CONTENT.x, 688.0, CONTENT.width, 20.0);
const CAPTION_HEIGHT: f64 = 104.0;
const COUNTERS_SIZE: (f64, f64) = (420.0, 56.0);
const ANSWER_HEIGHT: f64 = 62.0;
/// The width of a question or an end card.
const CARD_WIDTH: f64 = 520.0;
const GAP: f64 = 24.0;
/// The stage has margins of its own, so it reaches this far into the slide's.
const STAGE_BLEED: f64 = 14.0;

/// The text of a slide. An index is that of a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// Only the title, for a run that is not being narrated.
    Title,
    Caption(MomentCue),
    Question(usize),
    /// The question with its answer marked and explained.
    Answer(usize),
    Ending,
}

impl Content {
    pub fn moment(self) -> Option<usize> {
        match self {
            Self::Caption(MomentCue { index, .. }) | Self::Question(index) | Self::Answer(index) => {
                Some(index)
            }
            Self::Title | Self::Ending => None,
        }
    }

    /// Names the place in the story, such as "Moment 2 of 5".
    pub fn position(self, session: &Session) -> String {
        let total = session.scenario.moments.len();
        match (self, self.moment()) {
            (Self::Ending, _) => translate("ending-summary", &[]),
            (Self::Caption(MomentCue { upcoming: true, .. }), _) => {
                translate_count("story-moments", total as u64)
            }
            (_, Some(index)) => {
                translate("story-moment", &[("number", (index + 1).to_string()), ("of", total.to_string())])
            }
            (_, None) => String::new(),
        }
    }

    pub fn paragraphs(self, session: &Session, title: &str) -> Vec<Paragraph> {
        let story = &session.scenario;
        match self {
            Self::Title => vec![Paragraph::new(title, bold(28.0), Color::INK)],
            Self::Caption(MomentCue { index, upcoming }) => {
                let text = story.moments.get(index).map_or("", |moment| &moment.text);
                vec![Paragraph::new(text, bold(28.0), if upcoming { Color::MUTED } else { Color::INK })]
            }
            Self::Question(index) | Self::Answer(index) => story
                .question(index)
                .map_or_else(Vec::new, |it| question_card(it, self == Self::Answer(index))),
            Self::Ending => ending_card(session),
        }
    }
}

/// Iterates over the answers, each with its text after its letter.
fn lettered(question: &Question) -> impl Iterator<Item = (String, &Answer)> {
    ('A'..).zip(&question.answers).map(|(letter, answer)| (format!("{letter}) {}", answer.text), answer))
}

/// Returns each correct answer, followed by its explanation.
fn solution(question: &Question, size: f64, space_above: f64) -> Vec<Paragraph> {
    let explain = |(text, answer): (String, &Answer)| {
        [
            Paragraph::new(&translate("lecture-answer", &[("answer", text)]), bold(size), Color::GOOD)
                .after(space_above),
            Paragraph::new(&answer.why, regular(size - 2.0), Color::INK).after(2.0),
        ]
    };
    lettered(question).filter(|(_, answer)| answer.right).flat_map(explain).collect()
}

fn question_card(question: &Question, is_revealed: bool) -> Vec<Paragraph> {
    let mut card = vec![
        Paragraph::new(raw_message("lecture-question"), bold(20.0), Color::MUTED).after(16.0),
        Paragraph::new(&question.text, bold(34.0), Color::INK).after(8.0),
    ];
    for (text, answer) in lettered(question) {
        let color = if is_revealed && !answer.right { Color::FAINT } else { Color::INK };
        card.push(Paragraph::new(&text, regular(26.0), color).after(22.0));
    }
    if is_revealed {
        card.extend(solution(question, 26.0, 36.0));
    }
    card
}

/// Returns the story's conclusion, or else the impact on clients.
fn ending_card(session: &Session) -> Vec<Paragraph> {
    let headline = |text: &str| vec![Paragraph::new(text, bold(36.0), Color::INK).after(16.0)];
    let Some(ending) = session.ending() else {
        let impact = session.lookahead.as_ref().and_then(|it| it.ending()).filter(|impact| impact.sent > 0);
        return headline(impact.map_or(raw_message("pace-end"), |impact| &impact.sentence));
    };
    let mut card = headline(&ending.headline);
    for (heading_id, text) in sections(ending, &session.scenario) {
        match heading_id {
            Some(id) => card.extend([
                Paragraph::new(raw_message(id), bold(20.0), Color::MUTED).after(28.0),
                Paragraph::new(text, regular(24.0), Color::INK).after(4.0),
            ]),
            None => card.push(Paragraph::new(text, bold(22.0), Color::ACCENT).after(18.0)),
        }
    }
    card
}

/// Draws the slides of one run, or of the two runs of a comparison.
pub struct Composer {
    pub title: String,
    pub panes: [Pane; 2],
}

impl Composer {
    pub fn new(title: String) -> Self {
        Self { title, panes: Default::default() }
    }

    /// Reads the session at its cursor. `viewing_ms` is a video's own time.
    pub fn capture(&mut self, session: &Session, content: Content, viewing_ms: f64) {
        // The end card keeps the last moment's board, but is about the whole run.
        let is_ending = content == Content::Ending;
        let moment = if is_ending { session.current_moment().map(|cue| cue.index) } else { content.moment() };
        for (index, (pane, experiment)) in self.panes.iter_mut().zip(session.experiments()).enumerate() {
            pane.capture(experiment, &session.scenario, moment, viewing_ms);
            if is_ending {
                pane.options.spotlight = Default::default();
            }
            // A callout describes the first run, and may be false for the second.
            if index > 0 {
                pane.options.spotlight.callout.clear();
            }
            pane.options.hides_callout = !session.is_at_moment();
        }
    }

    /// Returns the latest capture as an SVG document. It opens with the answer to the question of the moment `answered`.
    pub fn compose(&mut self, session: &Session, content: Content, answered: Option<usize>) -> String {
        let (mut drawing, mut area) = (Drawing::default(), CONTENT);
        drawing.rects(vec![rect(0.0, 0.0, SIZE.0, SIZE.1)], Color::STAGE.into());
        if let Some(question) = answered.and_then(|index| session.scenario.question(index)) {
            drawing.paragraphs(take_top(&mut area, ANSWER_HEIGHT), &solution(question, 20.0, 0.0));
        }
        let (text, counters) = if matches!(content, Content::Title | Content::Caption(_)) {
            let mut header = take_top(&mut area, CAPTION_HEIGHT);
            (take_left(&mut header, CONTENT.width - COUNTERS_SIZE.0 - GAP), header.inset(0.0, 4.0))
        } else {
            (take_left(&mut area, CARD_WIDTH), take_top(&mut area, COUNTERS_SIZE.1))
        };
        let paragraphs = content.paragraphs(session, &self.title);
        drawing.paragraphs(text, &paragraphs);
        // The heading uses the margin, so that the caption stays in place.
        let corner = point(CONTENT.x, HEADING_TOP);
        let is_caption = matches!(content, Content::Caption(_));
        if session.original_story.is_some() {
            let heading =
                if is_caption { caption_heading(session) } else { translate("story-with-fix", &[]) };
            drawing.label(corner, bold(18.0), Color::GOOD, &heading);
        } else if is_caption && session.moment_at_cursor().is_none() {
            drawing.label(corner, regular(16.0), Color::MUTED, &caption_heading(session));
        }
        let legend = match session.second_run() {
            Some(run) => self.draw_comparison(
                &mut drawing,
                area,
                session,
                [("A", &run.titles.a), ("B", &run.titles.b)],
            ),
            None => {
                draw_counters(&mut drawing, counters, &self.panes[0].snapshot);
                self.panes[0].draw(&mut drawing, area.inset(-STAGE_BLEED, 0.0), session.experiment())
            }
        };
        drawing.legend(LEGEND, &legend, MAX_LEGEND_SCALE);
        self.draw_footer(&mut drawing, session, content);

        let snapshot = &self.panes[0].snapshot;
        let nodes = snapshot.actors.iter().map(|actor| format!("{}: {}", actor.title(), actor.state.text));
        let description: Vec<String> = paragraphs
            .iter()
            .map(|it| it.text().to_owned())
            .chain(nodes)
            .chain(describe_board(snapshot))
            .collect();
        let [font, title, description] =
            [light_theme_value("font-ui"), &self.title, &description.join("; ")].map(escape);
        let (width, height) = SIZE;
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{}\" height=\"{}\" viewBox=\"0 0 {width} {height}\" role=\"img\" \
             font-family=\"{font}\">\n<title>{title}</title>\n<desc>{description}</desc>\n{}</svg>\n",
            width * PIXEL_RATIO,
            height * PIXEL_RATIO,
            group(drawing.shapes(), &light_color),
        )
    }

    fn draw_comparison(
        &mut self,
        drawing: &mut Drawing,
        area: Rect,
        session: &Session,
        names: [(&str, &String); 2],
    ) -> Vec<LegendItem> {
        let mut legend: Vec<LegendItem> = Vec::new();
        let runs = self.panes.iter_mut().zip(session.experiments()).zip(names);
        for (((pane, experiment), (letter, name)), mut area) in runs.zip(area.divide(2, 1.6)) {
            let mut header = take_top(&mut area, COUNTERS_SIZE.1);
            let name = Paragraph::new(&format!("{letter}: {name}"), bold(20.0), Color::INK);
            drawing.paragraphs(take_left(&mut header, area.width * 0.34), &[name]);
            draw_counters(drawing, header.inset(STAGE_BLEED, 0.0), &pane.snapshot);
            let mut keys = pane.draw(drawing, area, experiment);
            keys.retain(|key| legend.iter().all(|other| other.label != key.label));
            legend.append(&mut keys);
        }
        legend
    }

    fn draw_footer(&self, drawing: &mut Drawing, session: &Session, content: Content) {
        const TIME_WIDTH: f64 = 120.0;
        let (font, position, time) = (regular(15.0), content.position(session), format::time(session.now()));
        // The title could give away the answer to a prediction that is still to come.
        let story = &session.scenario;
        let is_asked_later = |moment: usize| (moment..story.moments.len()).any(|it| story.is_prediction(it));
        if content != Content::Title && !content.moment().is_some_and(is_asked_later) {
            drawing.paragraphs(
                Rect { width: FOOTER.width * 0.7, ..FOOTER },
                &[Paragraph::new(&self.title, font, Color::FAINT)],
            );
        }
        drawing.label(
            point(FOOTER.right() - TIME_WIDTH - font.width(&position), FOOTER.y),
            font,
            Color::MUTED,
            &position,
        );
        drawing.label(point(FOOTER.right() - font.width(&time), FOOTER.y), font, Color::FAINT, &time);
    }
}

/// Removes a strip from the top of an area, and returns it.
fn take_top(area: &mut Rect, height: f64) -> Rect {
    let strip = Rect { height, ..*area };
    (area.y, area.height) = (area.y + height + 4.0, area.height - height - 4.0);
    strip
}

fn take_left(area: &mut Rect, width: f64) -> Rect {
    let column = Rect { width, ..*area };
    (area.x, area.width) = (area.x + width + GAP, area.width - width - GAP);
    column
}

/// Draws the counters at the right of an area, as large as they fit.
fn draw_counters(drawing: &mut Drawing, area: Rect, snapshot: &Snapshot) {
    let (small, large, counters) = (regular(16.0), bold(30.0), &snapshot.scene.counters);
    let texts =
        |counter: &Counter| [&counter.label, &counter.value, &counter.unit].map(|it| snapshot.text(it));
    let pitch = |counter: &Counter| {
        let [label, value, unit] = texts(counter);
        small.width(&label).max(large.width(&value) + 4.0 + small.width(&unit)) + GAP
    };
    let total = (counters.iter().map(pitch).sum::<f64>() - GAP).max(1.0);
    drawing.scaled(area, (area.width / total).min(1.0), &mut |drawing, area| {
        let mut x = area.width - total;
        for counter in counters {
            let [label, value, unit] = texts(counter);
            let color = match counter.tone {
                Tone::Good => Color::GOOD,
                Tone::Waiting | Tone::Warning => Color::WARNING,
                Tone::Bad => Color::BAD,
                _ => Color::INK,
            };
            drawing.label(point(x, 0.0), small, Color::MUTED, &label);
            let width = drawing.label(point(x, 20.0), large, color, &value);
            drawing.label(point(x + width + 4.0, 33.0), small, Color::MUTED, &unit);
            x += pitch(counter);
        }
    });
}

/// Returns a color of the light theme. It is cached, because a video asks for a thousand colors per frame.
fn light_color(color: Color) -> String {
    thread_local!(static COLORS: RefCell<Vec<(Color, &'static str)>> = const { RefCell::new(Vec::new()) });
    COLORS.with_borrow_mut(|colors| match colors.iter().find(|(known, _)| *known == color) {
        Some((_, value)) => (*value).to_owned(),
        None => colors.push_mut((color, light_theme_value(color.token()))).1.to_owned(),
    })
}
