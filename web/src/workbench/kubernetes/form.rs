//! The choices that each button offers, and the command line that they produce.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::kubernetes::spec::{ContainerRole, MAX_REPLICAS, next_image};
use netsplit_lab::present::kubernetes::{Resource, Status, WorkloadStatus};

use super::model::Panel;

fn reference(workload: &WorkloadStatus) -> String {
    format!("{}/{}", workload.resource.names().0, workload.name)
}

fn find_workload(status: &Status<'_>, target: &str) -> Option<WorkloadStatus> {
    status.workloads().into_iter().find(|workload| reference(workload) == target)
}

impl Panel {
    /// Returns the objects that the command can apply to, as `(value, label)`.
    pub(super) fn targets(self, status: &Status<'_>) -> Vec<(String, String)> {
        let with_status = |resource: Resource| {
            let column = resource.columns().iter().position(|heading| *heading == "STATUS").unwrap_or(0);
            let rows = status.rows(resource).into_iter();
            rows.map(|row| (row.name.clone(), format!("{} ({})", row.name, row.cells[column]))).collect()
        };
        match self {
            Self::Drain => with_status(Resource::Nodes),
            Self::DeletePod => with_status(Resource::Pods),
            Self::Console => Vec::new(),
            _ => {
                status.workloads().into_iter().map(|workload| (reference(&workload), workload.name)).collect()
            }
        }
    }

    /// Returns the variants of the command, as `(value, label)`. The first is the default.
    pub(super) fn values(self, status: &Status<'_>, target: &str) -> Vec<(String, String)> {
        let choice = |value: &str, message_id| (value.to_owned(), translate(message_id, &[]));
        match (self, find_workload(status, target)) {
            (Self::Scale, Some(workload)) => {
                vec![choice(&(workload.replicas + 2).min(MAX_REPLICAS).to_string(), "kubectl-param-replicas")]
            }
            (Self::RollOut, Some(workload)) => {
                let image = next_image(&workload.image);
                vec![
                    choice(&image, "kubectl-image-works"),
                    choice(&format!("{image}-broken"), "kubectl-image-crashes"),
                    choice(&format!("{image}-missing"), "kubectl-image-missing"),
                ]
            }
            (Self::Drain, _) => vec![
                choice("drain", "kubernetes-action-drain-node"),
                choice("cordon", "kubernetes-action-cordon"),
                choice("uncordon", "kubernetes-action-uncordon"),
            ],
            (Self::DeletePod, _) => {
                vec![choice("", "kubectl-graceful"), choice(" --force", "kubectl-param-force")]
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn command_line(self, status: &Status<'_>, target: &str, value: &str) -> String {
        match self {
            Self::Scale => format!("kubectl scale {target} --replicas={value}"),
            Self::RollOut => {
                let workload = find_workload(status, target);
                let containers = workload.as_ref().map_or(&[][..], WorkloadStatus::containers);
                let application =
                    containers.iter().find(|container| container.role == ContainerRole::Application);
                let name =
                    application.map(|container| container.name.as_str()).filter(|name| !name.is_empty());
                format!("kubectl set image {target} {}={value}", name.unwrap_or("*"))
            }
            Self::RollBack => format!("kubectl rollout undo {target}"),
            Self::Drain => format!("kubectl {value} {target}"),
            Self::DeletePod => format!("kubectl delete pod {target}{value}"),
            Self::Console => String::new(),
        }
    }
}
