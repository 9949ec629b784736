//! The commands that an operator runs with `kubectl`, and their encoding as the engine's actions.

use netsplit_sim::declare::Settings;
use netsplit_sim::node::Action;

use crate::capabilities::ACTIONS;
use crate::encoding::{decode, encode, encode_enum};
use crate::spec::Object;

/// An operator's command. An empty `workload` means the cluster's first Deployment or StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// `kubectl scale`.
    Scale {
        /// The Deployment or StatefulSet.
        workload: String,
        /// The desired number of pods.
        replicas: u32,
    },
    /// `kubectl set image`, which starts a rollout.
    SetImage {
        /// The Deployment or StatefulSet.
        workload: String,
        /// The containers, separated by commas like their images. `*` means all containers, and an empty name the
        /// application's.
        containers: String,
        /// The new image, or empty for the [next version](crate::spec::next_image).
        image: String,
    },
    /// `kubectl rollout restart`.
    RolloutRestart {
        /// The Deployment or StatefulSet.
        workload: String,
    },
    /// `kubectl rollout undo`, which returns to an earlier revision.
    RolloutUndo {
        /// The Deployment or StatefulSet.
        workload: String,
        /// The revision, or 0 for the previous one.
        revision: u32,
    },
    /// `kubectl delete pod`.
    DeletePod {
        /// The pod's name, or empty for the first pod that is not terminating.
        pod: String,
        /// Whether to remove the object without waiting for the kubelet (`--force`).
        force: bool,
    },
    /// `kubectl apply`, which creates objects or replaces those of the same kind and name.
    Apply(Vec<Object>),
    /// `kubectl drain`, which cordons the named node and evicts its pods.
    Drain(String),
    /// `kubectl cordon`, which keeps new pods off the named node.
    Cordon(String),
    /// `kubectl uncordon`, which lets the named node take new pods again.
    Uncordon(String),
    /// `kubectl delete node`.
    DeleteNode(String),
    /// `kubectl taint` with `node.kubernetes.io/out-of-service`, which declares that a node is shut down.
    OutOfService {
        node: String,
        /// Whether to remove the taint instead of adding it.
        remove: bool,
    },
}

encode_enum!(Command {
    0 => Scale { workload, replicas },
    1 => SetImage { workload, containers, image },
    2 => RolloutRestart { workload },
    3 => RolloutUndo { workload, revision },
    4 => DeletePod { pod, force },
    5 => Apply(objects),
    6 => Drain(node),
    7 => Cordon(node),
    8 => Uncordon(node),
    9 => DeleteNode(node),
    10 => OutOfService { node, remove },
});

/// The ids of the system's actions. The page needs them without downloading the actions' parameters.
pub const ACTION_IDS: [&str; ACTIONS.len()] = {
    let (mut ids, mut index) = ([""; ACTIONS.len()], 0);
    while index < ids.len() {
        ids[index] = ACTIONS[index].id;
        index += 1;
    }
    ids
};

impl Command {
    /// Encodes the command. The action has no target even if the command names a node, because the operator
    /// runs it, and that node may be down.
    pub fn to_action(&self) -> Action {
        let args = encode(self);
        Action { id: ACTION_IDS[args[0] as usize].to_owned(), node: None, args }
    }

    /// Decodes the result of [`Command::to_action`]. Returns `None` for any other action.
    pub fn from_action(action: &Action) -> Option<Self> {
        if ACTION_IDS.contains(&action.id.as_str()) { decode(&action.args) } else { None }
    }
}

/// Makes the cluster start with these objects.
pub fn set_initial_objects(settings: &mut Settings, objects: Vec<Object>) {
    settings.set_attachment(encode(&objects));
}

/// Returns the objects that the cluster starts with, or `None` if its parameters describe them.
pub(crate) fn initial_objects(settings: &Settings) -> Option<Vec<Object>> {
    decode(settings.attachment())
}
