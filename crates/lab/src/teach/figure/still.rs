//! Exports a figure as a still picture, for readers who cannot run it.

use netsplit_stage::drawing::{Drawing, Paragraph};
use netsplit_stage::svg::escape;
use netsplit_stage::{Align, Color, Size, bold, point, rect, regular};

use super::canvas::Canvas;
use super::player::Player;
use crate::i18n::labels;
use crate::i18n::text::translate;
use crate::present::export::poster;

/// The size of the picture above the caption and the numbers.
const SIZE: (f64, f64) = (720.0, 240.0);
const MARGIN: f64 = 14.0;
const FOOTER_HEIGHT: f64 = 28.0;

/// Draws the figure at its cursor as an SVG file. If there is a `url`, the picture links to it.
pub fn still_svg(player: &mut Player, url: Option<&str>) -> String {
    let (width, height) = SIZE;
    let mut canvas = Canvas::default();
    canvas.update(player, width, height);
    let mut layers = canvas.layers();
    layers.push((point(0.0, 0.0), canvas.messages(player, true)));

    let mut drawing = Drawing::default();
    let caption = player.caption().unwrap_or_default();
    let caption = format!("{} {}", caption.text, caption.rule).trim().to_owned();
    let area = rect(MARGIN, height + 4.0, width - 2.0 * MARGIN, height);
    let paragraph = (!caption.is_empty()).then(|| Paragraph::new(&caption, regular(13.0), Color::INK));
    let y = area.y + drawing.paragraphs(area, paragraph.as_slice()) + FOOTER_HEIGHT / 2.0;
    let options = player.controls().iter().zip(player.options());
    let settings =
        options.map(|(control, option)| (control.label.clone(), control.options[*option].0.clone()));
    let pressed = player.figure().buttons.first().filter(|_| player.is_edited());
    let pressed = pressed.map(|button| (translate("figure-page-after", &[]), button.label.clone()));
    let numbers = player.numbers().into_iter().map(|it| ((it.label, it.text), it.is_bad));
    let mut x = MARGIN;
    for ((label, value), is_bad) in pressed.into_iter().chain(settings).map(|it| (it, false)).chain(numbers) {
        let ink = if is_bad { Color::BAD } else { Color::INK };
        for (text, font, color, gap) in
            [(label, regular(12.0), Color::MUTED, 6.0), (value, bold(12.0), ink, 18.0)]
        {
            drawing.text(point(x, y), Align::Left, font, color, &text);
            x += font.width(&text) + gap;
        }
    }
    let invitation = translate("figure-run", &[]);
    if url.is_some() && x + regular(12.0).width(&invitation) < width - MARGIN {
        drawing.text(point(width - MARGIN, y), Align::Right, regular(12.0), Color::ACCENT, &invitation);
    }
    layers.push((point(0.0, 0.0), drawing.shapes().to_vec()));

    let size = Size { width, height: y + FOOTER_HEIGHT / 2.0 };
    let svg =
        poster::document(size, &player.title(), &format!("{}. {caption}", canvas.description()), &layers);
    let link = |url| {
        format!(
            "<a href=\"{}\"><rect width=\"100%\" height=\"100%\" opacity=\"0\"/></a>\n</svg>",
            escape(url)
        )
    };
    url.map_or_else(|| svg.clone(), |url| svg.replace("</svg>", &link(url)))
}

impl Player {
    /// The scenario's title, or else the name of its system.
    pub fn title(&self) -> String {
        let title = Some(self.run.document().title.clone()).filter(|title| !title.is_empty());
        title.unwrap_or_else(|| labels::system_name(self.run.instance().algorithm()))
    }
}
