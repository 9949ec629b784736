//! Keeps the picture and the nodes' positions up to date, and does so only when an input has changed.

use netsplit_lab::Frame;
use netsplit_lab::scene::Board;
use netsplit_lab::stage::{
    Areas, MovedNode, Options, PartitionLine, Picture, Point, Rect, Snapshot, Spotlight,
};
use netsplit_on_demand::{on_demand, part};

use super::legibility::Foreground;
use super::{Overlay, Renderer, is_crowd};
use crate::workbench::stage::camera;
use crate::workbench::stage::layout::{self, Layout, LayoutKey};

/// How the picture uses its space, and what it emphasizes.
#[derive(Clone, Debug, Default)]
pub struct Framing {
    pub spotlight: Spotlight,
    /// Whether the spotlight's callout only keeps its space.
    pub hides_callout: bool,
    /// Whether the map gets all the space.
    pub hides_board: bool,
    /// Whether the board gets all the space.
    pub hides_map: bool,
    /// Whether a small stage shows only the map or only the board, if that holds the spotlight's subjects.
    pub follows_subjects: bool,
    /// Whether the board shows its buttons.
    pub is_editable: bool,
    /// The area that the dashboard covers.
    pub panel: Option<Rect>,
    /// The map's fraction of the height, if the user has moved the divider.
    pub map_share: Option<f64>,
    /// Whether the map and the board keep their areas while their contents change.
    pub keeps_split: bool,
    /// The areas of the map and the board in the first run's picture, if this is the second run.
    pub shared_areas: Option<Areas>,
}

impl Renderer {
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    pub fn picture(&self) -> &Picture {
        &self.picture
    }

    pub fn options(&self) -> &Options {
        &self.options
    }

    /// Returns whether the picture shows the latest snapshot with this spotlight.
    pub fn is_up_to_date(&self, spotlight: &Spotlight) -> bool {
        !self.picture_stale && self.options.width > 0.0 && self.options.spotlight == *spotlight
    }

    /// Returns whether the page draws the nodes itself. Machines and topologies have their own forms for large clusters,
    /// and only the map can size nodes by a quantity.
    pub fn draws_crowd(&self, frame: &Frame) -> bool {
        let has_sizes = || self.snapshot.actors.first().is_some_and(|actor| actor.size.is_some());
        let scene = &self.snapshot.scene;
        is_crowd(frame) && !has_sizes() && scene.machines.is_empty() && scene.topology.is_none()
    }

    /// Sets what the next picture shows.
    pub fn set_snapshot(&mut self, snapshot: Snapshot) {
        let board_kind = |snapshot: &Snapshot| snapshot.scene.board.as_ref().map(Board::kind);
        self.needs_new_split |= board_kind(&snapshot) != board_kind(&self.snapshot);
        self.picture_stale |= snapshot != self.snapshot;
        self.snapshot = snapshot;
    }

    /// Lays out the picture for a stage of this size, if it is out of date. Returns whether nodes or targets have moved.
    pub fn update_layout(&mut self, frame: &Frame, overlay: &Overlay, size: (f64, f64)) -> bool {
        let picture_changed =
            self.update_picture(self.picture_options(frame, overlay, size), &overlay.framing);
        let mut nodes_moved = std::mem::take(&mut self.layout_stale);
        let map_size = layout::map_size(&self.picture);
        if self.options.blank_map {
            if !self.base_layout.is_crowd || !self.layout_key.matches(frame, map_size) {
                self.base_layout = on_demand!(part::VIEWER, Layout::for_crowd(frame, map_size));
                self.layout_key = LayoutKey::new(frame, map_size);
                nodes_moved = true;
            }
        } else if picture_changed || self.base_layout.positions.len() != frame.nodes.len() {
            let layout = Layout::from_picture(frame, &self.picture);
            nodes_moved |= layout != self.base_layout;
            self.base_layout = layout;
        }
        if nodes_moved {
            self.camera.clamp_to(map_size.0, map_size.1);
            self.layout = camera::transform_layout(&self.base_layout, self.camera, &self.moved_nodes);
            self.lanes.clear();
            if self.layout.is_crowd {
                on_demand!(part::VIEWER, self.prepare_crowd());
            }
        }
        if nodes_moved || picture_changed {
            self.invalidate();
            self.foreground = Foreground::new(self);
            let to_screen = |at: Point| self.camera.to_screen((at.x, at.y));
            let lines = self.picture.partition_lines.iter();
            self.partition_lines = lines
                .map(|PartitionLine { fault, ends: [a, b] }| (*fault, (to_screen(*a), to_screen(*b))))
                .collect();
            self.cuts = self.picture.cuts.iter().map(|[a, b]| (to_screen(*a), to_screen(*b))).collect();
            self.drawn_links.clone_from(&self.picture.lines);
        }
        nodes_moved || (picture_changed && !self.picture.targets.is_empty())
    }

    fn picture_options(&self, frame: &Frame, overlay: &Overlay, (width, height): (f64, f64)) -> Options {
        let framing = &overlay.framing;
        let point = |(x, y): (f64, f64)| Point { x, y };
        let mut options = Options::new(width, height);
        options.spotlight = framing.spotlight.clone();
        options.hides_callout = framing.hides_callout;
        options.hides_board = framing.hides_board;
        options.follows_subjects = framing.follows_subjects;
        options.shared_areas = framing.shared_areas;
        options.panel = framing.panel;
        options.is_editable = framing.is_editable;
        options.map_share = framing.map_share;
        options.hides_map = framing.hides_map && self.snapshot.scene.board.is_some();
        options.blank_map = self.draws_crowd(frame) && !options.hides_map;
        options.moved_nodes =
            self.moved_nodes.iter().map(|(id, at)| MovedNode { node: *id, center: point(*at) }).collect();
        options.drawn_partitions = overlay
            .drawn_lines
            .iter()
            .map(|(fault, (a, b))| PartitionLine { fault: *fault, ends: [point(*a), point(*b)] })
            .collect();
        options
    }

    /// Lays out the picture if its snapshot or its options have changed. Returns whether it looks different.
    fn update_picture(&mut self, mut options: Options, framing: &Framing) -> bool {
        let space = |options: &Options| {
            (options.width, options.height, options.map_share, options.panel, options.hides_map)
        };
        let keeps_split =
            framing.keeps_split && !self.needs_new_split && space(&options) == space(&self.options);
        // The previous areas alone are no reason for a new picture.
        options.previous_areas = self.options.previous_areas.filter(|_| keeps_split);
        if !self.picture_stale && options == self.options {
            return false;
        }
        let areas = self.picture.board_area.map(|_| self.picture.areas());
        options.previous_areas = areas.filter(|_| keeps_split);
        let picture = Picture::new(&self.snapshot, &options);
        let has_changed = picture != self.picture;
        if !picture.has_same_routes(&self.picture) {
            self.lanes.clear();
        }
        self.picture = picture;
        self.options = options;
        (self.picture_stale, self.needs_new_split) = (false, false);
        has_changed
    }

    /// Moves a node's center to a point on the screen, keeping it slightly inside the map.
    pub fn move_node(&mut self, id: u32, position: (f64, f64)) {
        let (x, y) = self.camera.to_layout(position);
        let fraction = |offset: f64, size: f64| (offset / size.max(1.0)).clamp(0.02, 0.98);
        let area = self.picture.map_area;
        let place = if self.layout.is_crowd {
            (fraction(x, self.layout.width), fraction(y, self.layout.height))
        } else {
            (fraction(x - area.x, area.width), fraction(y - area.y, area.height))
        };
        self.moved_nodes.insert(id, place);
        self.layout_stale = true;
    }
}
