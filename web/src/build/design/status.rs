//! The state of a run at the cursor, as the map shows it.

use std::cell::OnceCell;

use netsplit_lab::catalog::design::designs;
use netsplit_lab::catalog::ids::Mark;
use netsplit_lab::i18n::text::{render_attribute, render_text, translate, translate_count};
use netsplit_lab::present::design::part_stats;
use netsplit_lab::present::frame::BadgeFrame;
use netsplit_lab::run::design::{Effect, Finding, PartStats, Run, Span, SpanKind};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::{Category, Design, Part, StepKind};
use netsplit_lab::scene::Process;
use netsplit_lab::{Experiment, Frame};

use super::faults::{is_faulty, node_faults};
use super::forecast::Forecast;
use super::graph::{Edge, edges};
use super::kinds::category_of;
use super::map::routes::Routes;
use super::mechanism::Mechanism;
use super::placement::zone_of;
use super::trace::Subject;

/// The wall-clock time that a dot needs to cross its wire. `build.css` has it too.
const DOT_TRAVEL_MS: f64 = 900.0;
/// The least wall-clock time between two dots on one wire.
const DOT_SPACING_MS: f64 = 280.0;
/// The simulated time between two refreshes from which the cursor has jumped, so that older calls get no dots.
const MAX_STEP: u64 = 1_000_000_000;
/// The number of recent spans that are searched for new dots.
const MAX_SAMPLED_SPANS: usize = 2000;

/// One real call, which crosses its wire in slow motion. A busy wire shows only a sample of its calls.
pub struct Dot {
    /// The id of the call's span.
    pub id: u64,
    /// The index of its edge.
    pub edge: usize,
    pub has_failed: bool,
    age_ms: f64,
}

impl Dot {
    /// Returns the fraction of its wire that it has crossed, `elapsed_ms` after the latest refresh.
    pub fn progress(&self, elapsed_ms: f64) -> f64 {
        (self.age_ms + elapsed_ms) / DOT_TRAVEL_MS
    }
}

/// A process of a part.
pub struct NodeState {
    pub id: u32,
    /// Its full name, such as `db.n1`.
    pub name: String,
    /// The name of its zone, or empty.
    pub zone: String,
    /// Whether it is neither down nor paused.
    pub is_running: bool,
    pub is_leader: bool,
    /// The faults that affect it while it runs, as `(kind, amount)`, such as `("slow", "×8")`.
    pub faults: Vec<BadgeFrame>,
    /// Its pods, if it is a Kubernetes worker node.
    pub pods: Option<Vec<Process>>,
}

impl NodeState {
    /// Returns the name without the part's, such as `n1`.
    pub fn short_name(&self) -> &str {
        self.name.rsplit('.').next().unwrap_or_default()
    }
}

/// A design and its statistics.
#[derive(Default)]
pub struct Status {
    /// The document that `design` was read from.
    source: Option<Scenario>,
    pub design: Design,
    pub edges: Vec<Edge>,
    /// The calls between endpoints, once one has been selected.
    pub routes: OnceCell<Routes>,
    /// For each part, the calls per second to each of its own endpoints.
    pub endpoint_rates: Vec<Vec<f64>>,
    /// The indices of the edges to the regions that a global balancer considers unhealthy.
    pub unhealthy_regions: Vec<usize>,
    /// The statistics of each part.
    pub parts: Vec<PartStats>,
    /// The processes of each part.
    pub nodes: Vec<Vec<NodeState>>,
    /// The number of running pods of each service on Kubernetes.
    pub running_pods: Vec<Option<u32>>,
    /// For each edge, whether a network fault affects it.
    pub wire_faults: Vec<bool>,
    /// For each part, the most notable data that it holds, and whether that is a problem.
    pub holdings: Vec<Option<(String, bool)>>,
    pub findings: Vec<Harm>,
    /// The index of the part that holds up the others.
    pub bottleneck: Option<usize>,
    /// The indices of the service whose workers are stuck waiting for that part, and of their step.
    pub blocked: Option<(usize, usize)>,
    /// The names of the jobs that have failed, and wait to be submitted again.
    pub failed_jobs: Vec<String>,
    /// The sentence that names the bottleneck of the last second, or of the whole run once that has ended.
    pub headline: String,
    /// The index of the part that the headline calls the busiest, while nothing is wrong.
    pub busiest: Option<usize>,
    pub forecast: Forecast,
    /// The sentence that says when that part would saturate.
    pub subheading: Option<String>,
    pub dots: Vec<Dot>,
    /// The parts on the board, which only stories and lessons have.
    pub mechanisms: Vec<Mechanism>,
    /// The simulated time of the latest refresh.
    refreshed_at: u64,
    /// Its wall-clock time.
    refreshed_ms: f64,
}

/// An end-to-end problem.
pub(crate) struct Harm {
    /// The index of the part where it shows.
    pub part: usize,
    pub subject: Subject,
    pub count: u64,
}

/// A problem with a wire.
#[derive(Clone, Copy)]
pub enum WireTrouble {
    /// A network fault affects it.
    Faulty,
    /// It leads to a region that is considered unhealthy.
    Unhealthy,
    /// Its caller's workers are stuck waiting on it.
    Blocked,
}

impl Status {
    pub fn wire_trouble(&self, index: usize) -> Option<WireTrouble> {
        let edge = &self.edges[index];
        let is_blocked = |(part, step)| edge.from == part && edge.steps.iter().any(|(leaf, _)| *leaf == step);
        if self.wire_faults[index] {
            Some(WireTrouble::Faulty)
        } else if self.unhealthy_regions.contains(&index) {
            Some(WireTrouble::Unhealthy)
        } else {
            self.blocked.is_some_and(is_blocked).then_some(WireTrouble::Blocked)
        }
    }

    /// Reads the run at its cursor. Returns whether it has a different design than before.
    pub fn refresh(&mut self, experiment: &Experiment, wall_ms: f64) -> bool {
        let scenario = experiment.document();
        let has_changed = self.source.as_ref().is_none_or(|source| !source.has_same_system(scenario));
        if has_changed {
            let design = experiment.document().design().unwrap_or_default();
            *self = Self { source: Some(scenario.clone()), edges: edges(&design), design, ..Self::default() };
        }
        let Some(run) = experiment.design() else { return has_changed };
        self.parts = part_stats(experiment);
        let frame = experiment.frame();
        self.nodes = self.node_states(experiment, &run, &frame);
        let running_pods = |part| run.design().cluster_of(part).map(|_| run.workers(part).instances);
        self.running_pods = (0..self.parts.len()).map(running_pods).collect();
        self.wire_faults = self.edges.iter().map(|edge| is_faulty(&frame, &run, edge)).collect();
        let rates = |(index, part): (usize, &Part)| {
            part.endpoints.iter().map(|endpoint| run.endpoint_stats(index, &endpoint.name).rate).collect()
        };
        self.endpoint_rates = self.design.parts.iter().enumerate().map(rates).collect();
        let is_unhealthy =
            |edge: &Edge| edge.region.is_some_and(|region| run.is_region_unhealthy(edge.from, region));
        self.unhealthy_regions =
            (0..self.edges.len()).filter(|edge| is_unhealthy(&self.edges[*edge])).collect();
        self.holdings = (0..self.parts.len()).map(|part| holding(&run, part, &self.parts[part])).collect();
        self.findings = self.locate_findings(experiment, &run);
        let failed_jobs = (0..self.parts.len()).filter(|part| run.has_job_failed(*part));
        self.failed_jobs = failed_jobs.map(|part| self.design.parts[part].name.clone()).collect();
        self.diagnose(experiment, &run);
        self.sample_calls(&run, wall_ms);
        has_changed
    }

    /// Returns the processes of each part.
    fn node_states(&self, experiment: &Experiment, run: &Run<'_>, frame: &Frame) -> Vec<Vec<NodeState>> {
        let (scenario, names) = (experiment.document(), self.design.nodes(designs()));
        let nodes_of = |index: usize| {
            let machines = run.machines(index).unwrap_or_default();
            let state = |(id, is_running): (u32, bool)| {
                // A deposed leader that has not noticed yet keeps its crown.
                let is_leader = is_running
                    && frame.nodes.iter().any(|node| {
                        node.id == id && matches!(node.mark(), Mark::Leader | Mark::LeaderInDoubt)
                    });
                let name = experiment.node_name(id);
                let zone = zone_of(scenario, &names, &name).to_owned();
                let pods = machines
                    .iter()
                    .find(|machine| machine.node == id)
                    .map(|machine| machine.processes.clone());
                NodeState {
                    id,
                    is_running,
                    is_leader,
                    name,
                    faults: node_faults(frame, run, &self.design, id),
                    zone,
                    pods,
                }
            };
            run.present_nodes(index).map(state).collect()
        };
        (0..self.design.parts.len()).map(nodes_of).collect()
    }

    /// Finds the bottleneck or the busiest part, and writes the headline.
    fn diagnose(&mut self, experiment: &Experiment, run: &Run<'_>) {
        let bottleneck = run.bottleneck();
        (self.bottleneck, self.blocked) = (bottleneck.part, bottleneck.blocked);
        self.headline = render_text(&bottleneck.sentence, |_| String::new());
        self.busiest = (0..self.parts.len())
            .max_by_key(|part| self.parts[*part].load.map(|load| (load * 100.0).round() as u64))
            .filter(|part| bottleneck.busiest == Some(*part) && !experiment.finished());
        if experiment.finished() {
            self.diagnose_whole_run(run);
        }
    }

    /// Replaces the diagnosis of the last second with that of the whole run, which the status line covers too.
    fn diagnose_whole_run(&mut self, run: &Run<'_>) {
        let diagnosis = run.diagnosis();
        // The first sentence that has a past tense names the cause, or says that there was none.
        let in_past_tense = |sentence| render_attribute(sentence, "past", |_| String::new());
        let Some(headline) = diagnosis.summary.iter().find_map(in_past_tense) else { return };
        let is_masked =
            diagnosis.part.is_some() && diagnosis.incidents.iter().all(|it| it.failed_requests == 0);
        self.headline =
            if is_masked { translate("build-no-request-failed", &[("cause", headline)]) } else { headline };
        if self.bottleneck != diagnosis.part {
            (self.bottleneck, self.blocked) = (None, None);
        }
    }

    /// Assigns charges to the payment provider, stale reads to the cache, duplicate and missing records to the
    /// consumer, and lost writes to the part that lost them.
    fn locate_findings(&self, experiment: &Experiment, run: &Run<'_>) -> Vec<Harm> {
        let parts = &self.design.parts;
        let lookup = parts.iter().flat_map(Part::leaf_steps).find(|step| step.kind == StepKind::LookAside);
        let cache = lookup.and_then(|step| parts.iter().position(|part| part.name == step.to));
        let stale_reads = run.findings(Finding::StaleRead).count() as u64;
        let mut findings =
            Vec::from_iter(cache.map(|part| Harm { part, subject: Subject::StaleRead, count: stale_reads }));
        let lost = experiment.checks().lost_requests();
        for (index, part) in parts.iter().enumerate() {
            for (subject, finding) in [
                (Subject::ChargedTwice, Finding::ChargedTwice),
                (Subject::Unshipped, Finding::Unshipped),
                (Subject::CountedTwice, Finding::CountedTwice),
                (Subject::Missing, Finding::Missing),
            ] {
                findings.push(Harm { part: index, subject, count: run.findings_at(finding, index) as u64 });
            }
            let count = lost.iter().filter(|lost| lost.part == part.name).count() as u64;
            findings.push(Harm { part: index, subject: Subject::Lost, count });
        }
        findings.retain(|harm| harm.count > 0);
        findings
    }

    /// Retires the dots that have arrived, and starts one for the latest call on each wire that has room.
    fn sample_calls(&mut self, run: &Run<'_>, wall_ms: f64) {
        let (since, previous_ms) = (self.refreshed_at, self.refreshed_ms);
        (self.refreshed_at, self.refreshed_ms) = (run.now(), wall_ms);
        if run.now() == since {
            return;
        }
        if run.now() > since + MAX_STEP {
            self.dots.clear();
        }
        let oldest = since.max(run.now().saturating_sub(MAX_STEP));
        self.dots.iter_mut().for_each(|dot| dot.age_ms += wall_ms - previous_ms);
        self.dots.retain(|dot| dot.age_ms < DOT_TRAVEL_MS && run.now() > since);
        for (index, edge) in self.edges.iter().enumerate() {
            if self.dots.iter().any(|dot| dot.edge == index && dot.age_ms < DOT_SPACING_MS) {
                continue;
            }
            // Load balancers, clusters and queues record no calls of their own, but their targets do.
            let source = category_of(&self.design.parts[edge.from]);
            let is_passive = matches!(source, Category::Balancer | Category::Cluster | Category::Queue);
            let is_on_edge = |span: &&Span| match span.kind {
                SpanKind::Serve if source == Category::Processor => usize::from(span.part) == edge.from,
                SpanKind::Serve => is_passive && usize::from(span.part) == edge.to,
                SpanKind::Attempt => {
                    (usize::from(span.part), usize::from(span.target)) == (edge.from, edge.to)
                }
                _ => false,
            };
            let mut recent = run.ended_spans().take(MAX_SAMPLED_SPANS).take_while(|span| span.end > oldest);
            if let Some(span) = recent.find(is_on_edge) {
                self.dots.push(Dot {
                    id: span.id,
                    edge: index,
                    has_failed: span.ending.is_failure(),
                    age_ms: 0.0,
                });
            }
        }
    }
}

/// Describes the version, the failed messages, the locks, the outbox rows, the compensations or the records of a part,
/// whichever it has.
fn holding(run: &Run<'_>, part: usize, stats: &PartStats) -> Option<(String, bool)> {
    if run.has_job_failed(part) {
        return Some((translate("build-job-failed", &[]), true));
    }
    if let Some(version) = run.version(part) {
        let message_id = if version.is_stale { "build-holds-stale" } else { "build-holds-version" };
        return Some((translate_count(message_id, version.number as u64), version.is_stale));
    }
    let failed = run.failed_messages(part);
    if failed.dropped > 0 {
        return Some((translate_count("build-holds-dropped", failed.dropped), true));
    }
    let undone_id = match run.design().effect_of(part) {
        Some(Effect::Charge) => "build-holds-refunds",
        _ => "build-holds-undone",
    };
    let reread = run.job_totals(part).reread;
    let jobs = (0..run.design().parts.len()).filter(|job| run.design().parts[*job].writes_to == Some(part));
    let records_id = match run.design().parts[part].consumes() {
        Some(_) => "build-holds-received",
        None => "build-holds-published",
    };
    let counts = [
        ("build-holds-dead-letters", failed.dead_lettered),
        ("build-holds-locks", run.locks(part) as u64),
        ("build-holds-outbox", run.outbox_rows(part)),
        (undone_id, stats.totals.undone),
        (records_id, run.pipeline_records(part).unwrap_or(0)),
        ("build-holds-reread", reread),
        ("build-holds-written", jobs.map(|job| run.job_totals(job).written).sum()),
    ];
    let (message_id, count) = counts.into_iter().find(|(_, count)| *count > 0)?;
    Some((translate_count(message_id, count), false))
}
