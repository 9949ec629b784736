//! Renders each endpoint's measured and simulated latency, and the conclusion from them.

use netsplit_lab::batch::trace_import::{EndpointRow, Percentiles};
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::design::Origin;

use super::{View, message, scroller};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::{decorative_svg, icon};
use crate::ui::widgets::svg::rect;

/// The position of the highest p99 in the column of ranges (px).
const RANGE_WIDTH: f64 = 178.0;

pub(super) fn table(view: &View<'_>) -> El {
    let rows = &view.report.endpoints;
    let latencies = rows.iter().flat_map(|row| [Some(row.measured), row.simulated]).flatten();
    let scale = RANGE_WIDTH / latencies.fold(0.001, |highest, it| it.p99_ms.max(highest));
    let group =
        |span: u64, label: &'static str| el("th").attr("colspan", span).child(el("span").child(label));
    let groups = el("tr")
        .child(el("td").attr("colspan", "3").child(message("h2", "import-page-match")))
        .children([group(2, "p50"), group(3, "p99"), group(1, raw_message("import-page-range"))]);
    let (measured, simulated) = ("import-page-measured", "import-page-simulated");
    let ids = [
        "import-page-service",
        "import-page-endpoint",
        "import-page-calls",
        measured,
        simulated,
        measured,
        simulated,
        "import-page-difference",
    ];
    let columns = el("tr")
        .children(ids.map(|id| message("th", id).attr("scope", "col")))
        .child(el("td").children([measured, simulated].map(|id| message("i", id))));
    let body = rows.iter().enumerate().map(|(index, endpoint)| {
        let is_repeated = index > 0 && rows[index - 1].part == endpoint.part;
        let service = el("span")
            .optional_attr("class", is_repeated.then_some("sr"))
            .child(view.part_label(&endpoint.part));
        el("tr").child(el("td").child(service)).child(cells(view, endpoint, scale))
    });
    let table = el("table").child(el("thead").child(groups).child(columns)).child(el("tbody").children(body));
    scroller("import-latency", "import-page-match").child(table)
}

fn cells(view: &View<'_>, row: &EndpointRow, scale: f64) -> El {
    let name = row.name.as_deref().unwrap_or(raw_message("import-page-consumer"));
    let method = name
        .split_once(' ')
        .map(|(word, _)| word)
        .filter(|word| word.bytes().all(|it| it.is_ascii_uppercase()));
    let (method, path) = name.split_at(method.map_or(0, str::len));
    let absent = if view.report.verdict.is_some() { "–" } else { "…" };
    let time =
        |ms: Option<f64>| ms.map_or_else(|| absent.to_owned(), |ms| format::duration((ms * 1e6) as u64));
    let [is_median_off, is_tail_off] = row
        .differences()
        .unwrap_or_default()
        .map(|percent| percent.unsigned_abs() > Origin::TOLERANCE_PERCENT);
    let cell = |class: &'static str, is_off: bool, text: String| {
        el("td")
            .class(if is_off { "import-off" } else { class })
            .child(is_off.then(|| icon("i-warn", "i14")))
            .child(text)
    };
    let difference = row.differences().map_or_else(
        || absent.to_owned(),
        |[_, p99]| {
            let sign = match p99 {
                ..0 => "−",
                0 => "",
                1.. => "+",
            };
            sign.to_owned()
                + &translate("share-in-percent", &[("percent", format::count(p99.unsigned_abs().into()))])
        },
    );
    let bar = |y: f64, it: Percentiles| {
        rect("", it.p50_ms * scale, y, ((it.p99_ms - it.p50_ms) * scale).max(3.0), "4".to_owned())
            .attr("rx", "2")
    };
    let ranges = decorative_svg("-1 0 184 14", String::new())
        .child(bar(1.5, row.measured))
        .child(row.simulated.map(|it| bar(8.5, it)));
    fragment().children([
        el("th").attr("scope", "row").child(el("small").child(method.to_owned())).child(path.to_owned()),
        cell("import-quiet", false, format::count(row.calls as u64)),
        cell("", false, time(Some(row.measured.p50_ms))),
        cell("import-simulated", is_median_off, time(row.simulated.map(|it| it.p50_ms))),
        cell("", false, time(Some(row.measured.p99_ms))),
        cell("import-simulated", false, time(row.simulated.map(|it| it.p99_ms))),
        cell("import-quiet", is_tail_off, difference),
        el("td").child(ranges),
    ])
}

pub(super) fn verdict(view: &View<'_>) -> El {
    let line = el("p").class("import-verdict").attr("role", "status");
    let Some(verdict) = view.report.verdict.as_ref().filter(|_| view.import.unchecked_draft().is_none())
    else {
        return line.child(message("span", "import-page-simulating"));
    };
    let sign = if verdict.is_match { icon("i-ok", "c-ok") } else { icon("i-warn", "c-warn") };
    line.child(el("b").child(sign).child(&verdict.headline))
        .child(" ")
        .child(el("span").child(&verdict.detail))
}
