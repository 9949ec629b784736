//! Reads label selectors, and the rules that limit a pod's nodes.

use netsplit_protocols::systems::kubernetes::spec::{Labels, PlacementKind, PlacementRule, Selector};

use super::Note;
use super::field::Field;

pub(super) const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Reads `matchLabels` and `matchExpressions`. Also returns the labels that a pod must have exactly.
pub(super) fn selector(field: &Field<'_>) -> Result<(Selector, Labels), Note> {
    let mut labels = field.read("matchLabels", Field::labels)?.unwrap_or_default();
    let mut selector = Selector::default();
    for (key, value) in &labels {
        require_label(&mut selector, key, value);
    }
    for expression in field.list("matchExpressions")? {
        let key = expression.require("key")?.text()?;
        let operator = expression.require("operator")?.one_of(&["In", "NotIn", "Exists", "DoesNotExist"])?;
        let values = expression.list("values")?;
        let values: Vec<String> =
            values.iter().map(|value| value.text().map(str::to_owned)).collect::<Result<_, _>>()?;
        match (operator, &values[..]) {
            ("In" | "NotIn", []) => expression.record(expression.missing("values")),
            ("In", [value]) => labels.push((key.to_owned(), value.clone())),
            _ => {}
        }
        let is_negated = matches!(operator, "NotIn" | "DoesNotExist");
        selector.require(key, values, is_negated);
    }
    Ok((selector, labels))
}

/// Narrows `selector` to the pods that have the label `key` with exactly this value.
fn require_label(selector: &mut Selector, key: &str, value: &str) {
    let is_negated = false;
    selector.require(key, vec![value.to_owned()], is_negated);
}

/// Reads the rules that the scheduler must obey. Those that it only prefers are not simulated.
pub(super) fn rules(spec: &Field<'_>, labels: &Labels) -> Result<Vec<PlacementRule>, Note> {
    let mut rules = Vec::new();
    for (name, kind) in
        [("podAntiAffinity", PlacementKind::AntiAffinity), ("podAffinity", PlacementKind::Affinity)]
    {
        for term in spec.list(&format!("affinity.{name}.{REQUIRED}"))? {
            rules.extend(rule(&term, kind, labels)?);
        }
    }
    for constraint in spec.list("topologySpreadConstraints")? {
        let max_skew = constraint.require("maxSkew")?.integer(1, i32::MAX as u32)?;
        match constraint.require("whenUnsatisfiable")?.one_of(&["DoNotSchedule", "ScheduleAnyway"])? {
            "DoNotSchedule" => rules.extend(rule(&constraint, PlacementKind::Spread(max_skew), labels)?),
            _ => constraint.mark_not_simulated(),
        }
    }
    Ok(rules)
}

/// Returns `None` for a rule that selects no pods, or that compares anything other than nodes or zones.
fn rule(term: &Field<'_>, kind: PlacementKind, labels: &Labels) -> Result<Option<PlacementRule>, Note> {
    let key = term.require("topologyKey")?.text()?;
    let is_zonal = matches!(key, "topology.kubernetes.io/zone" | "failure-domain.beta.kubernetes.io/zone");
    let is_simulated = is_zonal || key == "kubernetes.io/hostname";
    let (Some(field), true) = (term.get("labelSelector")?, is_simulated) else {
        term.mark_not_simulated();
        return Ok(None);
    };
    let mut rule = PlacementRule { kind, is_zonal, selector: selector(&field)?.0, is_per_revision: false };
    // `matchLabelKeys` limits the rule to pods that share this pod's values for those keys. The two hash labels
    // identify a revision of the pod template.
    for key in term.list("matchLabelKeys")? {
        let key = key.text()?;
        rule.is_per_revision |= matches!(key, "pod-template-hash" | "controller-revision-hash");
        if let Some((_, value)) = labels.iter().find(|label| label.0 == key) {
            require_label(&mut rule.selector, key, value);
        }
    }
    Ok(Some(rule))
}
