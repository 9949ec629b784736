//! The transparent buttons over the stage, one for each element that can be a subject.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::small;
use netsplit_lab::stage::Rect;

use super::View;
use crate::author::story_editor::entry::Edit;
use crate::author::story_editor::names::{group_label, label_of};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The space between an element and the edge of its button (px).
const MARGIN: f64 = 4.0;

impl View<'_> {
    /// Whether the stage is at rest at the selected moment. A screen's own map has its own buttons.
    fn can_pick(&self) -> bool {
        self.editor.selected_time() == Some(self.session.now())
            && !self.session.playback.playing
            && !self.cx.run.screen_layout.replaces_map
    }

    /// Renders the layer, which also keeps clicks from opening the fault menus.
    pub(super) fn picks(&self) -> El {
        let layer = el("div").class("author-picks");
        let Some(moment) = self.editor.moment().filter(|_| self.can_pick()) else { return layer };
        let renderer = &self.stages.stage.renderer;
        // Adjacent elements with the same id, such as the cells of a log, share a button.
        let mut areas: Vec<(&String, Rect, bool)> = Vec::new();
        for (id, area) in &renderer.picture().anchors {
            match areas.iter_mut().rfind(|(other, ..)| *other == id) {
                Some((_, run, _)) if run.grow(MARGIN).overlaps(*area) => *run = run.union(*area),
                earlier => {
                    let is_first = earlier.is_none();
                    areas.push((id, *area, is_first));
                }
            }
        }
        // Small elements lie on top of the boxes around them.
        small::sort_by_key(&mut areas, |(_, area, _)| u64::MAX - (area.width * area.height) as u64);
        let button = |(id, area, is_first): (&String, Rect, bool)| {
            let Rect { x, y, width, height } = renderer.camera.rect_to_screen(area).grow(MARGIN);
            let is_subject = moment.moment.spotlight.subjects.contains(id);
            let label = translate("author-pick", &[("name", self.subject_name(id))]);
            self.edit_button("", Edit::ToggleSubject(id.clone()))
                .attr("data-subject", id)
                .attr(
                    "data-css",
                    format!("left:{x:.0}px;top:{y:.0}px;width:{width:.0}px;height:{height:.0}px"),
                )
                .attr("aria-label", &label)
                .attr("title", label)
                .attr("aria-pressed", is_subject)
                .optional_attr("tabindex", (!is_first).then_some("-1"))
                .child((is_subject && is_first).then(|| icon("i-check", "")))
        };
        layer.children(areas.into_iter().map(button))
    }

    pub(super) fn subject_name(&self, id: &String) -> String {
        if let Some(name) = group_label(&self.cx.run.screen_layout.node_groups, id) {
            return name;
        }
        let picture = self.stages.stage.renderer.picture();
        let boxes = picture.boxes.iter().map(|it| (&it.id, &it.label));
        let mut named = boxes.chain(picture.targets.iter().map(|it| (&it.id, &it.name)));
        match named.find(|(other, name)| *other == id && !name.is_empty()) {
            _ if self.editor.nodes.contains(id) => id.clone(),
            Some((_, name)) => name.clone(),
            None => label_of(self.stages.stage.renderer.snapshot(), id)
                .unwrap_or_else(|| id.replace(['-', '_'], " ")),
        }
    }

    /// Whether a subject of the selected moment is missing from its picture.
    pub(super) fn is_absent(&self, id: &String) -> bool {
        let stage = self.stages.stage;
        self.can_pick()
            && stage.renderer.is_up_to_date(&stage.overlay.framing.spotlight)
            && !self.editor.nodes.contains(id)
            && !self.editor.removed_nodes.contains(id)
            && stage.renderer.picture().anchors.iter().all(|(other, _)| other != id)
    }
}
