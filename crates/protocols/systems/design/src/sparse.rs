//! A table that is cheap to clone, for per-request and per-key state that every snapshot includes.

use std::rc::Rc;

use netsplit_sim::small::Map;

const PAGE_LEN: u64 = 128;

/// A map from clustered `u64` keys to values that start at their default. Clones share unchanged pages.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sparse<T> {
    pages: Map<u64, Rc<[T; PAGE_LEN as usize]>>,
}

impl<T: Copy + Default> Sparse<T> {
    pub(crate) fn get(&self, key: u64) -> T {
        self.pages.get(&(key / PAGE_LEN)).map_or_else(T::default, |page| page[(key % PAGE_LEN) as usize])
    }

    pub(crate) fn get_mut(&mut self, key: u64) -> &mut T {
        let page =
            self.pages.get_or_insert_with(key / PAGE_LEN, || Rc::new([T::default(); PAGE_LEN as usize]));
        &mut Rc::make_mut(page)[(key % PAGE_LEN) as usize]
    }

    /// Estimates the heap bytes that a clone allocates.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.pages.len() * size_of::<(u64, usize)>()
    }
}
