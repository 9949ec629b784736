//! Applies the playback messages to the open run.

use netsplit_on_demand::{on_demand, part};

use super::model::Run;
use crate::session::intent::overlay::Toast;
use crate::session::intent::playback::PlaybackMsg;

impl Run {
    /// Handles a playback message. Returns a toast if a jump lands on a violation in the second run, which no
    /// panel would show.
    pub fn update_playback(&mut self, msg: PlaybackMsg) -> Option<Toast> {
        if let PlaybackMsg::SetScrubbing(scrubbing) = msg {
            self.timeline_frozen = scrubbing;
        }
        let session = self.session.as_mut()?;
        match msg {
            PlaybackMsg::TogglePlay => session.toggle_play(),
            PlaybackMsg::StepEvent(direction) => session.step(direction),
            PlaybackMsg::Seek(time) => session.seek(time),
            PlaybackMsg::PauseAt(time) => {
                session.playback.set_playing(false);
                session.seek(time);
            }
            PlaybackMsg::CancelSeek => {
                let now = session.now();
                self.pause_at(now);
            }
            PlaybackMsg::PauseAndSeekBy(offset) | PlaybackMsg::SeekBy(offset) => {
                if matches!(msg, PlaybackMsg::PauseAndSeekBy(_)) {
                    session.playback.set_playing(false);
                }
                // With key repeat, continue from the target of the unfinished seek.
                let time = session.seek_target.unwrap_or(session.now()).saturating_add_signed(offset);
                session.seek(time);
            }
            PlaybackMsg::JumpToLandmark(direction) => {
                session.jump_to_landmark(direction);
                // Check for a second run first, so that the comparison code runs only when it is needed.
                let description = session.second_run().and_then(|_| session.second_run_finding_at_cursor());
                return description.map(|description| Toast::notice(description, 12_000.0));
            }
            PlaybackMsg::SetSpeed(speed) => session.playback.set_speed(speed),
            PlaybackMsg::StepSpeed { faster: true } => session.playback.speed_up(),
            PlaybackMsg::StepSpeed { faster: false } => session.playback.slow_down(),
            PlaybackMsg::SetAutoSpeed(enabled) => session.playback.auto_speed = enabled,
            PlaybackMsg::JumpToMoment(direction) => {
                on_demand!(part::VIEWER, session.jump_to_moment(direction))
            }
            PlaybackMsg::SetScrubbing(_) => {}
        }
        None
    }

    /// Pauses and seeks to `time`, in nanoseconds.
    pub fn pause_at(&mut self, time: u64) {
        self.update_playback(PlaybackMsg::PauseAt(time));
    }
}
