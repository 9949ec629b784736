//! The messages that change a run's faults and actions.

use netsplit_lab::scenario::{Action, Fault};

/// An edit to the run. Each index refers to the scenario's list of faults.
#[derive(Clone, Debug, PartialEq)]
pub enum RunMsg {
    /// Injects a fault at the cursor.
    InjectFault(Fault),
    /// Partitions the network between the two copies of each Byzantine server.
    SeparateTwins,
    /// Performs an operator action at the cursor.
    PerformAction(Action),
    /// Ends a fault at the cursor.
    HealFault(usize),
    /// Ends every active fault at the cursor.
    HealAll,
    /// Deletes a fault, as if it had never happened.
    RemoveFault(usize),
    ReplaceFault {
        index: usize,
        fault: Fault,
    },
    /// Sends a console command to the node with this name.
    SendCommand {
        command: String,
        node: String,
    },
    /// Starts dragging a fault's block on the timeline, with the pointer at `x` (px).
    StartFaultDrag {
        index: usize,
        handle: DragHandle,
        x: f64,
        ns_per_px: f64,
    },
    /// Moves the dragged block to this x coordinate (px). NaN puts it back where the drag started.
    DragFaultTo(f64),
    /// Ends the drag and applies the new times.
    EndFaultDrag,
    /// Moves or resizes a fault's block with the keyboard.
    NudgeFault {
        index: usize,
        handle: DragHandle,
        delta_ns: i64,
    },
}

/// The part of a block that is being dragged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DragHandle {
    /// The body, which moves the fault.
    Whole,
    /// The left edge, which changes only the start.
    Start,
    /// The right edge, which changes only the end.
    End,
}
