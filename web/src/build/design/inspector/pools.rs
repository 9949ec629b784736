//! A service's connection pools: their connections right now, and their settings.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::design::{Occupancy, Run};
use netsplit_lab::scenario::design::{Category, Part};

use super::{editable, section};
use crate::build::design::page::Page;
use crate::ui::widgets::dom::{El, el, fragment};

/// The most cells for one database. With more connections, each cell stands for several.
const MAX_CELLS: u32 = 60;

/// Renders the pools of the service with this index above their `fields`, if it uses a database.
pub(super) fn pool_section(
    page: &Page<'_>,
    run: &Run<'_>,
    index: usize,
    service: &Part,
    fields: El,
) -> Option<El> {
    let mut queries = service.leaf_steps();
    queries.retain(|step| step.kind.targets() == [Category::Store]);
    let is_queried =
        |name: &String| queries.iter().any(|step| step.to == *name || step.fallback.as_ref() == Some(name));
    let stores = page.editor.design().parts.iter().enumerate().filter(|(_, part)| is_queried(&part.name));
    let is_limited = service.params.get("pool_size").is_some_and(|size| size != 0);
    (!queries.is_empty()).then(|| {
        section(None)
            .class("build-pools")
            .children(
                stores.map(|(store, part)| pools_to(part, &run.connection_pools(index, store), is_limited)),
            )
            .child(editable(page, fields))
    })
}

fn pools_to(store: &Part, pools: &[Occupancy], is_limited: bool) -> El {
    let all: Occupancy = pools.iter().copied().sum();
    let counts = [("busy", all.busy), ("all", all.total), ("count", all.waiting)]
        .map(|(name, count)| (name, count.to_string()));
    let usage = translate(if is_limited { "build-pool-usage" } else { "build-pool-unlimited" }, &counts);
    let target = el("small").child(translate("build-pool-to", &[("to", store.label().to_owned())]));
    let heading = el("header")
        .child(el("h3").child(raw_message("group-design-pool")).child(" ").child(target))
        .child(el("span").class(if all.waiting > 0 { "c-warn" } else { "" }).child(usage));
    let per_cell = all.total.div_ceil(MAX_CELLS).max(1) as usize;
    let instance = |pool: &Occupancy| {
        el("span").children(
            (0..pool.total)
                .step_by(per_cell)
                .map(|slot| el("i").class(if slot < pool.busy { "used" } else { "" })),
        )
    };
    fragment().child(heading).child(
        el("div").class("build-connections").attr("aria-hidden", true).children(pools.iter().map(instance)),
    )
}
