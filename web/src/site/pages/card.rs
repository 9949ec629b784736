//! A scenario's card in the gallery.

use netsplit_lab::i18n::text::translate;
use yew::prelude::*;

use super::PageMsg;
use super::gallery_index::GalleryItem;
use crate::session::navigation::story_link::story_url;
use crate::ui::widgets::icons::icon;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub entry: GalleryItem,
    /// The thumbnail as markup, once it has loaded.
    pub thumbnail: Option<AttrValue>,
    /// Whether to show the scenario's description below its title.
    pub show_notes: bool,
    pub dispatch: Callback<PageMsg>,
}

/// Returns a click handler that opens a scenario in place. Clicks with a modifier key or another mouse button
/// are left to the browser, so that "open in new tab" works.
pub fn open_on_click(dispatch: &Callback<PageMsg>, id: &str) -> Callback<MouseEvent> {
    let (dispatch, id) = (dispatch.clone(), id.to_owned());
    Callback::from(move |event: MouseEvent| {
        let is_primary_button = event.button() == 0;
        let has_modifier = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
        if is_primary_button && !has_modifier {
            event.prevent_default();
            dispatch.emit(PageMsg::OpenScenario(id.clone()));
        }
    })
}

/// A link to a scenario with its thumbnail, plus a sweep button if it is meant to be run with many seeds.
#[component]
pub fn Card(props: &Props) -> Html {
    let Props { entry, thumbnail, show_notes, dispatch } = props;
    let sweep_button = entry.suggests_sweep().then(|| {
        let id = entry.id.to_owned();
        let args = [("title", entry.title.to_owned())];
        html! {
            <button class="btn line sm" aria-label={translate("gallery-seeds-of", &args)}
                onclick={dispatch.reform(move |_| PageMsg::SweepScenario(id.clone()))}>
                {icon("i-seeds", "i16").build()}{translate("gallery-seeds", &[])}
            </button>
        }
    });
    html! {
        <>
            <a class="scene" href={story_url(entry.id)} data-scenario={entry.id}
                onclick={open_on_click(dispatch, entry.id)}>
                <span class="frame">{for thumbnail.clone().map(Html::from_html_unchecked)}</span>
                <b>{entry.title}</b>
                if *show_notes { <span class="notes">{entry.notes}</span> }
                <small>
                    {&entry.system_label}
                    <span>{for entry.icons.iter().map(|id| icon(id, "i16").build())}</span>
                </small>
            </a>
            {for sweep_button}
        </>
    }
}
