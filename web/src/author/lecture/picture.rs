//! Saves one slide as a file that is named after its story.

use netsplit_lab::stage::Size;

use super::entry::ImageFormat;
use super::slide::{Composer, Content, PIXEL_RATIO, SIZE};
use crate::session::context::Context;
use crate::session::context::export::report_export;
use crate::session::run::title::run_title;
use crate::ui::browser;
use crate::ui::util::format::file_stem;
use crate::workbench::stage::model::StageState;

pub fn save(cx: &mut Context, svg: &str, content: Content, is_replay: bool, format: ImageFormat) {
    let suffix = match content {
        Content::Title => String::new(),
        Content::Caption(cue) => format!("-{}", cue.index + 1),
        Content::Question(index) | Content::Answer(index) => format!("-{}-question", index + 1),
        Content::Ending => "-end".to_owned(),
    };
    let act = if is_replay { "-fix" } else { "" };
    let extension = if format == ImageFormat::Png { "png" } else { "svg" };
    let name = format!("{}{act}{suffix}.{extension}", file_stem(&run_title(&cx.run).title));
    let is_saved = match format {
        ImageFormat::Png => {
            browser::download_svg_as_png(svg, Size { width: SIZE.0, height: SIZE.1 }, PIXEL_RATIO, &name)
        }
        ImageFormat::Svg => browser::download_text(svg, &name, "image/svg+xml"),
    };
    report_export(cx, is_saved, &name);
}

/// Returns the text that goes with the open run's cursor. The workbench has a caption only exactly at a moment.
pub fn current_content(cx: &Context) -> Content {
    let Some(session) = &cx.run.session else { return Content::Title };
    let narrates = cx.ui.narrates(&cx.run);
    let is_at_moment = session.moment_at_cursor().is_some() && !session.differs_from_story();
    match session.current_moment() {
        _ if narrates && session.finished() => Content::Ending,
        Some(cue) if narrates || is_at_moment => Content::Caption(cue),
        _ => Content::Title,
    }
}

/// Saves the open run at its cursor, as the user has arranged it.
pub fn save_current(stage: &StageState, cx: &mut Context, format: ImageFormat) {
    let Some(session) = &cx.run.session else { return };
    let (content, mut composer) = (current_content(cx), Composer::new(run_title(&cx.run).title));
    composer.capture(session, content, 0.0);
    let (pane, on_screen) = (&mut composer.panes[0], stage.renderer.options());
    pane.options.moved_nodes.clone_from(&on_screen.moved_nodes);
    if content == Content::Title {
        pane.snapshot = stage.renderer.snapshot().clone();
        pane.options.spotlight = stage.overlay.framing.spotlight.clone();
        pane.options.hides_board = stage.board.is_folded;
    }
    let svg = composer.compose(session, content, None);
    save(cx, &svg, content, false, format);
}
