//! Redraws rendered elements as SVG shapes, from their positions and computed styles.
//!
//! It covers what the map uses: backgrounds, borders, outlines, text, clipping, inline SVG and canvases.

use std::fmt::Write as _;

use netsplit_lab::stage::svg::escape;
use netsplit_lab::stage::{Rect, bidi};
use wasm_bindgen::prelude::*;
use web_sys::{CssStyleDeclaration, DomRect, Element, HtmlCanvasElement, Node};

use crate::ui::browser;
use crate::ui::widgets::svg::px;

/// The elements that an image leaves out: text for screen readers, and the controls for editing.
const OMITTED: &str = ".sr, .build-port, .build-toggle, select";
/// The bar that shows a part's load. Its gradient cannot be traced.
const LOAD_BAR: &str = ".build-load";
/// The distance from the top of a line of text to its baseline, as a share of its height.
const ASCENT: f64 = 0.8;
const SVG_GEOMETRY: [&str; 5] = ["d", "x1", "y1", "x2", "y2"];
const SVG_PAINT: [&str; 7] =
    ["color", "fill", "stroke", "stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin"];

#[wasm_bindgen]
extern "C" {
    type Range;

    #[wasm_bindgen(constructor)]
    fn new() -> Range;
    #[wasm_bindgen(method, js_name = setStart)]
    fn set_start(this: &Range, node: &Node, offset: u32);
    #[wasm_bindgen(method, js_name = setEnd)]
    fn set_end(this: &Range, node: &Node, offset: u32);
    #[wasm_bindgen(method, js_name = getBoundingClientRect)]
    fn bounds(this: &Range) -> DomRect;
}

/// An element's computed style.
pub(super) struct Style(Option<CssStyleDeclaration>);

impl Style {
    pub(super) fn of(element: &Element) -> Self {
        Self(browser::window().get_computed_style(element).ok().flatten())
    }

    pub(super) fn get(&self, property: &str) -> String {
        self.0.as_ref().and_then(|style| style.get_property_value(property).ok()).unwrap_or_default()
    }

    /// Returns a length or a plain number, or 0 for any other value.
    fn number(&self, property: &str) -> f64 {
        self.get(property).trim().trim_end_matches("px").parse().unwrap_or(0.0)
    }

    /// Returns these properties as SVG attributes.
    fn attributes(&self, properties: &[&str]) -> String {
        properties.iter().map(|property| attribute(property, &self.get(property))).collect()
    }
}

fn attribute(name: &str, value: &str) -> String {
    format!(" {name}=\"{}\"", escape(value))
}

fn position(Rect { x, y, width, height }: Rect) -> String {
    format!(" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"", px(x), px(y), px(width), px(height))
}

/// Returns the shapes for an element whose top left corner is at the origin, and its size. Both are those from before
/// the page has scaled the element.
pub(super) fn trace(root: &Element) -> (String, (f64, f64)) {
    let on_screen = root.get_bounding_client_rect();
    let scale = on_screen.width().max(1.0) / Style::of(root).number("width").max(1.0);
    let offset = (-on_screen.x() / scale, -on_screen.y() / scale);
    let mut tracer = Tracer { scale, offset, shapes: String::new() };
    tracer.element(root);
    (tracer.shapes, (on_screen.width() / scale, on_screen.height() / scale))
}

struct Tracer {
    /// The number of screen pixels per pixel of the image.
    scale: f64,
    /// The position of the screen's origin in the image.
    offset: (f64, f64),
    shapes: String,
}

impl Tracer {
    fn in_image(&self, on_screen: &DomRect) -> Rect {
        Rect {
            x: on_screen.x() / self.scale + self.offset.0,
            y: on_screen.y() / self.scale + self.offset.1,
            width: on_screen.width() / self.scale,
            height: on_screen.height() / self.scale,
        }
    }

    fn element(&mut self, element: &Element) {
        let style = Style::of(element);
        let is = |selector: &str| element.matches(selector).unwrap_or(false);
        if is(OMITTED) || style.get("display") == "none" || style.get("visibility") == "hidden" {
            return;
        }
        let bounds = self.in_image(&element.get_bounding_client_rect());
        if is("svg") {
            let view_box = element.get_attribute("viewBox").map(|value| attribute("viewBox", &value));
            let _ = write!(
                self.shapes,
                "<svg{}{} overflow=\"visible\">",
                position(bounds),
                view_box.unwrap_or_default()
            );
            self.svg_children(element);
            self.shapes += "</svg>\n";
        } else if let Some(canvas) = element.dyn_ref::<HtmlCanvasElement>() {
            let pixels = canvas.to_data_url().unwrap_or_default();
            let _ = writeln!(self.shapes, "<image{}{}/>", position(bounds), attribute("href", &pixels));
        } else {
            self.frame(bounds, &style);
            if is(LOAD_BAR) {
                let filled = Rect { width: bounds.width * style.number("--load").min(1.0), ..bounds };
                self.rectangle(filled, bounds.height / 2.0, &attribute("fill", &style.get("color")));
            }
            self.children(element, bounds, &style);
        }
    }

    fn children(&mut self, element: &Element, bounds: Rect, style: &Style) {
        let clips = style.get("overflow-x") != "visible";
        if clips {
            // A nested viewport clips, and this view box keeps the coordinates.
            let view_box = [bounds.x, bounds.y, bounds.width, bounds.height].map(px).join(" ");
            let _ = write!(self.shapes, "<svg{} viewBox=\"{view_box}\">", position(bounds));
        }
        for child in std::iter::successors(element.first_child(), Node::next_sibling) {
            match child.dyn_ref::<Element>() {
                Some(child) => self.element(child),
                None if child.node_type() == Node::TEXT_NODE => self.text(&child, style),
                None => {}
            }
        }
        if clips {
            self.shapes += "</svg>\n";
        }
    }

    fn rectangle(&mut self, bounds: Rect, radius: f64, paint: &str) {
        if bounds.width > 0.0 && bounds.height > 0.0 {
            let _ =
                writeln!(self.shapes, "<rect{} rx=\"{}\"{paint}/>", position(bounds), px(radius.max(0.0)));
        }
    }

    /// Draws an element's background, border and outline.
    fn frame(&mut self, bounds: Rect, style: &Style) {
        let half_side = bounds.width.min(bounds.height) / 2.0;
        let is_round = style.get("border-bottom-left-radius").ends_with('%');
        let radius =
            if is_round { half_side } else { style.number("border-bottom-left-radius").min(half_side) };
        let background = style.get("background-color");
        if !background.ends_with(", 0, 0, 0)") {
            self.rectangle(bounds, radius, &attribute("fill", &background));
        }
        let mut stroke = |property: &str, outset: f64| {
            let (width, line) =
                (style.number(&format!("{property}-width")), style.get(&format!("{property}-style")));
            if width > 0.0 && line != "none" {
                let color = attribute("stroke", &style.get(&format!("{property}-color")));
                let dashes = if line == "dashed" { " stroke-dasharray=\"4 3\"" } else { "" };
                let paint = format!(" fill=\"none\"{color} stroke-width=\"{width}\"{dashes}");
                let (Rect { x, y, width, height }, margin) = (bounds, outset * width);
                let path = Rect {
                    x: x - margin,
                    y: y - margin,
                    width: width + 2.0 * margin,
                    height: height + 2.0 * margin,
                };
                self.rectangle(path, radius + margin, &paint);
            }
        };
        // An element of the map has either a whole border, or a rule above or below it.
        stroke("border-left", -0.5);
        stroke("outline", 0.5);
        if style.number("border-left-width") <= 0.0 {
            for (side, y) in [("top", bounds.y), ("bottom", bounds.y + bounds.height - 1.0)] {
                let rule = Rect { y, height: style.number(&format!("border-{side}-width")), ..bounds };
                self.rectangle(rule, 0.0, &attribute("fill", &style.get(&format!("border-{side}-color"))));
            }
        }
    }

    /// Draws a text node, line by line as the browser has wrapped it.
    fn text(&mut self, node: &Node, style: &Style) {
        let (range, mut offset) = (Range::new(), 0);
        let mut lines: Vec<(Rect, String)> = Vec::new();
        let content = node.text_content().unwrap_or_default();
        // Isolate marks have no position, so they wait for the next visible character.
        let mut marks: String = bidi::opening_mark(&content).into_iter().collect();
        for character in content.chars() {
            range.set_start(node, offset);
            offset += character.len_utf16() as u32;
            range.set_end(node, offset);
            let bounds = self.in_image(&range.bounds());
            match lines.last_mut() {
                _ if bidi::is_isolate_mark(character) => marks.push(character),
                _ if bounds.width <= 0.0 => {}
                Some((line, text)) if (bounds.y - line.y).abs() < line.height / 2.0 => {
                    let left = line.x.min(bounds.x);
                    (line.x, line.width) = (left, line.right().max(bounds.right()) - left);
                    text.extend(marks.drain(..).chain([character]));
                }
                _ => lines.push((bounds, marks.drain(..).chain([character]).collect())),
            }
        }
        bidi::continue_isolates(lines.iter_mut().map(|(_, text)| text));
        let font = attribute("fill", &style.get("color")) + &style.attributes(&["font-size", "font-weight"]);
        for (line, text) in lines {
            // The length keeps the text in its place in a viewer that has other fonts.
            let [x, y, length] = [line.x, line.y + line.height * ASCENT, line.width].map(px);
            let _ = writeln!(
                self.shapes,
                "<text x=\"{x}\" y=\"{y}\" textLength=\"{length}\" lengthAdjust=\"spacingAndGlyphs\" xml:space=\"preserve\"{font}>{}</text>",
                escape(&text)
            );
        }
    }

    /// Copies the shapes of an inline SVG, with their styles as attributes and with icons in place of references.
    fn svg_children(&mut self, parent: &Element) {
        for child in std::iter::successors(parent.first_element_child(), Element::next_element_sibling) {
            let (tag, paint) = (child.tag_name(), Style::of(&child).attributes(&SVG_PAINT));
            if tag == "g" {
                self.svg_children(&child);
            } else if let Some(reference) = child.get_attribute("href") {
                let icon = browser::document().get_element_by_id(reference.trim_start_matches('#'));
                let _ = write!(
                    self.shapes,
                    "<g{paint}>{}</g>",
                    icon.map(|icon| icon.inner_html()).unwrap_or_default()
                );
            } else {
                let geometry =
                    SVG_GEOMETRY.iter().filter_map(|name| Some(attribute(name, &child.get_attribute(name)?)));
                let _ = write!(self.shapes, "<{tag}{}{paint}/>", geometry.collect::<String>());
            }
        }
    }
}
