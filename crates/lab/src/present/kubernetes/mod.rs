//! The `kubectl` console of a Kubernetes cluster.
//!
//! `arguments` splits a command line. `queries` answers commands such as `get` from the API server's state at the
//! cursor, and `changes` turns commands such as `scale` into actions, which the caller injects into the run.

mod arguments;
mod changes;
mod events;
mod queries;

pub use netsplit_protocols::systems::kubernetes::command::ACTION_IDS;
use netsplit_protocols::systems::kubernetes::status::RevisionStatus;
pub use netsplit_protocols::systems::kubernetes::status::{Resource, Status, WorkloadStatus};
pub use netsplit_protocols::systems::kubernetes::{REPLACED_BY_MANIFEST, spec};
use netsplit_scenario::Action;
use netsplit_scenario::validate::nearest;

use self::arguments::{Arguments, Target};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;

/// The id of the Kubernetes algorithm.
pub const KUBERNETES: &str = "kubernetes";

const VERBS: [&str; 14] = [
    "get",
    "describe",
    "events",
    "scale",
    "set",
    "rollout",
    "drain",
    "cordon",
    "uncordon",
    "delete",
    "taint",
    "autoscale",
    "apply",
    "help",
];

const USAGE: &str = "\
kubectl get pods|nodes|deployments|rs|sts|services|hpa|pdb|all [NAME] [-l app=web] [-w]
kubectl get events [--field-selector type=Warning] [-w]
kubectl describe pod NAME
kubectl scale deployment/web --replicas=5
kubectl set image deployment/web web=web:v2
kubectl rollout status|restart deployment/web
kubectl rollout history deployment/web [--revision=1]
kubectl rollout undo deployment/web [--to-revision=1]
kubectl autoscale deployment/web --min=2 --max=10 --cpu-percent=50
kubectl drain|cordon|uncordon worker1
kubectl delete pod NAME [--force]
kubectl delete node worker1
kubectl taint node worker1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
kubectl apply -f FILE";

/// The meaning of a command line.
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// Text to print once.
    Output(String),
    /// Text that should be refreshed as the run continues.
    Watch(String),
    /// Actions to inject. There is at least one.
    Actions(Vec<Action>),
    /// A request to apply a manifest, which the user must supply.
    NeedsManifest,
}

/// A cluster at the cursor. Returned by [`kubectl`].
pub struct Kubectl<'a> {
    /// The objects that the API server holds.
    pub status: Status<'a>,
    /// The cluster's name in a design, or empty.
    part: &'a str,
    experiment: &'a Experiment,
}

/// The names of a design's Kubernetes clusters, or one empty name if the system itself is Kubernetes.
pub fn clusters(experiment: &Experiment) -> Vec<&str> {
    let clusters = experiment.instances().iter().filter(|instance| instance.algorithm().id == KUBERNETES);
    clusters.map(cluster_name).collect()
}

/// The console for one of the [`clusters`].
pub fn kubectl<'a>(experiment: &'a Experiment, part: &'a str) -> Option<Kubectl<'a>> {
    let instance = experiment.instances().iter().find(|instance| cluster_name(instance) == part)?;
    let simulation = instance.numbering.simulation_in(experiment.simulation.as_ref());
    Some(Kubectl { status: Status::of(simulation)?, part, experiment })
}

fn cluster_name(instance: &Instance) -> &str {
    if instance.numbering.is_nested() { instance.name() } else { "" }
}

impl Kubectl<'_> {
    /// Interprets a command line, with or without the leading `kubectl`. This does not change the run.
    ///
    /// # Errors
    /// Returns an explanation in the user's language.
    pub fn interpret(&self, line: &str) -> Result<Response, String> {
        let mut args = Arguments::parse(line)?;
        let verb = args.next_word().unwrap_or("help").to_ascii_lowercase();
        if verb == "help" || args.switch("help")? {
            return Ok(Response::Output(USAGE.to_owned()));
        }
        if matches!(verb.as_str(), "apply" | "create" | "replace" | "edit") {
            return Ok(Response::NeedsManifest);
        }
        if !VERBS.contains(&verb.as_str()) {
            return Err(unknown("kubectl-unknown-command", &verb, &VERBS));
        }
        if !self.status.is_reachable {
            return Err(translate("kubectl-api-down", &[]));
        }
        if let Some(namespace) = args.flag("namespace").filter(|namespace| namespace.starts_with("kube-")) {
            return Err(translate("kubectl-system-namespace", &[("name", namespace.to_owned())]));
        }
        let response = match verb.as_str() {
            "get" => self.get(&mut args)?,
            "events" => self.get_events(&mut args)?,
            "describe" => self.describe(&mut args)?,
            "rollout" => self.rollout(&mut args)?,
            _ => Response::Actions(self.change(&verb, &mut args)?),
        };
        args.reject_unused_flags()?;
        Ok(response)
    }

    fn rollout(&self, args: &mut Arguments<'_>) -> Result<Response, String> {
        let subcommand = args.next_word();
        let workload = self.workload("rollout", args)?;
        let mut params = vec![("workload", workload.name.as_str().into())];
        let kind = match subcommand {
            Some("status") => return Ok(queries::rollout_status(&workload, args)),
            Some("history") => {
                return Ok(queries::rollout_history(&workload, revision(&workload, "revision", args)?));
            }
            Some("undo") => {
                match revision(&workload, "to-revision", args)? {
                    None if workload.history.len() < 2 => {
                        return Err(translate("kubectl-no-history", &[("name", workload.name)]));
                    }
                    None => {}
                    Some(revision) => params.push(("revision", revision.number.into())),
                }
                "rollout_undo"
            }
            Some("restart") => "rollout_restart",
            Some(other) => {
                let error = translate("kubectl-unknown-command", &[("name", format!("rollout {other}"))]);
                return Err(with_hint(error, other, &["status", "history", "undo", "restart"]));
            }
            None => return Err(usage("rollout")),
        };
        Ok(Response::Actions(vec![self.action(kind, &params)]))
    }

    /// Returns the names of the objects that a target selects.
    fn select(&self, target: &Target<'_>, labels: &spec::Labels) -> Result<Vec<String>, String> {
        let rows = self.status.rows(target.resource);
        let known: Vec<&str> = rows.iter().map(|row| row.name.as_str()).collect();
        let mut names = Vec::new();
        for name in &target.names {
            // The stage shows the pod `web-a1` as `a1`.
            let is_abbreviated =
                |known: &&&str| target.resource == Resource::Pods && known.ends_with(&format!("-{name}"));
            names.push(match known.iter().filter(is_abbreviated).collect::<Vec<_>>()[..] {
                _ if known.contains(name) => *name,
                [only] => *only,
                _ => {
                    let args = [("kind", target.resource.names().0.to_owned()), ("name", (*name).to_owned())];
                    return Err(with_hint(translate("kubectl-not-found", &args), name, &known));
                }
            });
        }
        let is_named = |name: &str| names.is_empty() || names.contains(&name);
        let selected = rows.iter().filter(|row| is_named(&row.name) && spec::selects(labels, &row.labels));
        Ok(selected.map(|row| row.name.clone()).collect())
    }

    /// Reads the name of one Deployment or StatefulSet.
    fn workload(&self, verb: &str, args: &mut Arguments<'_>) -> Result<WorkloadStatus, String> {
        let workloads = self.status.workloads();
        let named = workloads.iter().find(|workload| args.words == [workload.name.as_str()]);
        let target = args.target(verb, named.map(|workload| workload.resource))?;
        let names = self.select(&target, &Vec::new())?;
        let is_selected = |workload: &WorkloadStatus| {
            workload.resource == target.resource && names == [workload.name.as_str()]
        };
        workloads.into_iter().find(is_selected).ok_or_else(|| usage(verb))
    }
}

/// Consumes a flag that names one of a workload's revisions. As in `kubectl`, 0 is the same as no flag.
fn revision<'a>(
    workload: &'a WorkloadStatus,
    flag: &str,
    args: &mut Arguments<'_>,
) -> Result<Option<&'a RevisionStatus>, String> {
    let Some(number @ 1..) = args.number(flag, 0, i32::MAX as u32)? else { return Ok(None) };
    workload.history.iter().find(|revision| revision.number == number).map(Some).ok_or_else(|| {
        let numbers: Vec<String> =
            workload.history.iter().map(|revision| revision.number.to_string()).collect();
        let args = [
            ("name", workload.name.clone()),
            ("revision", number.to_string()),
            ("names", numbers.join(", ")),
        ];
        translate("kubectl-no-revision", &args)
    })
}

/// Returns an error that shows how to use a command.
fn usage(verb: &str) -> String {
    let has_verb =
        |line: &&str| line.split(' ').nth(1).is_some_and(|verbs| verbs.split('|').any(|other| other == verb));
    translate("kubectl-usage", &[("usage", USAGE.lines().filter(has_verb).collect::<Vec<_>>().join("\n"))])
}

/// Returns an error about an unknown name, followed by the closest match or the first alternatives.
fn unknown(message_id: &str, name: &str, known: &[&str]) -> String {
    with_hint(translate(message_id, &[("name", name.to_owned())]), name, known)
}

fn with_hint(error: String, name: &str, known: &[&str]) -> String {
    const MAX_LISTED: usize = 15;
    let hint = match nearest(name, known) {
        Some(name) => translate("kubectl-suggestion", &[("name", name)]),
        None if known.is_empty() => return error,
        None => translate("kubectl-choices", &[("names", known[..known.len().min(MAX_LISTED)].join(", "))]),
    };
    format!("{error} {hint}")
}
