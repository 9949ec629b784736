//! The dashboard's dialog: a larger panel, its data as tables, and Prometheus's settings.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::monitoring::RuleWarning;
use netsplit_lab::scenario::monitoring::{self, RuleGroup};
use netsplit_lab::small::sort_by_key;
use yew::prelude::*;

use super::alerts::{AlertHistory, changes, details};
use super::chart::chart;
use super::drawing::MAX_SERIES;
use super::editor::{code_field, error_line, query_editor, query_options};
use super::entry::{DashboardMsg, Setting};
use super::plot::Plot;
use super::settings::{INTERVALS, RULE_COLUMNS};
use super::view::Page;
use crate::ui::util::format;
use crate::ui::widgets::controls::input_value;
use crate::ui::widgets::dom::{El, el, fragment};

/// The most rows in a table.
const MAX_ROWS: usize = 120;

pub fn body(page: &Page<'_>) -> Option<El> {
    if !page.is_dialog_open() {
        return None;
    }
    let can_edit = page.ui.options.editable && page.ui.lesson.is_none();
    let body = el("div")
        .class("body")
        .child(query_editor(page))
        .child(chart(page))
        .child(query_options(page))
        .child(el("p").class("hint").child(raw_message("dashboard-rate-interval")))
        .child(value_table(&page.state.plot))
        .child(alert_table(&page.state.alerts))
        .child(details_table(&page.state.alerts))
        .child(settings(page, can_edit));
    Some(fragment().child(body).child(can_edit.then(|| footer(page))))
}

/// Renders a collapsed table whose first column is the time.
fn table(title_id: &'static str, columns: Vec<String>, rows: impl Iterator<Item = (u64, Vec<String>)>) -> El {
    let heading = |scope: &'static str, text: String| el("th").attr("scope", scope).child(text);
    let columns = [raw_message("dashboard-time").to_owned()].into_iter().chain(columns);
    let row = |(time, cells): (u64, Vec<String>)| {
        el("tr")
            .child(heading("row", format::time(time)))
            .children(cells.iter().map(|cell| el("td").child(cell)))
    };
    let table = el("table")
        .child(el("thead").child(el("tr").children(columns.map(|name| heading("col", name)))))
        .child(el("tbody").children(rows.take(MAX_ROWS).map(row)));
    let title = raw_message(title_id);
    let scroller =
        el("div").attr("tabindex", "0").attr("role", "group").attr("aria-label", title).child(table);
    el("details").child(el("summary").child(title)).child(scroller)
}

fn value_table(plot: &Plot) -> El {
    let lines = plot.lines.iter().take(MAX_SERIES);
    let mut series: Vec<_> =
        lines.map(|line| (plot.short_name(line), &line.points, plot.query_sampling.step)).collect();
    if !plot.truth.is_empty() {
        series.push((raw_message("dashboard-really").to_owned(), &plot.truth, plot.truth_sampling.step));
    }
    let row = |time: u64| {
        let cells = series.iter().map(|(_, points, step)| {
            let index = points.binary_search_by_key(&(time - time % step), |(time, _)| *time);
            plot.format(index.ok().map(|index| points[index].1))
        });
        (time, cells.collect())
    };
    let sampling = plot.query_sampling;
    let times = std::iter::successors(Some(sampling.to), |time| time.checked_sub(sampling.step));
    table("dashboard-values", series.iter().map(|(name, ..)| name.clone()).collect(), times.map(row))
}

fn alert_table(alerts: &[AlertHistory]) -> Option<El> {
    let mut rows = Vec::new();
    for alert in alerts.iter().flat_map(|history| &history.periods) {
        let name = format!("{}{}", alert.name, alert.labels);
        rows.extend(
            changes(alert).into_iter().map(|(time, state)| (time, vec![name.clone(), state.to_owned()])),
        );
    }
    sort_by_key(&mut rows, |(time, _)| *time);
    let columns = ["dashboard-rule-name", "dashboard-state"].map(|id| raw_message(id).to_owned());
    (!rows.is_empty()).then(|| table("dashboard-history", columns.to_vec(), rows.into_iter().rev()))
}

/// Renders each alert with its state, labels and annotations. The active ones come first, and then the latest.
fn details_table(alerts: &[AlertHistory]) -> Option<El> {
    let mut periods: Vec<_> = alerts.iter().flat_map(|history| &history.periods).collect();
    sort_by_key(&mut periods, |period| period.pending_at);
    sort_by_key(&mut periods, |period| u64::from(period.ended_at.is_none()));
    let rows = periods.iter().rev().map(|period| {
        let mut state = changes(period).last().map_or("", |(_, state)| state).to_owned();
        if let Some(end) = period.ended_at {
            state = translate("dashboard-ended-at", &[("state", state), ("time", format::time(end))]);
        }
        (period.pending_at, vec![period.name.clone(), state, details(period)])
    });
    let columns =
        ["dashboard-rule-name", "dashboard-state", "dashboard-details"].map(|id| raw_message(id).to_owned());
    (!periods.is_empty())
        .then(|| table("dashboard-alerts", columns.to_vec(), rows).class("alert-details").attr("open", ""))
}

/// Renders a group from a rule file, collapsed. Its rules cannot be edited.
fn rule_group(group: &RuleGroup, warnings: &[RuleWarning]) -> El {
    let rules = group.rules.iter().map(|rule| {
        let warnings = warnings.iter().filter(|warning| warning.rule == rule.name());
        fragment()
            .child(
                el("p")
                    .child(el("b").child(rule.name().to_owned()))
                    .child(" ")
                    .child(el("code").child(&rule.expr)),
            )
            .children(warnings.map(|warning| el("p").class("dashboard-error").child(&warning.reason)))
    });
    let title = translate(
        "dashboard-rule-group",
        &[("name", group.name.clone()), ("count", group.rules.len().to_string())],
    );
    el("details").class("rule-group").child(el("summary").child(title)).children(rules)
}

fn settings(page: &Page<'_>, can_edit: bool) -> El {
    let form = &page.state.form;
    let field = |setting: Setting, (name, label_id): (&'static str, &'static str), text: &String| {
        let is_invalid = form.error.as_ref().is_some_and(|error| error.field == Some(setting));
        let edit = move |event: InputEvent| DashboardMsg::EditSetting(setting, input_value(&event)).into();
        let input = code_field(el("input"))
            .class("box")
            .bool_attr("readonly", !can_edit)
            .attr("aria-invalid", is_invalid)
            .optional_attr("aria-describedby", is_invalid.then_some("settings-error"))
            .value(text)
            .on_input(page.dispatch.reform(edit));
        el("label")
            .child(el("span").child(raw_message(label_id)).child(" ").child(el("code").child(name)))
            .child(input)
    };
    let intervals = form
        .intervals
        .iter()
        .enumerate()
        .map(|(index, text)| field(Setting::Interval(index), INTERVALS[index], text));
    let buckets = field(Setting::Buckets, ("buckets", "dashboard-buckets"), &form.buckets);
    let rules = form.rules.iter().enumerate().map(|(row, texts)| {
        let columns = texts.iter().enumerate();
        el("div")
            .class("alert-rule")
            .attr("role", "group")
            .attr("aria-label", &texts[0])
            .children(
                columns
                    .map(|(column, text)| field(Setting::Rule { row, column }, RULE_COLUMNS[column], text)),
            )
            .child(can_edit.then(|| {
                page.icon_button("i-x", "dashboard-rule-remove", DashboardMsg::RemoveRule(row))
                    .removes_entry()
            }))
    });

    let recording_rules = form
        .recording_rules
        .iter()
        .map(|rule| el("p").child(el("code").child(format!("{} = {}", rule.record, rule.expr))));
    el("div")
        .class("dashboard-settings")
        .child(el("h3").child(raw_message("dashboard-settings")))
        .child(el("div").class("dashboard-intervals").children(intervals).child(buckets))
        .child(el("h3").child(raw_message("dashboard-rules")))
        .child(el("p").class("hint").child(raw_message("dashboard-rules-hint")))
        .children(recording_rules)
        .children(rules)
        .child(can_edit.then(|| page.button("btn sm line", "dashboard-rule-add", DashboardMsg::AddRule)))
        .children(page.state.config.groups.iter().map(|group| rule_group(group, &page.state.rule_warnings)))
}

fn footer(page: &Page<'_>) -> El {
    let can_remove = page.run.scenario.system.algorithm != monitoring::SYSTEM;
    el("footer")
        .child(page.state.form.error.as_ref().map(|error| error_line("settings-error", &error.message)))
        .child(
            can_remove.then(|| page.button("btn line", "dashboard-remove", DashboardMsg::RemovePrometheus)),
        )
        .child(page.button("btn solid", "dashboard-apply", DashboardMsg::ApplySettings))
}
