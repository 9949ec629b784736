//! A service's endpoints and their trees of steps.

use super::{Marks, Part, StepKind};
use crate::document::Params;
use crate::record::{Field, FieldVisitor, ReadError, Record};
use serde_json::Value;

/// One kind of request that a service handles.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Endpoint {
    /// Any text that is unique within the service, such as `GET /products/{id}`.
    pub name: String,
    /// Its steps, in order.
    pub steps: Vec<Step>,
    /// Its parameters, such as `work`. In JSON they are fields of the endpoint itself.
    pub params: Params,
    /// The settings that were guessed or measured.
    pub marks: Marks,
}

impl Endpoint {
    /// Creates an endpoint without steps.
    pub fn new(name: impl Into<String>) -> Self {
        Self { name: name.into(), ..Self::default() }
    }

    /// Returns whether `name` looks like the [dotted name](Part::dotted_name) of a step of the endpoint `other`, as
    /// `GET /v1.1` does for `GET /v1`. A service cannot have both.
    pub fn is_step_name(name: &str, other: &str) -> bool {
        let numbers = name.strip_prefix(other).and_then(|rest| rest.strip_prefix('.'));
        numbers.is_some_and(|numbers| {
            numbers.split('.').all(|number| number.parse::<usize>().is_ok_and(|number| number > 0))
        })
    }
}

impl Record for Endpoint {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("name", &mut self.name);
        visit_params_and_steps(&mut self.params, &mut self.marks, &mut self.steps, visitor);
    }
}

/// One thing that a service does for a request, or a [group](StepKind::is_group) of such things.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    /// The step's operation; `do` in JSON.
    pub kind: StepKind,
    /// The name of the part that the step uses. It is empty in a group.
    pub to: String,
    /// The endpoint that a call asks for, or `None` for the first one.
    pub endpoint: Option<String>,
    /// A part of the same category as `to`, to which retries go.
    pub fallback: Option<String>,
    /// The queue to which an [outbox](StepKind::Outbox) step's messages are relayed, or the dead-letter queue of a
    /// [consume](StepKind::Consume) step.
    pub queue: Option<String>,
    /// The steps in a group.
    pub steps: Vec<Step>,
    /// The step's parameters, such as `timeout`. In JSON they are fields of the step itself.
    pub params: Params,
    /// The settings that were guessed or measured.
    pub marks: Marks,
}

impl Step {
    /// Creates a step with default settings.
    pub fn new(kind: StepKind, to: impl Into<String>) -> Self {
        Self { kind, to: to.into(), ..Self::default() }
    }

    /// Creates a group with default settings.
    pub fn group(kind: StepKind, steps: Vec<Self>) -> Self {
        Self { kind, steps, ..Self::default() }
    }

    /// Returns the fewest and the most times that the step is repeated.
    pub fn repeats(&self) -> (u64, u64) {
        (self.count("repeat"), self.max_repeats())
    }

    pub(crate) fn max_repeats(&self) -> u64 {
        self.count("repeat").max(self.count("repeat_up_to"))
    }

    fn count(&self, id: &str) -> u64 {
        self.params.get(id).and_then(Value::as_f64).map_or(1, |count| count as u64)
    }
}

impl Record for Step {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("do", &mut self.kind);
        if !self.kind.is_group() {
            visitor.required("to", &mut self.to);
            visitor.optional("endpoint", &mut self.endpoint);
            visitor.optional("fallback", &mut self.fallback);
            visitor.optional("queue", &mut self.queue);
        }
        visit_params_and_steps(&mut self.params, &mut self.marks, &mut self.steps, visitor);
    }
}

/// Visits the remaining fields. The steps come last, so that a file does not hide the parameters behind them.
fn visit_params_and_steps(
    params: &mut Params,
    marks: &mut Marks,
    steps: &mut Vec<Step>,
    visitor: &mut FieldVisitor<'_>,
) {
    marks.visit(visitor);
    visitor.flatten(params);
    params.remove("steps");
    visitor.optional("steps", steps);
}

impl Field for StepKind {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        *self = value.as_str().and_then(Self::from_id).ok_or(ReadError::TYPE)?;
        Ok(())
    }
    fn write(&mut self) -> Value {
        self.id().into()
    }
}

/// The position of a step in its service. Without indices, it stands for the endpoint itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepPath {
    /// The index of the endpoint, or `None` for the service's own `steps`.
    pub endpoint: Option<usize>,
    /// The index of each group on the way to the step, and then of the step.
    pub indices: Vec<usize>,
}

impl StepPath {
    /// Returns the path of an endpoint, or of the service's own list of steps.
    pub fn root(endpoint: Option<usize>) -> Self {
        Self { endpoint, indices: Vec::new() }
    }

    /// Returns the path of a step in this endpoint or group.
    #[must_use]
    pub fn child(&self, index: usize) -> Self {
        Self { endpoint: self.endpoint, indices: [&self.indices[..], &[index]].concat() }
    }

    /// Returns the endpoint or the group that contains the step, and the step's index in it.
    pub fn parent(&self) -> Option<(Self, usize)> {
        let (last, rest) = self.indices.split_last()?;
        Some((Self { endpoint: self.endpoint, indices: rest.to_vec() }, *last))
    }

    /// Returns the step's number within its endpoint, such as `3.1` for the first step in the third.
    pub fn number(&self) -> String {
        self.indices.iter().map(|index| (index + 1).to_string()).collect::<Vec<_>>().join(".")
    }

    /// Returns its location in a document, given that of its service.
    pub(crate) fn in_document(&self, part_path: &str) -> String {
        let endpoint = self.endpoint.map(|index| format!(".endpoints[{index}]"));
        let steps = self.indices.iter().map(|index| format!(".steps[{index}]"));
        [part_path.to_owned()].into_iter().chain(endpoint).chain(steps).collect()
    }
}

impl Part {
    /// Returns the steps of all endpoints in the order of the document, with each group before its steps.
    pub fn step_tree(&self) -> Vec<(StepPath, &Step)> {
        fn add<'a>(parent: &StepPath, steps: &'a [Step], all: &mut Vec<(StepPath, &'a Step)>) {
            for (index, step) in steps.iter().enumerate() {
                let path = parent.child(index);
                all.push((path.clone(), step));
                add(&path, &step.steps, all);
            }
        }
        let mut all = Vec::new();
        add(&StepPath::root(None), &self.steps, &mut all);
        for (index, endpoint) in self.endpoints.iter().enumerate() {
            add(&StepPath::root(Some(index)), &endpoint.steps, &mut all);
        }
        all
    }

    /// Returns the steps of [`Self::step_tree`] that are not groups. A run refers to a step by its index in this list.
    pub fn leaf_steps(&self) -> Vec<&Step> {
        fn add<'a>(steps: &'a [Step], all: &mut Vec<&'a Step>) {
            for step in steps {
                if step.kind.is_group() { add(&step.steps, all) } else { all.push(step) }
            }
        }
        let mut all = Vec::new();
        add(&self.steps, &mut all);
        self.endpoints.iter().for_each(|endpoint| add(&endpoint.steps, &mut all));
        all
    }

    /// Calls `edit` on each list of steps: those of the service, its endpoints and their groups.
    pub fn edit_step_lists(&mut self, edit: &mut dyn FnMut(&mut Vec<Step>)) {
        fn visit(steps: &mut Vec<Step>, edit: &mut dyn FnMut(&mut Vec<Step>)) {
            edit(steps);
            steps
                .iter_mut()
                .filter(|step| step.kind.is_group())
                .for_each(|group| visit(&mut group.steps, edit));
        }
        visit(&mut self.steps, edit);
        self.endpoints.iter_mut().for_each(|endpoint| visit(&mut endpoint.steps, edit));
    }

    /// Returns the steps in an endpoint or a group.
    pub fn steps_in(&self, path: &StepPath) -> Option<&Vec<Step>> {
        let root = match path.endpoint {
            Some(index) => &self.endpoints.get(index)?.steps,
            None => &self.steps,
        };
        path.indices.iter().try_fold(root, |steps, index| Some(&steps.get(*index)?.steps))
    }

    /// Returns the steps in an endpoint or a group, for editing.
    pub fn steps_in_mut(&mut self, path: &StepPath) -> Option<&mut Vec<Step>> {
        let root = match path.endpoint {
            Some(index) => &mut self.endpoints.get_mut(index)?.steps,
            None => &mut self.steps,
        };
        path.indices.iter().try_fold(root, |steps, index| Some(&mut steps.get_mut(*index)?.steps))
    }

    pub fn step(&self, path: &StepPath) -> Option<&Step> {
        let (parent, index) = path.parent()?;
        self.steps_in(&parent)?.get(index)
    }

    /// Returns a step, followed by the groups that contain it.
    pub fn step_and_groups(&self, path: &StepPath) -> Vec<&Step> {
        let paths = std::iter::successors(Some(path.clone()), |path| Some(path.parent()?.0));
        paths.filter_map(|path| self.step(&path)).collect()
    }

    /// Returns whether the `when` of the step at `later` can see the result of the step at `earlier`. Results do not
    /// leave a branch of a parallel group, or a step in the background.
    pub fn is_result_visible(&self, earlier: &StepPath, later: &StepPath) -> bool {
        let Some(depth) = earlier.indices.iter().zip(&later.indices).position(|(a, b)| a != b) else {
            return false;
        };
        if earlier.endpoint != later.endpoint || earlier.indices[depth] > later.indices[depth] {
            return false;
        }
        // The result has to leave `earlier` and each of its groups that does not also contain `later`.
        let chain = self.step_and_groups(earlier);
        let levels_to_leave = earlier.indices.len() - depth;
        let is_background = |step: &&Step| step.params.get("background") == Some(&Value::Bool(true));
        let mut parents = chain.iter().skip(1).take(levels_to_leave);
        !chain.iter().take(levels_to_leave).any(is_background)
            && parents.all(|group| group.kind != StepKind::Parallel)
    }

    fn endpoint_name(&self, path: &StepPath) -> Option<&str> {
        Some(&self.endpoints.get(path.endpoint?)?.name)
    }

    /// Returns the start of the [dotted names](super::Design::set) of a step or an endpoint: `shop.GET /cart.3.1`.
    pub fn dotted_name(&self, path: &StepPath) -> String {
        let pieces = [&self.name, self.endpoint_name(path).unwrap_or_default(), &path.number()];
        pieces.into_iter().filter(|piece| !piece.is_empty()).collect::<Vec<_>>().join(".")
    }

    /// Returns what follows the word "step" in a sentence: `3.1 (GET /cart)`.
    pub fn step_label(&self, path: &StepPath) -> String {
        self.endpoint_name(path).map_or_else(|| path.number(), |name| format!("{} ({name})", path.number()))
    }
}
