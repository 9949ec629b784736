//! Writes SVG elements, and fits text into a rectangle. A color is the name of a property in `tokens.css`.

use std::cell::RefCell;
use std::fmt::Write as _;

use netsplit_lab::present::export::poster::light_theme_value;
use netsplit_lab::stage::svg::{coordinate, escape, group, path_data};
use netsplit_lab::stage::{Figure, Font, Point, Rect, Shape, bidi};

/// The distance between two lines, as a multiple of the font size.
pub const LEADING: f64 = 1.22;
/// The size of the stage's smallest text, which these drawings share.
pub const LABEL_SIZE: f64 = 11.0;

pub const fn regular(size: f64) -> Font {
    Font { size, bold: false }
}

pub const fn bold(size: f64) -> Font {
    Font { size, bold: true }
}

pub const fn rect(x: f64, y: f64, width: f64, height: f64) -> Rect {
    Rect { x, y, width, height }
}

pub fn inset(area: Rect, x: f64, y: f64) -> Rect {
    rect(area.x + x, area.y + y, area.width - 2.0 * x, area.height - 2.0 * y)
}

/// Divides an area into `count` columns if it is wider than `aspect` times its height, and otherwise into rows.
pub fn divide(area: Rect, count: usize, aspect: f64) -> impl Iterator<Item = Rect> {
    const GAP: f64 = 8.0;
    let [column, row] = [area.width, area.height].map(|length| (length + GAP) / count as f64);
    (0..count).map(move |index| match area.width > aspect * area.height {
        true => Rect { x: area.x + column * index as f64, width: column - GAP, ..area },
        false => Rect { y: area.y + row * index as f64, height: row - GAP, ..area },
    })
}

/// Like [`Font::width`], but allows for East Asian characters and emoji, which are square.
pub fn text_width(font: Font, text: &str) -> f64 {
    font.width(text) + 0.45 * font.size * text.chars().filter(|it| *it >= '\u{2e80}').count() as f64
}

/// Splits text at spaces, except between a number and its unit.
fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in text.split_ascii_whitespace() {
        let is_unit =
            ["µs", "ms", "s", "min", "h"].contains(&word.trim_end_matches(['.', ',', ':', ';', ')']));
        match words.last_mut().filter(|last| is_unit && last.ends_with(|it: char| it.is_ascii_digit())) {
            Some(number) => number.extend([" ", word]),
            None => words.push(word.to_owned()),
        }
    }
    words
}

/// Breaks text into lines between words, and inside a word that is too long for a line.
pub fn wrap(font: Font, text: &str, width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in &words(&bidi::isolate(text.trim_ascii())) {
        let mut line = match lines.pop_if(|line| text_width(font, &format!("{line} {word}")) <= width) {
            Some(line) => line + " ",
            None => String::new(),
        };
        let is_too_long = text_width(font, word) > width;
        for character in word.chars() {
            if is_too_long && !line.is_empty() && text_width(font, &format!("{line}{character}")) > width {
                lines.push(std::mem::take(&mut line));
            }
            line.push(character);
        }
        lines.push(line);
    }
    bidi::continue_isolates(&mut lines);
    lines
}

pub struct Paragraph {
    pub text: String,
    pub font: Font,
    pub color: &'static str,
    pub space_above: f64,
}

impl Paragraph {
    pub fn new(text: &str, font: Font, color: &'static str) -> Self {
        Self { text: text.to_owned(), font, color, space_above: 0.0 }
    }

    pub fn after(self, space_above: f64) -> Self {
        Self { space_above, ..self }
    }

    fn scaled_font(&self, scale: f64) -> Font {
        Font { size: (self.font.size * scale).max(LABEL_SIZE), ..self.font }
    }

    pub fn height(&self, width: f64, scale: f64) -> f64 {
        let font = self.scaled_font(scale);
        self.space_above * scale + wrap(font, &self.text, width).len() as f64 * font.size * LEADING
    }
}

/// Caches [`light_theme_value`], which searches a style sheet. A video asks for a thousand colors per frame.
fn light_color(token: &str) -> &'static str {
    thread_local!(static COLORS: RefCell<Vec<(String, &'static str)>> = const { RefCell::new(Vec::new()) });
    COLORS.with_borrow_mut(|colors| match colors.iter().find(|(name, _)| name == token) {
        Some((_, value)) => *value,
        None => colors.push_mut((token.to_owned(), light_theme_value(token))).1,
    })
}

/// SVG elements in drawing order. All text is escaped.
#[derive(Default)]
pub struct Drawing {
    pub markup: String,
    /// Whether the colors follow the page's theme. A file has those of the light theme.
    pub is_themed: bool,
}

impl Drawing {
    fn color(&self, token: &str) -> String {
        match token {
            "none" => token.to_owned(),
            _ if self.is_themed => format!("var(--{token})"),
            _ => light_color(token).to_owned(),
        }
    }

    /// Enlarges what `draw` draws by `scale`. It is given `area` in its own coordinates, which start at zero.
    pub fn scaled(&mut self, area: Rect, scale: f64, draw: &mut dyn FnMut(&mut Self, Rect)) {
        let _ =
            write!(self.markup, "<g transform=\"translate({:.1} {:.1}) scale({scale:.3})\">", area.x, area.y);
        draw(self, rect(0.0, 0.0, area.width / scale, area.height / scale));
        self.markup += "</g>\n";
    }

    pub fn shapes(&mut self, shapes: &[Shape]) {
        self.markup += &group(shapes, &|color| self.color(color.token()));
    }

    fn path(&mut self, figure: &Figure, fill: &str, (stroke, width): (&str, f64), dashes: &str) {
        let (data, fill, stroke) = (path_data(figure), self.color(fill), self.color(stroke));
        let _ = write!(
            self.markup,
            "<path d=\"{data}\" fill=\"{fill}\" stroke=\"{stroke}\" stroke-width=\"{width}\" stroke-dasharray=\"{dashes}\"/>"
        );
    }

    /// Draws rounded rectangles. A `stroke` is a color and a width.
    pub fn boxes(&mut self, areas: &[Rect], radius: f64, fill: &str, stroke: (&str, f64)) {
        self.path(&Figure::Rects(areas.to_vec(), radius), fill, stroke, "none");
    }

    pub fn line(&mut self, points: &[Point], stroke: (&str, f64), dashes: &str) {
        self.path(&Figure::Paths(vec![points.to_vec()]), "none", stroke, dashes);
    }

    /// Fills a polygon whose corners are relative to `origin`.
    pub fn polygon(&mut self, origin: Point, corners: &[(f64, f64)], fill: &str) {
        let points = corners.iter().map(|(x, y)| Point { x: origin.x + x, y: origin.y + y });
        self.path(&Figure::Paths(vec![points.collect()]), fill, ("none", 0.0), "none");
    }

    /// Draws one line of text from its top left corner, and returns its width.
    pub fn text(&mut self, (x, y): (f64, f64), font: Font, color: &str, text: &str) -> f64 {
        let [x, y, size] = [x, y + font.size * 0.95, font.size].map(coordinate);
        let (weight, fill) = (if font.bold { 600 } else { 400 }, self.color(color));
        let _ = write!(
            self.markup,
            "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\" font-weight=\"{weight}\" fill=\"{fill}\">{}</text>",
            escape(&bidi::isolate(text))
        );
        text_width(font, text)
    }

    /// Draws paragraphs from the top of an area, and returns their height. They shrink as far as [`LABEL_SIZE`] to fit,
    /// and are then cut off with an ellipsis.
    pub fn paragraphs(&mut self, area: Rect, paragraphs: &[Paragraph]) -> f64 {
        let fits = |scale: &f64| {
            paragraphs.iter().map(|it| it.height(area.width, *scale)).sum::<f64>() <= area.height
        };
        let scale = (7..=20).rev().map(|step| f64::from(step) / 20.0).find(fits).unwrap_or(0.0);
        let mut y = area.y;
        for paragraph in paragraphs {
            let font = paragraph.scaled_font(scale);
            y += paragraph.space_above * scale;
            let room = ((area.bottom() - y) / (font.size * LEADING) + 0.01) as usize;
            let mut lines = wrap(font, &paragraph.text, area.width);
            if (1..lines.len()).contains(&room) {
                let last = &mut lines[room - 1];
                while text_width(font, last) + font.size > area.width && last.pop().is_some() {}
                last.push('…');
            }
            for line in lines.iter().take(room) {
                if bidi::is_right_to_left(&paragraph.text) {
                    self.markup += "<g text-anchor=\"end\">";
                    self.text((area.right(), y), font, paragraph.color, line);
                    self.markup += "</g>";
                } else {
                    self.text((area.x, y), font, paragraph.color, line);
                }
                y += font.size * LEADING;
            }
        }
        y - area.y
    }
}
