//! Labels the connections of the imported design.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::{Design, StepKind, StepPath};

use crate::build::design::graph::Edge;
use crate::ui::util::format;

/// Describes the callee's hit rate, or else the first step along the edge that is more than a plain call.
pub fn edge_label(design: &Design, edge: &Edge, hit_rate: Option<f64>) -> Option<String> {
    if let Some(rate) = hit_rate {
        return Some(translate("import-page-hits", &[("percent", format::percent(rate))]));
    }
    let describe = |(_, path): &(usize, StepPath)| {
        let caller = &design.parts[edge.from];
        let (step, chain) = (caller.step(path)?, caller.step_and_groups(path));
        let is_on_miss = chain.iter().any(|step| step.params.get("when").is_some_and(|when| when == "miss"));
        let is_background =
            chain.iter().any(|step| step.params.get("background").is_some_and(|flag| flag == true));
        let (least, most) = step.repeats();
        let times = if least < most { format!("{least}–{most}") } else { most.to_string() };
        let is_branch = chain.get(1).is_some_and(|group| group.kind == StepKind::Parallel);
        let id = match (most > 1, is_on_miss) {
            (true, true) => "import-page-repeats-on-miss",
            (true, false) if is_branch => "import-page-repeats-parallel",
            (true, false) => "import-page-repeats",
            (false, true) => "import-page-on-miss",
            _ if is_background => "import-page-background",
            _ => {
                let group = chain.iter().find(|step| step.kind == StepKind::Parallel)?;
                let others: Vec<_> = group.steps.iter().filter(|other| other.to != step.to).collect();
                if let [other] = others[..]
                    && let Some(part) = design.part(&other.to)
                {
                    return Some(translate(
                        "import-page-parallel-with",
                        &[("part", part.label().to_owned())],
                    ));
                }
                "import-page-parallel"
            }
        };
        Some(translate(id, &[("times", times)]))
    };
    edge.steps.iter().find_map(describe)
}
