//! The saved state of a VM: its memory without the stack, in blocks that copies share.

use std::rc::Rc;

use super::exports::{Global, PAGE_BYTES, STACK_BYTES};
use super::host::Instance;

const BLOCK_BYTES: usize = 4096;
const BLOCKS_PER_PAGE: usize = PAGE_BYTES / BLOCK_BYTES;

type Block = [u8; BLOCK_BYTES];

/// The state of a VM between two calls.
#[derive(Clone, Default)]
pub(crate) struct MemoryImage {
    blocks: Rc<[Rc<Block>]>,
    /// The blocks of the first image that this one descends from. All nodes start from that image.
    base_blocks: Rc<[Rc<Block>]>,
    /// The address of the newest record in the list of promise rejections, or 0.
    rejections: i32,
}

impl MemoryImage {
    /// Copies an instance's state, and keeps the blocks that have not changed.
    pub(crate) fn update(&mut self, instance: &mut Instance) {
        let end = instance.get(Global::Pages) as usize * PAGE_BYTES;
        let mut blocks: Vec<Rc<Block>> = Vec::with_capacity(self.blocks.len());
        let mut page = vec![0; PAGE_BYTES];
        for address in (STACK_BYTES..end).step_by(PAGE_BYTES) {
            instance.read(address, &mut page).expect("a VM that has not trapped has all of its pages");
            for block in page.as_chunks().0 {
                let unchanged = self.blocks.get(blocks.len()).filter(|old| blocks_equal(old, block));
                blocks.push(unchanged.cloned().unwrap_or_else(|| Rc::new(*block)));
            }
        }
        self.blocks = blocks.into();
        self.rejections = instance.get(Global::Rejections);
        if self.base_blocks.is_empty() {
            self.base_blocks = self.blocks.clone();
        }
    }

    /// Replaces an instance's state. Returns `None` if its memory cannot grow enough.
    pub(crate) fn restore(&self, instance: &mut Instance) -> Option<()> {
        let end = STACK_BYTES + self.blocks.len() * BLOCK_BYTES;
        if end > instance.memory_bytes() {
            instance.grow((end - instance.memory_bytes()) / PAGE_BYTES)?;
        }
        // In a browser, each write is a call into JavaScript, so this writes whole pages.
        let mut page = Vec::with_capacity(PAGE_BYTES);
        for (index, blocks) in self.blocks.chunks(BLOCKS_PER_PAGE).enumerate() {
            page.clear();
            blocks.iter().for_each(|block| page.extend_from_slice(&**block));
            instance.write(STACK_BYTES + index * PAGE_BYTES, &page)?;
        }
        instance.set(Global::Pages, (end / PAGE_BYTES) as i32);
        instance.set(Global::Rejections, self.rejections);
        Some(())
    }

    /// The size of everything that is not shared with the first image.
    pub(crate) fn unshared_bytes(&self) -> usize {
        let pairs = self.blocks.iter().zip(&*self.base_blocks);
        let shared_count = pairs.filter(|(block, base)| Rc::ptr_eq(block, base)).count();
        (self.blocks.len() - shared_count) * BLOCK_BYTES + size_of_val(&*self.blocks)
    }
}

fn blocks_equal(a: &Block, b: &Block) -> bool {
    if cfg!(target_arch = "wasm32") {
        // On this target, `==` compares one byte at a time.
        let mut pairs = a.as_chunks().0.iter().zip(b.as_chunks().0);
        pairs.all(|(a, b)| u128::from_ne_bytes(*a) == u128::from_ne_bytes(*b))
    } else {
        a == b
    }
}
