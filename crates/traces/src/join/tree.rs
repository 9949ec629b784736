//! The parents and children of one trace's spans.

use crate::span::{Kind, Span};

/// The deepest tree that the recursive walk accepts.
const MAX_DEPTH: usize = 200;
/// The number of spans with the same id that are considered as a parent.
const MAX_SHARERS: usize = 64;

pub(super) struct Tree<'a> {
    pub spans: &'a [Span],
    pub roots: Vec<usize>,
    pub children: Vec<Vec<usize>>,
}

impl<'a> Tree<'a> {
    /// The spans must be sorted by id and kind.
    pub(crate) fn new(spans: &'a [Span]) -> Self {
        let mut tree = Self { spans, roots: Vec::new(), children: vec![Vec::new(); spans.len()] };
        let mut order: Vec<usize> = (0..spans.len()).collect();
        order.sort_by_key(|index| spans[*index].start);
        for index in order {
            match parent_of(spans, &spans[index]) {
                Some(parent) => tree.children[parent].push(index),
                None => tree.roots.push(index),
            }
        }
        tree
    }

    /// Returns whether a span is far from every root, or in a cycle.
    pub(crate) fn is_too_deep(&self) -> bool {
        let levels = std::iter::successors(Some(self.roots.clone()), |level| {
            (!level.is_empty())
                .then(|| level.iter().flat_map(|span| &self.children[*span]).copied().collect())
        });
        levels.take(MAX_DEPTH + 1).map(|level| level.len()).sum::<usize>() < self.spans.len()
    }
}

/// Finds a span's parent. In Zipkin, the two sides of a call may share an id.
pub(super) fn parent_of(spans: &[Span], span: &Span) -> Option<usize> {
    let with_id = |id: u64| {
        let first = spans.partition_point(|other| other.id < id);
        (first..spans.len()).take_while(move |index| spans[*index].id == id).take(MAX_SHARERS)
    };
    let sender = with_id(span.id).find(|index| {
        matches!(
            (spans[*index].kind, span.kind),
            (Kind::Client, Kind::Server) | (Kind::Producer, Kind::Consumer)
        )
    });
    sender.or_else(|| {
        with_id(span.parent).max_by_key(|index| {
            let parent = &spans[*index];
            let is_receiver = matches!(parent.kind, Kind::Server | Kind::Consumer);
            let (same_service, same_instance) =
                (parent.service == span.service, parent.instance == span.instance);
            (is_receiver, same_service, same_instance, parent.start <= span.start)
        })
    })
}
