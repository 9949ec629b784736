//! Labels, and the selectors that pick pods by them.

use crate::encoding::encode_struct;

/// Labels as `(key, value)`. A selector is a list of labels that must all be present.
pub type Labels = Vec<(String, String)>;

/// Returns true if `labels` contains every label of `selector`.
pub fn selects(selector: &Labels, labels: &Labels) -> bool {
    selector.iter().all(|label| labels.contains(label))
}

/// Returns the single label `app: name`.
pub(crate) fn app_label(name: &str) -> Labels {
    vec![("app".to_owned(), name.to_owned())]
}

/// Returns whether two namespaces can be the same. An empty one is the namespace that `kubectl` is set to, which
/// may be any.
pub fn shares_namespace(first: &str, second: &str) -> bool {
    first.is_empty() || second.is_empty() || first == second
}

/// Returns whether a Service's selector matches the pod called `name`, or a pod of the workload called `name`.
/// Besides `labels`, a StatefulSet's pods have their own name as a label.
pub fn selects_pod(selector: &Labels, name: &str, labels: &Labels) -> bool {
    let is_own_name = |(key, pod): &(String, String)| {
        key == "statefulset.kubernetes.io/pod-name"
            && (pod == name || pod.rsplit_once('-').is_some_and(|(workload, _)| workload == name))
    };
    selector.iter().all(|label| labels.contains(label) || is_own_name(label))
}

/// A label selector. An empty one matches every pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Selector {
    requirements: Vec<Requirement>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Requirement {
    key: String,
    values: Vec<String>,
    is_negated: bool,
}

impl Selector {
    /// Requires the label `key` with one of `values`, or with any value if there are none. `is_negated` requires
    /// the opposite.
    pub fn require(&mut self, key: &str, values: Vec<String>, is_negated: bool) {
        self.requirements.push(Requirement { key: key.to_owned(), values, is_negated });
    }

    /// Returns whether the labels meet every requirement.
    pub fn matches(&self, labels: &Labels) -> bool {
        self.requirements.iter().all(|Requirement { key, values, is_negated }| {
            let is_match = |label: &(String, String)| {
                label.0 == *key && (values.is_empty() || values.contains(&label.1))
            };
            labels.iter().any(is_match) != *is_negated
        })
    }
}

encode_struct!(Selector { requirements });
encode_struct!(Requirement { key, values, is_negated });
