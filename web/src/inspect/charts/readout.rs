//! Moves the readout, a vertical line at which all charts show their values. It follows the pointer, and the
//! arrow keys move it while a chart has focus.

use web_sys::Element;
use yew::prelude::*;

use super::model::{ChartMsg, Readout};
use super::window::{PLOT_LEFT, PLOT_RIGHT, TimeWindow};
use crate::session::intent::Intent;
use crate::ui::widgets::dom::El;

/// The width of a chart in SVG units.
const VIEW_BOX_WIDTH: f64 = 344.0;

fn enclosing_chart(target: Option<Element>) -> Option<Element> {
    target.and_then(|target| target.closest("svg").ok().flatten())
}

/// Adds the pointer and keyboard listeners to the element that contains the charts. `bucket_ns` is the
/// time that one sample covers.
pub fn attach_listeners(
    container: El,
    dispatch: &Callback<Intent>,
    window: &TimeWindow,
    bucket_ns: u64,
) -> El {
    let TimeWindow { from, to, now, readout_time, .. } = *window;
    let bucket_ns = bucket_ns.max(1);
    // Each sample is drawn at the center of its bucket.
    let snap_to_bucket =
        move |time: u64| time.clamp(from, to.saturating_sub(1)) / bucket_ns * bucket_ns + bucket_ns / 2;
    let on_pointer_move = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            let readout = enclosing_chart(event.target_dyn_into()).map(|chart| {
                let bounds = chart.get_bounding_client_rect();
                let x =
                    (f64::from(event.client_x()) - bounds.left()) * VIEW_BOX_WIDTH / bounds.width().max(1.0);
                let share = ((x - PLOT_LEFT) / (PLOT_RIGHT - PLOT_LEFT)).clamp(0.0, 1.0);
                Readout {
                    time: snap_to_bucket(from + ((to - from) as f64 * share) as u64),
                    chart_id: String::new(),
                }
            });
            dispatch.emit(ChartMsg::SetReadout(readout).into());
        })
    };
    let on_pointer_leave = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: PointerEvent| dispatch.emit(ChartMsg::SetReadout(None).into()))
    };
    let dispatch = dispatch.clone();
    let on_key_down = Callback::from(move |event: KeyboardEvent| {
        let chart_id =
            enclosing_chart(event.target_dyn_into()).and_then(|chart| chart.get_attribute("data-chart"));
        let Some(chart_id) = chart_id else { return };
        let key = event.key();
        if key == "Escape" && readout_time.is_some() {
            event.prevent_default();
            return dispatch.emit(ChartMsg::SetReadout(None).into());
        }
        let time = readout_time.unwrap_or(now);
        let time = match key.as_str() {
            "ArrowLeft" => time.saturating_sub(bucket_ns),
            "ArrowRight" => time + bucket_ns,
            "Home" => from,
            "End" => now,
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(ChartMsg::SetReadout(Some(Readout { time: snap_to_bucket(time), chart_id })).into());
    });
    container.on_hover(on_pointer_move, on_pointer_leave).on_key_down(on_key_down)
}
