//! Finds function pointers in a module's initial memory.
//!
//! In WebAssembly, a function pointer is the index of a slot in the function table. Rust stores such pointers
//! in static arrays and in the vtables of `dyn` types. A vtable is a sequence of 32-bit words:
//!
//! ```text
//! drop function (or 0), size, alignment, method, method, …
//! ```
//!
//! The module does not record where its vtables are or how long they are, so they are recognized by this
//! shape. A wrong guess only puts a function into a less suitable module. Calls still work, because of the
//! stubs.

use super::module::{DataSegment, FunctionTable};

/// The size of a word in bytes.
const WORD: u32 = 4;
/// The size of a vtable's header: the drop function, the size and the alignment.
const VTABLE_HEADER_SIZE: u32 = 3 * WORD;
/// The largest alignment that is considered plausible in a vtable.
const MAX_ALIGNMENT: u32 = 16;

/// The content of linear memory after the data segments have been applied.
pub struct InitialMemory {
    /// The address of `bytes[0]`.
    start: u32,
    bytes: Vec<u8>,
}

impl InitialMemory {
    pub fn new(segments: &[DataSegment]) -> Self {
        let end_address = |segment: &DataSegment| segment.address + segment.bytes.len() as u32;
        let start = segments.iter().map(|segment| segment.address).min().unwrap_or_default();
        let end = segments.iter().map(end_address).max().unwrap_or_default();
        let mut bytes = vec![0; (end - start) as usize];
        for segment in segments {
            let offset = (segment.address - start) as usize;
            bytes[offset..offset + segment.bytes.len()].copy_from_slice(segment.bytes);
        }
        Self { start, bytes }
    }

    /// Reads consecutive function pointers from `address`, and returns their function indices. Stops at the
    /// first word that is not a valid pointer, such as a null terminator.
    pub fn function_array(&self, address: u32, table: &FunctionTable) -> Vec<u32> {
        (address..).step_by(WORD as usize).map_while(|entry| self.read_function(entry, table)).collect()
    }

    /// Returns the drop function and the methods of the vtable at `address`, as function indices. The result
    /// is empty if the data there does not look like a vtable.
    pub fn vtable_functions(&self, address: u32, table: &FunctionTable) -> Vec<u32> {
        if !self.is_vtable_header(address, table) || !address.is_multiple_of(WORD) {
            return Vec::new();
        }
        // The methods end where the next vtable starts. A last method followed by the header of a zero-sized
        // type (0, 0, 1) can look like a header too, so if two headers overlap, the later one is the real
        // one.
        let starts_next_vtable =
            |entry: u32| self.is_vtable_header(entry, table) && !self.is_vtable_header(entry + WORD, table);
        let methods = (address + VTABLE_HEADER_SIZE..)
            .step_by(WORD as usize)
            .take_while(|entry| !starts_next_vtable(*entry))
            .map_while(|entry| self.read_function(entry, table));
        let drop_function = self.read_function(address, table);
        drop_function.into_iter().chain(methods).collect()
    }

    fn is_vtable_header(&self, address: u32, table: &FunctionTable) -> bool {
        let Some(drop_pointer) = self.read_word(address) else { return false };
        let Some(size) = self.read_word(address + WORD) else { return false };
        let Some(alignment) = self.read_word(address + 2 * WORD) else { return false };
        let is_valid_layout =
            alignment.is_power_of_two() && alignment <= MAX_ALIGNMENT && size % alignment == 0;
        is_valid_layout && (drop_pointer == 0 || table.function_at(drop_pointer).is_some())
    }

    /// Reads the function pointer at `address`, and returns the index of the function that it points to.
    fn read_function(&self, address: u32, table: &FunctionTable) -> Option<u32> {
        table.function_at(self.read_word(address)?)
    }

    fn read_word(&self, address: u32) -> Option<u32> {
        let offset = address.checked_sub(self.start)? as usize;
        self.bytes.get(offset..offset + WORD as usize)?.try_into().ok().map(u32::from_le_bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a table whose slots 20 to 25 hold the functions 120 to 125.
    fn table() -> FunctionTable {
        FunctionTable { first_slot: 20, functions: (120..126).collect() }
    }

    fn to_bytes(words: &[&[u32]]) -> Vec<u8> {
        words.concat().iter().flat_map(|word| word.to_le_bytes()).collect()
    }

    #[test]
    fn vtable_ends_where_the_next_one_starts() {
        let vtable_without_drop = [0, 8, 4, 21, 22, 23];
        let vtable_with_drop = [24, 4, 4, 25];
        let string_slice = [1_050_000, 7];
        let bytes = to_bytes(&[&vtable_without_drop, &vtable_with_drop, &string_slice]);
        let memory = InitialMemory::new(&[
            DataSegment { address: 1024, bytes: &bytes[..20] },
            DataSegment { address: 1044, bytes: &bytes[20..] },
        ]);
        assert_eq!(memory.vtable_functions(1024, &table()), [121, 122, 123]);
        assert_eq!(memory.vtable_functions(1048, &table()), [124, 125]);
        for other_address in [1028, 1025, 1064, 0, u32::MAX] {
            assert!(memory.vtable_functions(other_address, &table()).is_empty(), "{other_address}");
        }
    }

    #[test]
    fn vtable_keeps_its_last_method_before_the_vtable_of_a_zero_sized_type() {
        let vtable = [0, 8, 4, 21, 22];
        let zero_sized_vtable = [0, 0, 1, 23];
        let bytes = to_bytes(&[&vtable, &zero_sized_vtable, &[1_050_000]]);
        let memory = InitialMemory::new(&[DataSegment { address: 1024, bytes: &bytes }]);
        assert_eq!(memory.vtable_functions(1024, &table()), [121, 122]);
    }
}
