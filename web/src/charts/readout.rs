//! Reading the charts' values at an instant: by pointer, and with the arrow keys where a chart has the focus.

use web_sys::Element;
use yew::prelude::*;

use super::model::{ChartMsg, Readout};
use super::view::{PLOT_X_RANGE, TimeWindow};
use crate::app::msg::Msg;
use crate::widgets::dom::El;

/// Width of a chart's own coordinates.
const WIDTH: f64 = 344.0;

fn chart(target: Option<Element>) -> Option<Element> {
    target.and_then(|target| target.closest("svg").ok().flatten())
}

/// Lets the charts in this element be read.
pub fn attach_listeners(charts: El, dispatch: &Callback<Msg>, span: &TimeWindow, bucket: u64) -> El {
    let TimeWindow { from, to, now, readout_time: read, .. } = *span;
    let bucket = bucket.max(1);
    // Where a value stands: in the middle of its bucket.
    let middle = move |at: u64| at.clamp(from, to.saturating_sub(1)) / bucket * bucket + bucket / 2;
    let moved = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            let read = chart(event.target_dyn_into()).map(|chart| {
                let place = chart.get_bounding_client_rect();
                let x = (f64::from(event.client_x()) - place.left()) * WIDTH / place.width().max(1.0);
                let share = ((x - PLOT_X_RANGE.0) / (PLOT_X_RANGE.1 - PLOT_X_RANGE.0)).clamp(0.0, 1.0);
                Readout { time: middle(from + ((to - from) as f64 * share) as u64), chart_id: String::new() }
            });
            dispatch.emit(ChartMsg::SetReadout(read).into());
        })
    };
    let out = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: PointerEvent| dispatch.emit(ChartMsg::SetReadout(None).into()))
    };
    let dispatch = dispatch.clone();
    let key = Callback::from(move |event: KeyboardEvent| {
        let id = chart(event.target_dyn_into()).and_then(|chart| chart.get_attribute("data-chart"));
        let Some(id) = id else { return };
        let key = event.key();
        if key == "Escape" && read.is_some() {
            event.prevent_default();
            return dispatch.emit(ChartMsg::SetReadout(None).into());
        }
        let at = read.unwrap_or(now);
        let at = match key.as_str() {
            "ArrowLeft" => at.saturating_sub(bucket),
            "ArrowRight" => at + bucket,
            "Home" => from,
            "End" => now,
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(ChartMsg::SetReadout(Some(Readout { time: middle(at), chart_id: id })).into());
    });
    charts.on_hover(moved, out).on_key_down(key)
}
