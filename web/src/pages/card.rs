//! A scenario's card in the gallery.

use netsplit_lab::text::say;
use yew::prelude::*;

use super::PageMsg;
use super::gallery_index::GalleryItem;
use crate::widgets::icons::icon;

/// What a card is made of.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The scenario.
    pub entry: GalleryItem,
    /// Its picture, once it is there.
    pub thumbnail: Option<AttrValue>,
    /// Its notes are shown as well.
    pub show_notes: bool,
    /// Hears what is to be done with it.
    pub dispatch: Callback<PageMsg>,
}

/// Opens a scenario where a plain click asks for it; any other click is the browser's, which knows tabs and windows.
pub fn open_on_click(dispatch: &Callback<PageMsg>, id: &str) -> Callback<MouseEvent> {
    let (dispatch, id) = (dispatch.clone(), id.to_owned());
    Callback::from(move |event: MouseEvent| {
        if event.button() == 0
            && !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key())
        {
            event.prevent_default();
            dispatch.emit(PageMsg::OpenScenario(id.clone()));
        }
    })
}

/// A card.
#[component]
pub fn Card(props: &Props) -> Html {
    let Props { entry, thumbnail, show_notes, dispatch } = props;
    let seeds = entry.suggests_sweep().then(|| {
        let id = entry.id.to_owned();
        let args = [("title", entry.title.to_owned())];
        html! {
            <button class="btn line sm" aria-label={say("gallery-seeds-of", &args)}
                onclick={dispatch.reform(move |_| PageMsg::SweepScenario(id.clone()))}>
                {icon("i-seeds", "i16").build()}{say("gallery-seeds", &[])}
            </button>
        }
    });
    html! {
        <>
            <a class="scene" href={format!("?scenario={}", entry.id)} data-scenario={entry.id} onclick={open_on_click(dispatch, entry.id)}>
                <span class="frame">{for thumbnail.clone().map(Html::from_html_unchecked)}</span>
                <b>{entry.title}</b>
                if *show_notes { <span class="notes">{entry.notes}</span> }
                <small>{&entry.system_label}<span>{for entry.icons.iter().map(|id| icon(id, "i16").build())}</span></small>
            </a>
            {for seeds}
        </>
    }
}
