//! Draws a design's parts and connections, as SVG and as a Mermaid flowchart.

use netsplit_sim::small;
use netsplit_stage::drawing::Drawing;
use netsplit_stage::{Align, Color, Font, Point, Rect, Size, bold, point, rect, regular};

use crate::batch::review::subject::Subject;
use crate::batch::review::text::message;
use crate::present::export::poster;

const TITLE_FONT: Font = bold(13.0);
const DETAIL_FONT: Font = regular(12.0);
const CARD_HEIGHT: f64 = 46.0;
const PADDING: f64 = 12.0;
const COLUMN_GAP: f64 = 64.0;
const ROW_GAP: f64 = 14.0;
const ARROW_LENGTH: f64 = 7.0;

pub(super) struct Map {
    /// Each part's title, and its product with the number of its instances.
    cards: Vec<[String; 2]>,
    connections: Vec<(usize, usize)>,
    columns: Vec<usize>,
}

impl Map {
    pub(crate) fn new(subject: &Subject) -> Self {
        let cards = subject.design.parts.iter().map(|part| {
            let detail = match subject.instances(part) {
                Some(count) => format!("{} × {count}", part.system),
                None => part.system.clone(),
            };
            [part.label().to_owned(), detail]
        });
        Self {
            cards: cards.collect(),
            connections: subject.connections.clone(),
            columns: subject.columns.clone(),
        }
    }

    pub(crate) fn mermaid(&self) -> String {
        // An entity code keeps a character from being read as Mermaid, Markdown or HTML.
        let escape = |text: &str| -> String {
            let is_plain = |it: char| it.is_alphanumeric() || " ×".contains(it);
            text.chars()
                .map(|it| if is_plain(it) { it.to_string() } else { format!("#{};", u32::from(it)) })
                .collect()
        };
        let cards = self.cards.iter().enumerate();
        let cards = cards.map(|(index, [title, detail])| {
            format!("  p{index}[\"{}<br>{}\"]\n", escape(title), escape(detail))
        });
        let arrows = self.connections.iter().map(|(from, to)| format!("  p{from} --> p{to}\n"));
        format!("```mermaid\nflowchart LR\n{}```\n", cards.chain(arrows).collect::<String>())
    }

    pub(crate) fn svg(&self) -> String {
        let (columns, routes) = self.routes();
        let (places, (width, height)) = self.place(&columns, &routes);
        let mut drawing = Drawing::default();
        for route in &routes {
            draw_arrow(&mut drawing, &route.iter().map(|slot| places[*slot]).collect::<Vec<_>>());
        }
        for ([title, detail], area) in self.cards.iter().zip(&places) {
            drawing.boxes(&[*area], 8.0, Some(Color::STAGE.into()), Some(Color::STRONG_LINE.stroke(1.0)));
            drawing.text(area.center().offset(0.0, -8.0), Align::Center, TITLE_FONT, Color::INK, title);
            drawing.text(area.center().offset(0.0, 9.0), Align::Center, DETAIL_FONT, Color::MUTED, detail);
        }
        let describe =
            |(from, to): &(usize, usize)| format!("{} → {}", self.cards[*from][0], self.cards[*to][0]);
        let description = self.connections.iter().map(describe).collect::<Vec<_>>().join("; ");
        poster::document(
            Size { width, height },
            &message("review-design"),
            &description,
            &[(point(0.0, 0.0), drawing.shapes().to_vec())],
        )
    }

    /// Returns the column of each *slot*, and the slots of each connection. The cards are the first slots. A connection
    /// gets a further one in each column that it crosses, so that it passes between the cards.
    fn routes(&self) -> (Vec<usize>, Vec<Vec<usize>>) {
        let mut columns = self.columns.clone();
        let mut routes = Vec::new();
        for &(from, to) in &self.connections {
            let first_new = columns.len();
            columns.extend(self.columns[from] + 1..self.columns[to]);
            routes.push([from].into_iter().chain(first_new..columns.len()).chain([to]).collect());
        }
        (columns, routes)
    }

    /// Returns the area of each slot, and the picture's size. A column is sorted by its neighbors on the left.
    fn place(&self, columns: &[usize], routes: &[Vec<usize>]) -> (Vec<Rect>, (f64, f64)) {
        let height_of = |slot: &usize| if *slot < self.cards.len() { CARD_HEIGHT } else { 0.0 };
        let slots_in = |column: usize| (0..columns.len()).filter(move |slot| columns[*slot] == column);
        let column_height =
            |column: usize| slots_in(column).map(|slot| height_of(&slot) + ROW_GAP).sum::<f64>();
        let count = columns.iter().max().map_or(0, |last| last + 1);
        let height = (0..count).map(column_height).fold(0.0, f64::max) + ROW_GAP;
        let mut places = vec![rect(0.0, 0.0, 0.0, 0.0); columns.len()];
        let mut x = 1.0;
        for column in 0..count {
            let mut slots: Vec<usize> = slots_in(column).collect();
            small::sort_by_key(&mut slots, |slot| {
                let links =
                    routes.iter().flat_map(|route| route.windows(2)).filter(|link| link.contains(slot));
                let neighbors = links.flatten().filter(|other| columns[**other] < column);
                let heights: Vec<u64> = neighbors.map(|other| places[*other].center().y as u64).collect();
                heights.iter().sum::<u64>().checked_div(heights.len() as u64).unwrap_or(0)
            });
            let cards = slots.iter().filter_map(|slot| self.cards.get(*slot));
            let widths = cards.map(|[title, detail]| TITLE_FONT.width(title).max(DETAIL_FONT.width(detail)));
            let width = widths.fold(0.0, f64::max) + 2.0 * PADDING;
            let mut y = (height - column_height(column) + ROW_GAP) / 2.0;
            for slot in slots {
                places[slot] = rect(x, y, width, height_of(&slot));
                y += height_of(&slot) + ROW_GAP;
            }
            x += width + COLUMN_GAP;
        }
        (places, (x - COLUMN_GAP + 1.0, height))
    }
}

/// Draws an arrow from the right of the first area, through the middle ones, to the left of the last.
fn draw_arrow(drawing: &mut Drawing, areas: &[Rect]) {
    let sides = |area: &Rect| [area.x, area.right()].map(|x| point(x, area.center().y));
    let points: Vec<Point> = areas.iter().flat_map(sides).collect();
    let path = &points[1..points.len() - 1];
    let tip = path[path.len() - 1];
    let direction = path[path.len() - 2].direction(path[path.len() - 1]);
    let [left, right] = [-3.5, 3.5].map(|across| tip.step(direction, -ARROW_LENGTH, across));
    drawing.lines(vec![path.to_vec()], Color::STRONG_LINE.stroke(1.2));
    drawing.polygons(vec![vec![tip, left, right]], Color::STRONG_LINE.into());
}
