//! The controls of a map that is larger than its viewport.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::design::Part;

use crate::build::design::model::BuildMsg;
use crate::build::design::page::Page;
use crate::build::design::status::Status;
use crate::ui::browser;
use crate::ui::widgets::controls::{dropdown, input_value, option};
use crate::ui::widgets::dom::{El, el};

/// Renders a list that scrolls to a part, and the checkbox with which `build.css` shrinks the map to fit.
pub(super) fn overview(page: &Page<'_>, status: &Status) -> El {
    let (label, selected) = (translate("build-go-to-part", &[]), page.editor.selected.as_ref());
    let choice =
        |part: &Part| option(part.name.clone(), part.label().to_owned(), selected == Some(&part.name));
    let go_to_part = page.dispatch.reform(|event| {
        let name = input_value(&event);
        browser::scroll_all_into_view(&format!(".build-card[data-part='{name}']"));
        BuildMsg::SelectEndpoint(name, None).into()
    });
    let parts = el("select")
        .class("select sm")
        .attr("aria-label", &label)
        .on_change(go_to_part)
        .child(option(String::new(), label, selected.is_none()).bool_attr("disabled", true))
        .children(status.design.parts.iter().map(choice));
    let fit = el("label").child(el("input").attr("type", "checkbox")).child(raw_message("build-overview"));
    el("div").class("build-overview").child(dropdown("pick", parts)).child(fit)
}
