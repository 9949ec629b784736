//! Words for sets of nodes, partitions and links. They use no symbols, which a screen reader would skip.

use super::text::{translate, translate_count};

/// The most nodes that are listed by name where space is not short.
pub const MAX_NAMES: usize = 12;

/// Lists nodes by name, or counts them if there are more than `max_names`.
pub fn list(names: &[&str], max_names: usize) -> String {
    match names {
        _ if names.len() > max_names => translate_count("count-nodes", names.len() as u64),
        [] | [_] => names.concat(),
        [first @ .., last] => {
            translate("summary-list", &[("first", first.join(", ")), ("last", (*last).to_owned())])
        }
    }
}

/// Says who is cut off from whom, without a final period. A single side is cut off from all other nodes.
pub fn partition(sides: &[Vec<&str>], max_names: usize) -> String {
    let sides: Vec<&Vec<&str>> = sides.iter().filter(|side| !side.is_empty()).collect();
    let (few, others) = match sides[..] {
        [side] => (side, translate("summary-other-nodes", &[])),
        [a, b] if a.len() <= b.len() => (a, list(b, max_names)),
        [a, b] => (b, list(a, max_names)),
        _ if sides.is_empty() || sides.len() > max_names => return translate("summary-partitioned", &[]),
        _ => {
            let group = |side: &&Vec<&str>| translate("summary-group", &[("names", list(side, max_names))]);
            let groups: Vec<String> = sides.iter().map(group).collect();
            return translate("summary-groups", &[("groups", groups.join(", "))]);
        }
    };
    let args = [("count", few.len().to_string()), ("names", list(few, max_names)), ("others", others)];
    translate("summary-cut-off", &args)
}

/// Words a link as "between n1 and n2", or as "from n1 to n2".
pub fn link(from: &str, to: &str, is_two_way: bool) -> String {
    let id = if is_two_way { "summary-between" } else { "summary-from-to" };
    translate(id, &[("from", from.to_owned()), ("to", to.to_owned())])
}
