//! Strongly connected components of a directed graph.

/// Returns the component number of each node, using Tarjan's algorithm (1972) with an explicit call stack.
///
/// Components are numbered in reverse topological order: an edge never leads to a higher number.
/// `edge_target(node, i)` returns the target of the node's `i`th edge, or `None` after its last edge.
pub(crate) fn strongly_connected(
    node_count: usize,
    edge_target: impl Fn(u32, usize) -> Option<u32>,
) -> Vec<u32> {
    const UNSET: u32 = u32::MAX;
    let mut index = vec![UNSET; node_count];
    let mut lowlink = vec![0_u32; node_count];
    let mut component = vec![UNSET; node_count];
    let mut next_index = 0;
    let mut component_count = 0;
    let mut stack = Vec::new();
    let mut call_stack = Vec::new();
    for root in 0..node_count as u32 {
        if index[root as usize] != UNSET {
            continue;
        }
        call_stack.push((root, 0));
        while let Some((node, edge_index)) = call_stack.pop() {
            let slot = node as usize;
            if edge_index == 0 {
                (index[slot], lowlink[slot]) = (next_index, next_index);
                next_index += 1;
                stack.push(node);
            }
            if let Some(target) = edge_target(node, edge_index) {
                call_stack.push((node, edge_index + 1));
                if index[target as usize] == UNSET {
                    call_stack.push((target, 0));
                } else if component[target as usize] == UNSET {
                    lowlink[slot] = lowlink[slot].min(index[target as usize]);
                }
                continue;
            }
            if lowlink[slot] == index[slot] {
                while let Some(member) = stack.pop() {
                    component[member as usize] = component_count;
                    if member == node {
                        break;
                    }
                }
                component_count += 1;
            }
            if let Some((parent, _)) = call_stack.last() {
                lowlink[*parent as usize] = lowlink[*parent as usize].min(lowlink[slot]);
            }
        }
    }
    component
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn components_are_numbered_in_reverse_topological_order() {
        // 0 -> 1 <-> 2 -> 3, and 4 is isolated.
        let edges: [&[u32]; 5] = [&[1], &[2], &[1, 3], &[], &[]];
        let components =
            strongly_connected(5, |node, edge_index| edges[node as usize].get(edge_index).copied());
        assert_eq!(components[1], components[2]);
        assert!(
            components[3] < components[1] && components[1] < components[0] && components[4] > components[0]
        );
    }
}
