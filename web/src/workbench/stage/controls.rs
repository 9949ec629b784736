//! Positions the DOM controls that lie over the canvas: the buttons of nodes and boxes, and the divider.

use netsplit_lab::stage::Rect;
use netsplit_on_demand::{on_demand, part};
use wasm_bindgen::JsCast;
use web_sys::Element;

use super::layout::NodePosition;
use super::model::StageState;
use super::render::Renderer;
use super::surfaces::Surfaces;
use crate::ui::browser;

/// The smallest size of a button, and the size that it has on a touch screen if its neighbors leave room.
const MIN_TARGET: f64 = 28.0;
const TOUCH_TARGET: f64 = 44.0;
/// A narrower stage is probably on a touch screen.
const TOUCH_WIDTH: f64 = 600.0;

/// Positions the controls of the main run's stage.
pub fn position_stage_controls(stage: &StageState, surfaces: &Surfaces) {
    let renderer = &stage.renderer;
    position_node_buttons(surfaces, ".half:first-child", renderer);
    for (button, index) in find_numbered(surfaces, ".boxes button", "data-box") {
        if let Some(place) = renderer.picture().boxes.get(index as usize) {
            let title = Rect { height: place.header.height, ..place.area };
            place_element(&button, renderer.camera.rect_to_screen(title), renderer.scale, MIN_TARGET);
        }
    }
    if !renderer.picture().targets.is_empty() {
        on_demand!(part::BOARD_TARGETS, position_targets(surfaces, renderer));
    }
    if let Some(y) = stage.board.divider_y(renderer.picture()) {
        for (divider, _) in find_numbered(surfaces, ".stage .divider", "tabindex") {
            browser::set_style(&divider, "top", &format!("{y:.1}px"));
        }
    }
}

fn position_targets(surfaces: &Surfaces, renderer: &Renderer) {
    for (button, _) in find_numbered(surfaces, ".boxes button", "data-target") {
        // During playback, the picture can be newer than the buttons.
        let id = button.get_attribute("data-id").unwrap_or_default();
        if let Some(target) = renderer.picture().targets.iter().find(|target| target.id == id) {
            place_element(&button, renderer.camera.rect_to_screen(target.area), renderer.scale, MIN_TARGET);
        }
    }
}

/// Positions the nodes' buttons in the pane that matches a selector.
pub fn position_node_buttons(surfaces: &Surfaces, pane_selector: &str, renderer: &Renderer) {
    for (button, id) in find_numbered(surfaces, &format!("{pane_selector} .nodes button"), "data-node") {
        let Some(node) = renderer.layout.position_of(id) else { continue };
        place_element(&button, node.bounds(3.0), renderer.scale, target_size(renderer, &node));
        browser::set_style(&button, "border-radius", if node.card_aspect.is_some() { "8px" } else { "" });
    }
}

/// Returns the elements that match a selector, each with the number in one of its attributes.
fn find_numbered(surfaces: &Surfaces, selector: &str, attribute: &str) -> Vec<(Element, u32)> {
    let list = surfaces.refs.root.cast::<Element>().and_then(|root| root.query_selector_all(selector).ok());
    let Some(list) = list else { return Vec::new() };
    let numbered = |index: u32| {
        let element: Element = list.get(index)?.dyn_into().ok()?;
        let number = element.get_attribute(attribute)?.parse().ok()?;
        Some((element, number))
    };
    (0..list.length()).filter_map(numbered).collect()
}

/// Returns the smallest width and height of a node's button.
fn target_size(renderer: &Renderer, node: &NodePosition) -> f64 {
    if renderer.picture().bounds.width * renderer.scale >= TOUCH_WIDTH || renderer.layout.is_crowd {
        return MIN_TARGET;
    }
    let others = renderer.layout.positions.iter().filter(|other| other.is_placed() && *other != node);
    let distances = others.map(|other| (other.x - node.x).abs().max((other.y - node.y).abs()));
    distances.fold(TOUCH_TARGET, f64::min).max(MIN_TARGET)
}

/// Centers an element on an area of the picture, which is enlarged by `scale`.
fn place_element(element: &Element, area: Rect, scale: f64, min_size: f64) {
    let (width, height) = ((area.width * scale).max(min_size), (area.height * scale).max(min_size));
    let (left, top) = (area.center().x * scale - width / 2.0, area.center().y * scale - height / 2.0);
    for (name, value) in [("left", left), ("top", top), ("width", width), ("height", height)] {
        browser::set_style(element, name, &format!("{value:.1}px"));
    }
}
