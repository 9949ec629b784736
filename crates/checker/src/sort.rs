//! A stable sort with little generic code. Each instantiation of the standard sort adds several kilobytes to
//! the WebAssembly module.

/// The longest input that is sorted by insertion.
const MAX_INSERTION_SORT_LEN: usize = 20;

/// Sorts stably by key. Short inputs use insertion sort; longer ones sort `(key, index)` pairs, so that all
/// item types share one instantiation of the standard sort.
pub(crate) fn by_key<T>(items: &mut Vec<T>, key: impl Fn(&T) -> u64) {
    if items.len() <= MAX_INSERTION_SORT_LEN {
        for end in 1..items.len() {
            let mut index = end;
            while index > 0 && key(&items[index - 1]) > key(&items[index]) {
                items.swap(index - 1, index);
                index -= 1;
            }
        }
        return;
    }
    let mut order: Vec<(u64, u32)> = (0u32..).zip(&*items).map(|(index, item)| (key(item), index)).collect();
    // The indexes make all pairs distinct, so an unstable sort gives a stable result.
    order.sort_unstable();
    let mut unplaced: Vec<Option<T>> = items.drain(..).map(Some).collect();
    items.extend(order.iter().filter_map(|(_, index)| unplaced[*index as usize].take()));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_and_long_inputs_are_sorted_stably() {
        for count in [0usize, 1, 7, 20, 21, 500] {
            let mut items: Vec<(u64, usize)> =
                (0..count).map(|index| ((index as u64 * 7919) % 13, index)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|item| item.0);
            by_key(&mut items, |item| item.0);
            assert_eq!(items, expected);
        }
    }
}
