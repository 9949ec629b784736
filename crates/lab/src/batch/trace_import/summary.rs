//! Describes what the traces contained, and what was skipped, repaired or simplified.

use std::collections::BTreeMap;

use netsplit_scenario::Duration;
use netsplit_scenario::design::{Category, Design, Part};
use netsplit_traces::{Import, Setting, Skip, Source, Summary};
use serde::{Deserialize, Serialize};

use super::name_list;
use crate::i18n::text::{translate, translate_count};

/// A headline number, as in "5 services, and 3 other parts".
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Figure {
    /// `services`, `endpoints`, `requests`, `skipped`, or the period's unit: `seconds`, `minutes` or `hours`.
    pub id: String,
    pub count: u64,
    /// The noun that follows it.
    pub label: String,
    /// A second line.
    pub detail: String,
}

/// One reason for skipping traces, one kind of repair, one caveat or one assumption.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Note {
    /// Its kind, such as `missing-parent` or `under-load`.
    pub id: String,
    /// The number of traces, spans or parts that it applies to.
    pub count: usize,
    /// The parts that a caveat applies to.
    pub parts: Vec<String>,
    /// The whole message, including the count or the parts.
    pub text: String,
}

/// The traffic of one part.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PartRow {
    /// Its name in the design.
    pub name: String,
    /// The traced rate, scaled to the users' rate.
    pub calls_per_s: f64,
    /// The fraction of lookups that hit, for a look-aside cache.
    pub hit_rate: Option<f64>,
}

pub(super) fn figures(input: &Summary, import: &Import, design: &Design) -> Vec<Figure> {
    let figure = |id: &str, count: usize, detail| {
        let label = translate_count(&format!("traces-figure-{id}"), count as u64);
        Figure { id: id.to_owned(), count: count as u64, label, detail }
    };
    let counted = |id, count: usize| translate_count(id, count as u64);
    let [services, users] = [Category::Service, Category::Users]
        .map(|kind| design.parts.iter().filter(|part| part.system == kind.id()).count());
    let entries = import.endpoints.iter().filter(|endpoint| endpoint.user_requests > 0).count();
    let mut figures = vec![
        figure("services", services, counted("traces-other-parts", design.parts.len() - services - users)),
        figure("endpoints", import.endpoints.len(), counted("traces-entries", entries)),
        figure("requests", input.traces, counted("traces-spans", input.spans)),
    ];
    let seconds = input.end.as_secs_f64() - input.start.as_secs_f64();
    let units = [("hours", 3600.0), ("minutes", 60.0), ("seconds", 1.0)];
    if let Some((id, unit)) = units.into_iter().find(|(_, unit)| seconds >= 2.0 * unit) {
        let period = translate(
            "traces-period",
            &[("start", time_of_day(input.start)), ("end", time_of_day(input.end))],
        );
        figures.push(figure(id, (seconds / unit).round() as usize, period));
    }
    if !input.skipped.is_empty() {
        let reason = |(skip, count): (&Skip, &usize)| {
            translate_count(&format!("traces-skip-{}.short", skip.id()), *count as u64)
        };
        let reasons: Vec<String> = input.skipped.iter().map(reason).collect();
        figures.push(figure("skipped", input.skipped.values().sum(), reasons.join(", ")));
    }
    figures
}

fn time_of_day(since_epoch: Duration) -> String {
    let minutes = since_epoch.nanos() / 60_000_000_000;
    format!("{:02}:{:02}", minutes / 60 % 24, minutes % 60)
}

fn note(group: &str, id: &str, count: usize) -> Note {
    let text = translate(&format!("traces-{group}-{id}"), &[("count", count.to_string())]);
    Note { id: id.to_owned(), count, parts: Vec::new(), text }
}

/// Creates a note about the parts with these names. Its text uses their titles, as the map does.
fn part_note(group: &str, id: &str, parts: Vec<String>, design: &Design) -> Note {
    let labels: Vec<String> =
        parts.iter().map(|name| design.part(name).map_or(name.as_str(), Part::label).to_owned()).collect();
    let args = [("count", parts.len().to_string()), ("parts", name_list(&labels))];
    Note {
        id: id.to_owned(),
        count: parts.len(),
        parts,
        text: translate(&format!("traces-{group}-{id}"), &args),
    }
}

pub(super) fn skips(skipped: &BTreeMap<Skip, usize>) -> Vec<Note> {
    skipped.iter().map(|(skip, count)| note("skip", skip.id(), *count)).collect()
}

pub(super) fn omissions(input: &Summary) -> Vec<Note> {
    let mut notes = skips(&input.skipped);
    if input.omitted_parts > 0 {
        notes.push(note("skip", "rare-parts", input.omitted_parts));
    }
    notes
}

pub(super) fn repairs(input: &Summary) -> Vec<Note> {
    input.repaired.iter().map(|(repair, count)| note("repair", repair.id(), *count)).collect()
}

pub(super) fn caveats(import: &Import, design: &Design) -> Vec<Note> {
    let mut parts = BTreeMap::<_, Vec<String>>::new();
    for part in &import.parts {
        part.caveats.iter().for_each(|caveat| parts.entry(*caveat).or_default().push(part.name.clone()));
    }
    parts.into_iter().map(|(caveat, parts)| part_note("caveat", caveat.id(), parts, design)).collect()
}

pub(super) fn assumptions(import: &Import, design: &Design) -> Vec<Note> {
    let objectives: Vec<String> = import.scenario.all_objectives().iter().map(ToString::to_string).collect();
    let text = translate("traces-assumed-objectives", &[("objectives", name_list(&objectives))]);
    let mut notes = vec![Note { id: "objectives".to_owned(), count: 0, parts: Vec::new(), text }];
    let guesses =
        import.questions.iter().filter(|it| it.setting == Setting::Cpu && it.source == Source::Guessed);
    let parts: Vec<String> = guesses.filter_map(|question| question.part.clone()).collect();
    if !parts.is_empty() {
        notes.push(part_note("assumed", "cpu", parts, design));
    }
    let balancers = design.parts.iter().filter(|part| part.system != Category::Users.id());
    let balanced: Vec<String> = balancers.filter_map(|part| part.calls.clone()).collect();
    if !balanced.is_empty() {
        notes.push(part_note("assumed", "balancer", balanced, design));
    }
    notes
}

pub(super) fn parts(import: &Import, design: &Design) -> Vec<PartRow> {
    let row = |part: &Part| {
        let traced = import.parts.iter().find(|traced| traced.name == part.name);
        // Only users and their load balancers have no traced rate. Both get the rate that the users are set to.
        let users =
            design.parts.iter().find(|users| users.calls.as_ref() == Some(&part.name)).unwrap_or(part);
        let rate = traced.map(|traced| traced.rate).or_else(|| users.params.get("rate")?.as_f64());
        PartRow {
            name: part.name.clone(),
            calls_per_s: rate.unwrap_or(0.0),
            hit_rate: traced.and_then(|traced| traced.hit_rate),
        }
    };
    design.parts.iter().map(row).collect()
}
