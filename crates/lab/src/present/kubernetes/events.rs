//! Lists Kubernetes events. They are the entries of the run's event log that a real cluster would also report.

use netsplit_protocols::systems::kubernetes::events::Event;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::arguments::{Arguments, resource, unsupported_flag};
use super::queries::{Table, align};
use super::{Kubectl, Resource, Response};
use crate::i18n::text::{render_text, translate};
use crate::run::recording::records::LogEvent;
use crate::run::setup::part_name;

/// The API server's default `--event-ttl`.
const EVENT_TTL: Nanos = 3600 * SECOND;
/// The most rows in one listing.
const MAX_EVENTS: usize = 200;

/// An event and its repetitions.
struct Series<'a> {
    event: Event,
    node: u32,
    note: &'a Text,
    last_seen: Nanos,
    count: u32,
}

/// A condition of a field selector, such as `type=Warning` or `reason!=Started`.
struct Filter<'a> {
    field: &'a str,
    value: &'a str,
    is_negated: bool,
}

impl<'a> Filter<'a> {
    fn equals(field: &'a str, value: &'a str) -> Self {
        Self { field, value, is_negated: false }
    }

    fn accepts(&self, event: &Event) -> bool {
        let actual = match self.field {
            "type" => event_type(event),
            "reason" => event.reason,
            "involvedObject.kind" => event.resource.names().0,
            _ => &event.name,
        };
        actual.eq_ignore_ascii_case(self.value) != self.is_negated
    }
}

fn age(time: Nanos) -> String {
    match time / SECOND {
        seconds @ ..120 => format!("{seconds}s"),
        seconds @ ..600 if seconds % 60 > 0 => format!("{}m{}s", seconds / 60, seconds % 60),
        seconds => format!("{}m", seconds / 60),
    }
}

impl Kubectl<'_> {
    /// Answers `get events` and `events`.
    pub(super) fn get_events(&self, args: &mut Arguments<'_>) -> Result<Response, String> {
        // This flag is accepted and ignored, because the rows are always in the order of time.
        args.flag("sort-by");
        let mut filters = Vec::new();
        if let Some(object) = args.flag("for") {
            let (kind, name) = object.split_once('/').ok_or_else(|| unsupported_flag("for", object))?;
            filters.extend([
                Filter::equals("involvedObject.kind", resource(kind)?.names().0),
                Filter::equals("involvedObject.name", name),
            ]);
        }
        // There are only two types, so a list of several selects every event.
        if let Some(kind) = args.flag("types")
            && !kind.contains(',')
        {
            filters.push(Filter::equals("type", kind));
        }
        for filter in args.flag("field-selector").into_iter().flat_map(|filters| filters.split(',')) {
            let (key, value) = filter.split_once('=').unwrap_or_default();
            let field = key.trim_end_matches('!');
            if !["type", "reason", "involvedObject.kind", "involvedObject.name"].contains(&field) {
                return Err(unsupported_flag("field-selector", filter));
            }
            filters.push(Filter {
                field,
                value: value.trim_start_matches('='),
                is_negated: key.ends_with('!'),
            });
        }
        let table = self.events(&|event| filters.iter().all(|filter| filter.accepts(event)));
        let text = if table.len() > 1 { align(&table) } else { translate("kubectl-none", &[]) };
        Ok(if args.switch("watch")? { Response::Watch(text) } else { Response::Output(text) })
    }

    /// Returns the last section of `describe`.
    pub(super) fn describe_events(&self, resource: Resource, name: &str) -> String {
        let mut table = self.events(&|event| event.resource == resource && event.name == name);
        if table.len() == 1 {
            return "Events:   <none>".to_owned();
        }
        // The OBJECT column would be the same in every row.
        for row in &mut table {
            row.remove(3);
        }
        format!("Events:\n  {}", align(&table).replace('\n', "\n  "))
    }

    /// Returns the headings, followed by the latest matching events up to the cursor, oldest first.
    fn events(&self, is_selected: &dyn Fn(&Event) -> bool) -> Table {
        let (run, now) = (self.experiment, self.experiment.now());
        let log = &run.recorder.log;
        let end = log.partition_point(|record| record.event <= run.events() && record.time <= now);
        let name = |node| run.node_name(node).rsplit('.').next().unwrap_or_default().to_owned();
        let mut all: Vec<Series<'_>> = Vec::new();
        for record in log.range(0, end).rev().take_while(|record| record.time + EVENT_TTL >= now) {
            let LogEvent::Note(note, _) = &record.kind else { continue };
            let Some(event) = Event::of(note, &name).filter(is_selected) else { continue };
            if !self.part.is_empty() && part_name(&run.node_name(record.node)) != self.part {
                continue;
            }
            match all.iter().position(|series| series.node == record.node && series.note == note) {
                Some(index) => all[index].count += 1,
                None if all.len() == MAX_EVENTS => break,
                None => all.push(Series { event, node: record.node, note, last_seen: record.time, count: 1 }),
            }
        }
        let row = |Series { event, node, note, last_seen, count }: &Series<'_>| {
            let repeats = if *count > 1 { format!(" (x{count})") } else { String::new() };
            vec![
                age(now - last_seen) + &repeats,
                event_type(event).to_owned(),
                event.reason.to_owned(),
                format!("{}/{}", event.resource.names().0, event.name),
                format!("{} {}", name(*node), render_text(note, name)),
            ]
        };
        let headings = ["LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"].map(str::to_owned).to_vec();
        [headings].into_iter().chain(all.iter().rev().map(row)).collect()
    }
}

fn event_type(event: &Event) -> &'static str {
    if event.is_warning { "Warning" } else { "Normal" }
}
