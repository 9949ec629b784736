//! The form for Prometheus's settings and alert rules. It holds text, so invalid input is never lost.

use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::scenario::monitoring::{AlertRule, Monitoring};
use netsplit_lab::scenario::{Duration, Problem, Problems};

use super::entry::Setting;
use crate::ui::widgets::controls::duration_hint;

/// The document's name and the label's message id for each interval, and for each column of a rule.
pub const INTERVALS: [(&str, &str); 4] = [
    ("scrape_interval", "dashboard-scrape-interval"),
    ("evaluation_interval", "dashboard-evaluation-interval"),
    ("group_wait", "dashboard-group-wait"),
    ("group_interval", "dashboard-group-interval"),
];
pub const RULE_COLUMNS: [(&str, &str); 3] =
    [("alert", "dashboard-rule-name"), ("expr", "dashboard-rule-expression"), ("for", "dashboard-rule-for")];

#[derive(Debug)]
pub struct FormError {
    pub field: Option<Setting>,
    pub message: String,
}

#[derive(Default)]
pub struct SettingsForm {
    pub intervals: [String; INTERVALS.len()],
    pub buckets: String,
    pub rules: Vec<[String; RULE_COLUMNS.len()]>,
    /// The rule that each row started as. It keeps the fields that have no column, such as labels.
    originals: Vec<AlertRule>,
    /// These cannot be edited. They come first, so that alerts can use their results.
    pub recording_rules: Vec<AlertRule>,
    pub error: Option<FormError>,
}

fn intervals(config: &mut Monitoring) -> [&mut Duration; INTERVALS.len()] {
    [
        &mut config.scrape_interval,
        &mut config.evaluation_interval,
        &mut config.group_wait,
        &mut config.group_interval,
    ]
}

impl SettingsForm {
    pub fn new(config: &Monitoring) -> Self {
        let columns =
            |rule: &AlertRule| [rule.alert.clone(), rule.expr.clone(), rule.pending_for.to_string()];
        let (originals, recording_rules): (Vec<_>, _) =
            config.rules.iter().cloned().partition(|rule| rule.record.is_empty());
        Self {
            intervals: intervals(&mut config.clone()).map(|interval| interval.to_string()),
            buckets: config.buckets.iter().map(Duration::to_string).collect::<Vec<_>>().join(", "),
            rules: originals.iter().map(columns).collect(),
            originals,
            recording_rules,
            error: None,
        }
    }

    pub fn edit(&mut self, field: Setting, text: String) {
        match field {
            Setting::Interval(index) => self.intervals[index] = text,
            Setting::Buckets => self.buckets = text,
            Setting::Rule { row, column } if row < self.rules.len() => self.rules[row][column] = text,
            Setting::Rule { .. } => {}
        }
    }

    pub fn add_rule(&mut self) {
        let mut names = (1..).map(|number| format!("Alert{number}"));
        let name = names.find(|name| self.rules.iter().all(|[other, ..]| other != name)).unwrap_or_default();
        self.rules.push([name, "up == 0".to_owned(), Duration::ZERO.to_string()]);
        self.originals.push(AlertRule::default());
    }

    pub fn remove_rule(&mut self, row: usize) {
        if row < self.rules.len() {
            self.rules.remove(row);
            self.originals.remove(row);
            self.error = None;
        }
    }

    /// Returns `config` with the form's values. Ranges and expressions are checked when the run opens.
    pub fn parse(&self, mut config: Monitoring) -> Result<Monitoring, FormError> {
        for (index, interval) in intervals(&mut config).into_iter().enumerate() {
            *interval = parse_duration(&self.intervals[index], Setting::Interval(index))?;
        }
        // The form has no field for the timeout, which must not exceed the interval.
        config.scrape_timeout = config.scrape_timeout.map(|timeout| timeout.min(config.scrape_interval));
        let bounds = self.buckets.split(',').filter(|bound| !bound.trim().is_empty());
        config.buckets =
            bounds.map(|bound| parse_duration(bound, Setting::Buckets)).collect::<Result<_, _>>()?;
        config.rules.clone_from(&self.recording_rules);
        for (row, [name, expression, pending_for]) in self.rules.iter().enumerate() {
            let pending_for = match pending_for.trim() {
                "" => Duration::ZERO,
                text => parse_duration(text, Setting::Rule { row, column: 2 })?,
            };
            let mut rule = self.originals[row].clone();
            (rule.alert, rule.expr, rule.pending_for) =
                (name.trim().to_owned(), expression.clone(), pending_for);
            config.rules.push(rule);
        }
        Ok(config)
    }

    /// Attaches the first problem of a scenario to the field that caused it.
    pub fn reject(&mut self, problems: &Problems) {
        let Some(problem) = problems.list.first() else { return };
        let mut paths = vec![("buckets".to_owned(), Setting::Buckets)];
        paths.extend(
            (0..).zip(INTERVALS).map(|(index, (name, _))| (name.to_owned(), Setting::Interval(index))),
        );
        for row in 0..self.rules.len() {
            let columns = (0..).zip(RULE_COLUMNS);
            let index = self.recording_rules.len() + row;
            paths.extend(columns.map(|(column, (name, _))| {
                (format!("rules[{index}].{name}"), Setting::Rule { row, column })
            }));
        }
        let field = paths.iter().find(|(path, _)| problem.path.contains(path)).map(|(_, field)| *field);
        let name = match field {
            Some(Setting::Rule { row, .. }) => &self.rules[row][0],
            _ => problem.path.trim_start_matches("monitoring."),
        };
        self.error = Some(FormError { field, message: format!("{name}: {}", explain(problem)) });
    }
}

fn explain(problem: &Problem) -> String {
    // The validator describes the accepted values only in English.
    match problem.accepted.strip_prefix("a duration from ").and_then(|range| range.split_once(" to ")) {
        Some((min, max)) => {
            translate("dashboard-out-of-range", &[("min", min.to_owned()), ("max", max.to_owned())])
        }
        None => problem_sentence(&problem.message),
    }
}

fn parse_duration(text: &str, field: Setting) -> Result<Duration, FormError> {
    normalize_input(text).replace(' ', "").parse().map_err(|_| {
        let args = [("value", text.trim().to_owned()), ("possible", duration_hint().to_owned())];
        FormError { field: Some(field), message: translate("control-wrong", &args) }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_reads_back_its_settings_and_names_an_invalid_field() {
        let mut config = Monitoring::for_run(Duration::from_secs(30));
        config.rules[1].labels.insert("severity".to_owned(), "page".to_owned());
        let mut form = SettingsForm::new(&config);
        assert_eq!(form.parse(config.clone()).expect("valid settings"), config);
        let field = Setting::Rule { row: 0, column: 2 };
        form.edit(field, "soon".to_owned());
        let error = form.parse(config).expect_err("not a duration");
        assert!(error.field == Some(field) && error.message.contains("soon"));
        form.edit(field, " ".to_owned());
        assert_eq!(
            form.parse(Monitoring::default()).expect("`for` is optional").rules[0].pending_for,
            Duration::ZERO
        );
    }

    #[test]
    fn a_rejected_setting_says_what_to_enter() {
        let expr = Setting::Rule { row: 0, column: 1 };
        for (field, text, advice) in
            [(Setting::Interval(0), "1ms", "from 2ms to"), (expr, "rate(up[$__interval])", "Grafana")]
        {
            let mut scenario = netsplit_lab::default_scenario("leader_election", "raft");
            scenario.duration = Duration::from_secs(20);
            let mut form = SettingsForm::new(&Monitoring::for_run(scenario.duration));
            form.edit(field, text.to_owned());
            scenario.monitoring =
                Some(form.parse(Monitoring::default()).expect("well-formed settings").into());
            form.reject(&netsplit_lab::Experiment::open(&scenario).err().expect("an invalid scenario"));
            let error = form.error.expect("an error");
            assert!(error.field == Some(field) && error.message.contains(advice), "{error:?}");
        }
    }
}
