//! Turns the `kubectl` commands that change the cluster into actions.

use netsplit_scenario::{Action, initial_manifest};
use serde_json::Value;

use super::arguments::{Arguments, unquote, unsupported_flag};
use super::spec::{Autoscaler, ContainerRole, MAX_REPLICAS};
use super::{Kubectl, Resource, unknown, usage};
use crate::i18n::text::translate;

const OUT_OF_SERVICE_TAINT: &str = "node.kubernetes.io/out-of-service";

impl Kubectl<'_> {
    /// Returns the action that applies a manifest to this cluster.
    pub fn apply(&self, manifest: &str) -> Action {
        self.action("apply", &[(initial_manifest::FIELD, manifest.into())])
    }

    /// Creates an action, leaving out the switches that are off.
    pub(super) fn action(&self, kind: &str, params: &[(&str, Value)]) -> Action {
        let node = (!self.part.is_empty()).then(|| self.part.to_owned());
        let mut action = Action { kind: kind.to_owned(), node, ..Action::default() };
        for (id, value) in params.iter().filter(|(_, value)| value.as_bool() != Some(false)) {
            action.params.insert((*id).to_owned(), value.clone());
        }
        action
    }

    pub(super) fn change(&self, verb: &str, args: &mut Arguments<'_>) -> Result<Vec<Action>, String> {
        match verb {
            "scale" => {
                let replicas = args.number("replicas", 0, MAX_REPLICAS)?.ok_or_else(|| usage(verb))?;
                let workload = self.workload(verb, args)?.name;
                Ok(vec![self.action(verb, &[("workload", workload.into()), ("replicas", replicas.into())])])
            }
            "set" => Ok(vec![self.set_image(args)?]),
            "autoscale" => Ok(vec![self.autoscale(args)?]),
            "delete" => self.delete(args),
            "taint" => {
                let taint = args.words.pop().filter(|taint| taint.starts_with(OUT_OF_SERVICE_TAINT));
                let remove = taint.ok_or_else(|| usage(verb))?.ends_with('-');
                self.change_nodes(verb, &self.action("out_of_service", &[("remove", remove.into())]), args)
            }
            "drain" => {
                // This flag is accepted and ignored. It concerns pods without a controller, and there are none.
                args.switch("force")?;
                self.change_nodes(verb, &self.action("drain_node", &[]), args)
            }
            _ => self.change_nodes(verb, &self.action(verb, &[]), args),
        }
    }

    fn set_image(&self, args: &mut Arguments<'_>) -> Result<Action, String> {
        let assignments: Vec<&str> = args.words.extract_if(.., |word| word.contains('=')).collect();
        match args.next_word() {
            Some("image") if !assignments.is_empty() => {}
            Some("image") | None => return Err(usage("set")),
            Some(other) => return Err(translate("kubectl-set-unsupported", &[("name", other.to_owned())])),
        }
        let workload = self.workload("set", args)?;
        let known: Vec<&str> =
            workload.containers().iter().map(|container| container.name.as_str()).collect();
        let (mut names, mut images) = (Vec::new(), Vec::new());
        for (name, image) in assignments.iter().filter_map(|assignment| assignment.split_once('=')) {
            let (name, image) = (unquote(name), unquote(image));
            if image.is_empty() || image.contains(',') {
                return Err(usage("set"));
            } else if name != "*" && !known.contains(&name) {
                return Err(unknown("kubectl-no-container", name, &known));
            }
            names.push(name);
            images.push(image);
        }
        let application =
            workload.containers().iter().find(|container| container.role == ContainerRole::Application);
        let is_default = names == ["*"] && known.len() == 1
            || application.is_some_and(|container| names == [&container.name]);
        let mut params =
            vec![("workload", workload.name.as_str().into()), ("image", images.join(",").into())];
        if !is_default {
            params.push(("container", names.join(",").into()));
        }
        Ok(self.action("set_image", &params))
    }

    fn autoscale(&self, args: &mut Arguments<'_>) -> Result<Action, String> {
        let max = args.number("max", 1, MAX_REPLICAS)?.ok_or_else(|| usage("autoscale"))?;
        let workload = self.workload("autoscale", args)?;
        let (name, defaults) = (&workload.name, Autoscaler::new(&workload.name, max));
        let kind = if workload.resource == Resource::StatefulSets { "StatefulSet" } else { "Deployment" };
        let min = args.number("min", 1, max)?.unwrap_or(defaults.min_replicas);
        let target = args.number("cpu-percent", 1, 10_000)?.or(args.number("cpu", 1, 10_000)?);
        let target = target.unwrap_or(defaults.target_utilization);
        Ok(self.apply(&format!(
            "apiVersion: autoscaling/v1\nkind: HorizontalPodAutoscaler\nmetadata: {{name: {name}}}\nspec:\n  \
             scaleTargetRef: {{kind: {kind}, name: {name}}}\n  minReplicas: {min}\n  maxReplicas: {max}\n  \
             targetCPUUtilizationPercentage: {target}\n"
        )))
    }

    fn delete(&self, args: &mut Arguments<'_>) -> Result<Vec<Action>, String> {
        let (target, labels, force) = (args.target("delete", None)?, args.selector()?, args.switch("force")?);
        if let Some(seconds) = args.flag("grace-period").filter(|seconds| !force || *seconds != "0") {
            return Err(unsupported_flag("grace-period", seconds));
        }
        if !args.switch("all")? && target.names.is_empty() && labels.is_empty() {
            return Err(usage("delete"));
        }
        let names = self.select(&target, &labels)?;
        if names.is_empty() {
            return Err(translate("kubectl-none", &[]));
        }
        let action = |name: String| match target.resource {
            Resource::Pods => Ok(self.action("delete_pod", &[("pod", name.into()), ("force", force.into())])),
            Resource::Nodes => Ok(self.on_node(&self.action("delete_node", &[]), name)),
            _ => Err(translate("kubectl-delete-kind", &[])),
        };
        names.into_iter().map(action).collect()
    }

    fn change_nodes(
        &self,
        verb: &str,
        action: &Action,
        args: &mut Arguments<'_>,
    ) -> Result<Vec<Action>, String> {
        let target = args.target(verb, Some(Resource::Nodes))?;
        if target.resource != Resource::Nodes || target.names.is_empty() {
            return Err(usage(verb));
        }
        Ok(self.select(&target, &Vec::new())?.into_iter().map(|name| self.on_node(action, name)).collect())
    }

    fn on_node(&self, action: &Action, name: String) -> Action {
        let node = if self.part.is_empty() { name } else { format!("{}.{name}", self.part) };
        Action { node: Some(node), ..action.clone() }
    }
}
