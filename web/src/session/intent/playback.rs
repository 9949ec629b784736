//! The messages that move the playhead.

use crate::session::simulation::playback::Direction;

/// A playback command. Times are simulated nanoseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PlaybackMsg {
    TogglePlay,
    /// Pauses and moves by one event.
    StepEvent(Direction),
    /// Seeks to a time without pausing.
    Seek(u64),
    /// Pauses and seeks to a time.
    PauseAt(u64),
    /// Ends an unfinished seek, and pauses at the current time.
    CancelSeek,
    /// Pauses and seeks by an offset.
    PauseAndSeekBy(i64),
    /// Seeks by an offset without pausing.
    SeekBy(i64),
    /// Jumps to the next or previous landmark, such as a notable event, a fault or a violation.
    JumpToLandmark(Direction),
    /// Sets the speed, in simulated seconds per wall-clock second.
    SetSpeed(f64),
    /// Switches to the next or previous round speed.
    StepSpeed {
        faster: bool,
    },
    /// Turns automatic speed on, or keeps the current speed fixed.
    SetAutoSpeed(bool),
    /// Pauses at the story's next or previous moment.
    JumpToMoment(Direction),
    /// Starts or ends a playhead drag. The timeline does not rescale during one.
    SetScrubbing(bool),
}
