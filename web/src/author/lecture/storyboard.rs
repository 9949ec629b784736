//! Lists the images of a story's slides or of its video.

use netsplit_lab::Nanos;

use super::slide::Content;
use crate::session::simulation::Session;
use crate::session::simulation::lookahead::{Lookahead, MomentCue};

pub const FRAMES_PER_SECOND: u32 = 30;
/// The time to read a question, an answer or the end card, per character and at least (s).
const READING_PER_CHAR: f64 = 0.05;
const MIN_READING: f64 = 4.0;
/// The extra time to think about a question (s).
const THINKING: f64 = 3.0;
/// The number of frames in which the whole run would pass where the lookahead has given up planning.
const UNPLANNED_FRAMES: u64 = 600;

/// One image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shot {
    /// The simulated time.
    pub time: Nanos,
    pub content: Content,
    /// The moment whose question the previous slide asked.
    pub answered: Option<usize>,
    /// The number of a video's frames for which it stays.
    pub frames: u32,
    /// Whether it belongs to the replay with the fix.
    pub is_replay: bool,
}

impl Shot {
    fn new(time: u64, content: Content) -> Self {
        Self { time, content, answered: None, frames: 1, is_replay: false }
    }

    fn held(self, seconds: f64) -> Self {
        Self { frames: (seconds * f64::from(FRAMES_PER_SECOND)).ceil() as u32, ..self }
    }
}

/// Lists a slide for each moment, each question and the end card.
pub fn slides(session: &Session, lookahead: &Lookahead) -> Vec<Shot> {
    let (mut shots, mut answered) = (Vec::new(), None);
    for (index, time) in lookahead.moments() {
        shots.push(Shot {
            answered,
            ..Shot::new(time, Content::Caption(MomentCue { index, upcoming: false }))
        });
        answered = session.scenario.question(index).map(|_| index);
        shots.extend(answered.map(|index| Shot::new(time, Content::Question(index))));
    }
    shots.push(Shot { answered, ..Shot::new(session.duration(), Content::Ending) });
    shots
}

/// Lists the frames of a video, which plays at the story's own pace and rests at each slide.
pub fn video(session: &Session, lookahead: &Lookahead) -> Vec<Shot> {
    let length = |content: Content| {
        content.paragraphs(session, "").iter().map(|it| it.text().chars().count()).sum::<usize>()
    };
    let reading = |length: usize| (length as f64 * READING_PER_CHAR).max(MIN_READING);
    let (mut shots, mut now) = (Vec::new(), lookahead.start_time());
    for Shot { time, content, .. } in slides(session, lookahead) {
        while now < time {
            shots
                .push(Shot::new(now, lookahead.current_moment(now).map_or(Content::Title, Content::Caption)));
            let planned =
                lookahead.next_cursor(now, 1e3 / f64::from(FRAMES_PER_SECOND)).filter(|next| *next > now);
            now = planned.unwrap_or(now + session.duration().div_ceil(UNPLANNED_FRAMES)).min(time);
        }
        let shot = Shot::new(time, content);
        match content {
            Content::Caption(cue) => shots.push(shot.held(session.reading_ms(cue.index) / 1e3)),
            Content::Question(index) => {
                let answer = Content::Answer(index);
                shots.push(shot.held(reading(length(content)) + THINKING));
                shots.push(
                    Shot::new(time, answer).held(reading(length(answer).saturating_sub(length(content)))),
                );
            }
            _ => shots.push(shot.held(reading(length(content)))),
        }
    }
    shots
}
