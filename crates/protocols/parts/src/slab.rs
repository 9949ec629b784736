//! A collection with constant-time insertion, lookup and removal, for requests in flight.
//!
//! The slab chooses each value's id. The low bits of an id are the index of a slot, and the high bits are a
//! serial number from the caller, so a stale id never matches a value that reuses the slot.

/// The number of low bits of an id that hold the slot index.
const INDEX_BITS: u32 = 20;

#[derive(Clone, Debug)]
struct Slot<V> {
    /// The value's id plus one, or 0 if the slot is free.
    tag: u64,
    value: Option<V>,
}

/// Holds up to 2^20 values, each under a unique id.
#[derive(Clone, Debug)]
pub struct Slab<V> {
    slots: Vec<Slot<V>>,
    free_indices: Vec<u32>,
    len: u32,
}

impl<V> Default for Slab<V> {
    fn default() -> Self {
        Self { slots: Vec::new(), free_indices: Vec::new(), len: 0 }
    }
}

impl<V> Slab<V> {
    pub fn len(&self) -> u32 {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Inserts a value and returns its id, or `None` if the slab is full. `serial` must fit in 36 bits and
    /// differ on every call.
    pub fn add(&mut self, serial: u64, value: V) -> Option<u64> {
        let index = match self.free_indices.pop() {
            Some(index) => index,
            None if self.slots.len() < 1 << INDEX_BITS => {
                self.slots.push(Slot { tag: 0, value: None });
                self.slots.len() as u32 - 1
            }
            None => return None,
        };
        let id = (serial << INDEX_BITS) | u64::from(index);
        self.slots[index as usize] = Slot { tag: id + 1, value: Some(value) };
        self.len += 1;
        Some(id)
    }

    fn slot_index(id: u64) -> usize {
        (id & ((1 << INDEX_BITS) - 1)) as usize
    }

    /// Returns the value with this id, unless it has been removed.
    pub fn get(&self, id: u64) -> Option<&V> {
        self.slots.get(Self::slot_index(id)).filter(|slot| slot.tag == id + 1)?.value.as_ref()
    }

    /// Returns the value with this id mutably, unless it has been removed.
    pub fn get_mut(&mut self, id: u64) -> Option<&mut V> {
        self.slots.get_mut(Self::slot_index(id)).filter(|slot| slot.tag == id + 1)?.value.as_mut()
    }

    /// Removes and returns the value with this id.
    pub fn remove(&mut self, id: u64) -> Option<V> {
        let index = Self::slot_index(id);
        let slot = self.slots.get_mut(index).filter(|slot| slot.tag == id + 1)?;
        slot.tag = 0;
        self.free_indices.push(index as u32);
        self.len -= 1;
        slot.value.take()
    }

    /// Estimates the heap bytes that a clone allocates.
    pub fn heap_bytes(&self) -> usize {
        size_of_val(&self.slots[..]) + size_of_val(&self.free_indices[..])
    }

    /// Iterates over ids and values in slot order, which may differ from insertion order.
    pub fn iter(&self) -> impl Iterator<Item = (u64, &V)> {
        self.slots.iter().filter_map(|slot| Some((slot.tag.wrapping_sub(1), slot.value.as_ref()?)))
    }
}

#[cfg(test)]
mod tests {
    use super::Slab;

    #[test]
    fn a_stale_id_does_not_match_a_reused_slot() {
        let mut slab = Slab::default();
        let a = slab.add(1, 'a').unwrap();
        let b = slab.add(2, 'b').unwrap();
        assert_eq!((slab.remove(a), slab.len()), (Some('a'), 1));
        let c = slab.add(3, 'c').unwrap();
        assert_ne!(a, c);
        assert_eq!((slab.get(a), slab.get(b), slab.get(c)), (None, Some(&'b'), Some(&'c')));
        assert_eq!(slab.remove(a), None);
        assert_eq!(slab.iter().map(|(_, value)| *value).collect::<String>(), "cb");
    }
}
