//! Answers the requests of the script that shows the figures.

use std::cell::RefCell;

use netsplit_lab::scenario::json;
use netsplit_lab::small::Map;
use netsplit_lab::teach::figure::{Block, Input};
use netsplit_lab::teach::scorecard::reason;
use netsplit_on_demand::{on_demand, part};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

use super::replies::{self, OpenFigure};
use super::{needs, scorecard};
use crate::session::loading::interpreter;
use crate::ui::language;

thread_local! {
    /// The open figures, by the ids that the script has given them.
    static FIGURES: RefCell<Map<u64, OpenFigure>> = const { RefCell::new(Map::new()) };
}

/// Answers one request.
#[wasm_bindgen]
pub fn figure_request(request: &str) -> String {
    on_demand!(part::FIGURE, {
        let request = json::parse(request).unwrap_or_default();
        json::compact(&FIGURES.with_borrow_mut(|figures| answer(figures, &request)))
    })
}

fn answer(figures: &mut Map<u64, OpenFigure>, request: &Value) -> Value {
    let (id, source) = (request["id"].as_u64().unwrap_or(0), request["source"].as_str().unwrap_or_default());
    let index = |name: &str| request[name].as_u64().unwrap_or(0) as usize;
    let input = match request["type"].as_str().unwrap_or_default() {
        "needs" => {
            language::apply_locale();
            interpreter::install_in_worker();
            return json!({"parts": match request["for"].as_str() {
                Some("reason") => needs::missing_for_reason(source),
                _ => needs::missing_parts(source, request["untilInput"] == true),
            }});
        }
        "measure" => return on_demand!(part::SCORECARD, scorecard::measure(source, index("cell"))),
        "reason" => return on_demand!(part::SCORECARD_REASON, reason(source).into()),
        "open" if Block::parse(source).is_ok_and(|block| block.is_scorecard()) => {
            return on_demand!(part::SCORECARD, scorecard::open(source));
        }
        "open" => {
            return match Block::parse(source).and_then(|block| block.open()) {
                Ok(player) => {
                    let reply = replies::outline(&player);
                    figures.insert(id, OpenFigure::new(player));
                    reply
                }
                Err(mistakes) => replies::mistakes(&mistakes),
            };
        }
        "close" => {
            figures.remove(&id);
            return Value::Null;
        }
        "press" => Some(Input::Press(index("button"))),
        "choose" => Some(Input::Choose { control: index("control"), option: index("option") }),
        "click" => Some(Input::Click(index("node") as u32)),
        "start-over" => Some(Input::StartOver),
        _ => None,
    };
    figures.get_mut(&id).map_or(Value::Null, |figure| figure.frame(input, request))
}
