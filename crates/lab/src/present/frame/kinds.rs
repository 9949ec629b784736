//! Typed accessors for the string fields of frames.
//!
//! A string that no variant matches, as in a default frame, reads as the most ordinary variant.

use crate::catalog::ids::{Body, Dot, FaultType, Layout, Mark, Role, Shape, StringId, string_id_enum};
use crate::present::frame::{Frame, LegendEntry, LinkFrame, NodeFrame};

string_id_enum! {
    /// Whether a node's process is running.
    NodeStatus {
        /// Running.
        Up = "up",
        /// Stopped.
        Crashed = "crashed",
        /// Frozen, with its memory intact.
        Paused = "paused",
        /// Not part of the cluster: a spare that has not joined, or a node that has left.
        Absent = "absent",
    }
}

impl Frame {
    /// The `layout` field as an enum.
    pub fn layout(&self) -> Layout {
        Layout::from_id(&self.layout).unwrap_or(Layout::Circle)
    }
}

impl NodeFrame {
    /// The `status` field as an enum.
    pub fn status(&self) -> NodeStatus {
        NodeStatus::from_id(&self.status).unwrap_or(NodeStatus::Up)
    }

    /// Whether the node is part of the cluster, running or not.
    pub fn is_present(&self) -> bool {
        self.status() != NodeStatus::Absent
    }

    /// The `body` field as an enum.
    pub fn body(&self) -> Body {
        Body::from_id(&self.body).unwrap_or(Body::Ring)
    }

    /// The `mark` field as an enum. [`Mark::Joining`] carries the progress in thousandths.
    pub fn mark(&self) -> Mark {
        match Mark::from_id(&self.mark) {
            Some(Mark::Joining(_)) => Mark::Joining((self.progress * 1000.0).round() as u16),
            mark => mark.unwrap_or(Mark::None),
        }
    }

    /// The `dot` field as an enum.
    pub fn dot(&self) -> Dot {
        Dot::from_id(&self.dot).unwrap_or_default()
    }
}

impl LinkFrame {
    /// Whether the link delivers nothing in this direction.
    pub fn is_cut(&self) -> bool {
        self.state == FaultType::Cut.id()
    }
}

impl LegendEntry {
    /// The `role` field as an enum.
    pub fn role(&self) -> Role {
        Role::from_id(&self.role).unwrap_or(Role::Data)
    }

    /// The `shape` field as an enum.
    pub fn shape(&self) -> Shape {
        Shape::from_id(&self.shape).unwrap_or(Shape::Circle)
    }
}
