//! Infers dependencies for lists. A read of a list reveals the order of all appends before it, so the longest
//! read of each key gives that key's version order.
//!
//! The dependencies are write-write ([`WW`]), write-read ([`WR`]) and read-write ([`RW`]). A [`Branch`] is a list
//! that was read, shared by the reads of its prefixes.

use super::graph::{GraphBuilder, RW, WR, WW};
use super::history::{Branch, Key, MicroOp, NONE, Outcome, StoredOp, Transactions};
use super::witness::Dependency;

/// Replaces the version of an append that appears only in a read that disagrees with the longest one.
const ELSEWHERE: u32 = NONE - 1;

/// The version order of every list.
///
/// Versions are numbered consecutively across keys. Each key has one version for the empty list, followed by
/// one for each element of its longest read.
pub(super) struct Lists<'a> {
    history: &'a Transactions,
    /// The first version of each key, followed by the total number of versions.
    starts: Vec<u32>,
    /// The transaction that wrote each version. [`NONE`] for an empty list and for a failed or unknown
    /// writer.
    writers: Vec<u32>,
    /// The version that each write created, [`NONE`] if it was never read, or [`ELSEWHERE`].
    version_of_write: Vec<u32>,
    /// For each branch, the length of the prefix that it shares with its key's longest branch.
    common_lengths: Vec<u32>,
}

impl<'a> Lists<'a> {
    pub(crate) fn new(history: &'a Transactions) -> Self {
        let mut starts = vec![0];
        let mut writers = Vec::new();
        let mut version_of_write = vec![NONE; history.writes.len()];
        for (key, Key { longest, .. }) in history.keys.iter().enumerate() {
            writers.push(NONE);
            for value in history.branches.get(*longest as usize).map_or(&[][..], |branch| &branch.list) {
                // Only the first occurrence of a duplicated element counts.
                let write = history
                    .write_of(key as u32, *value)
                    .filter(|write| version_of_write[*write as usize] == NONE);
                if let Some(write) = write {
                    version_of_write[write as usize] = writers.len() as u32;
                }
                writers.push(write.map_or(NONE, |write| history.writer(write)));
            }
            starts.push(writers.len() as u32);
        }
        let common_length = |branch: &Branch| {
            let longest = &history.branches[history.keys[branch.key as usize].longest as usize].list;
            branch.list.iter().zip(longest).take_while(|(a, b)| a == b).count() as u32
        };
        let common_lengths: Vec<u32> = history.branches.iter().map(common_length).collect();
        for (Branch { key, list, .. }, common_length) in history.branches.iter().zip(&common_lengths) {
            for write in
                list[*common_length as usize..].iter().filter_map(|value| history.write_of(*key, *value))
            {
                if version_of_write[write as usize] == NONE {
                    version_of_write[write as usize] = ELSEWHERE;
                }
            }
        }
        Self { history, starts, writers, version_of_write, common_lengths }
    }

    /// Returns the version that a read saw. If it disagrees with the longest list, its last element decides.
    fn version(&self, branch: u32, length: u32) -> Option<u32> {
        let Branch { key, list, .. } = &self.history.branches[branch as usize];
        if length <= self.common_lengths[branch as usize] {
            return Some(self.starts[*key as usize] + length);
        }
        let write = self.history.write_of(*key, list[length as usize - 1])?;
        // Both markers, `ELSEWHERE` and `NONE`, are greater than every real version.
        Some(self.version_of_write[write as usize]).filter(|version| *version < ELSEWHERE)
    }

    /// Returns each read of a transaction with the version that it saw.
    fn versions_read(&self, transaction: u32) -> impl Iterator<Item = (StoredOp, u32)> {
        self.history.ops(transaction).iter().filter_map(|op| match op {
            StoredOp::List { branch, length } => Some((*op, self.version(*branch, *length)?)),
            _ => None,
        })
    }

    /// Adds all data dependencies to the graph.
    pub(crate) fn add_edges(&self, builder: &mut GraphBuilder) {
        // Sort the readers by version with a counting sort. Afterward, `reader_ends[v]` is where those of `v`
        // end.
        let mut reader_ends = vec![0_u32; self.writers.len() + 1];
        for transaction in self.history.committed() {
            self.versions_read(transaction).for_each(|(_, version)| reader_ends[version as usize + 1] += 1);
        }
        for version in 0..self.writers.len() {
            reader_ends[version + 1] += reader_ends[version];
        }
        let mut readers = vec![0_u32; reader_ends[self.writers.len()] as usize];
        for transaction in self.history.committed() {
            for (_, version) in self.versions_read(transaction) {
                readers[reader_ends[version as usize] as usize] = transaction;
                reader_ends[version as usize] += 1;
            }
        }
        // The appends that no read returned, as `(key, writer)`.
        let mut unread: Vec<(u32, u32)> = Vec::new();
        for (write, version) in self.history.writes.iter().zip(&self.version_of_write) {
            if *version == NONE {
                unread.push((write.key, write.writer));
            }
        }
        unread.retain(|(_, writer)| self.history.txns[*writer as usize].outcome != Outcome::Failed);
        unread.sort_unstable();
        let mut unread = &unread[..];
        let mut next_reader = 0;
        let mut current_readers = Vec::new();
        for key in 0..self.history.keys.len() {
            let mut previous_writer = NONE;
            current_readers.clear();
            let versions = self.starts[key] as usize..self.starts[key + 1] as usize;
            for (writer, until) in self.writers[versions.clone()].iter().zip(&reader_ends[versions]) {
                let writer = *writer;
                // A read between two appends of one transaction is an intermediate read, not an
                // anti-dependency.
                if writer != NONE && writer != previous_writer {
                    builder.add(previous_writer, writer, WW);
                    current_readers.drain(..).for_each(|reader| builder.add(reader, writer, RW));
                    previous_writer = writer;
                }
                while next_reader < *until as usize {
                    builder.add(previous_writer, readers[next_reader], WR);
                    current_readers.push(readers[next_reader]);
                    next_reader += 1;
                }
            }
            // An append that was never read comes after every version that was.
            let (key_unread, others) =
                unread.split_at(unread.partition_point(|(write_key, _)| *write_key <= key as u32));
            unread = others;
            let mut unread_writers: Vec<u32> = key_unread
                .iter()
                .map(|(_, writer)| *writer)
                .filter(|writer| *writer != previous_writer)
                .collect();
            unread_writers.iter().for_each(|writer| builder.add(previous_writer, *writer, WW));
            builder.add_all(&current_readers, &mut unread_writers, RW);
        }
    }

    /// Finds the operations behind an edge of the given kind.
    pub(crate) fn explain_edge(&self, from: u32, to: u32, kind: u8) -> Option<Dependency> {
        let appends = || self.history.ops(to).iter().filter(|op| matches!(op, StoredOp::Write(_)));
        match kind {
            WR => self.versions_read(to).find_map(|(op, version)| {
                let version = self.last_known_version(version, self.history.key_of(op), NONE)?;
                (self.writers[version as usize] == from).then(|| self.read_dependency(version))
            }),
            WW => appends().find_map(|op| {
                let Append { key, value: after, version } = self.append(*op);
                let version = self.last_known_version(version - 1, self.history.key_of(*op), to)?;
                let Dependency::WriteRead { value, .. } = self.read_dependency(version) else { return None };
                (self.writers[version as usize] == from).then_some(Dependency::WriteWrite {
                    key,
                    before: value,
                    after,
                })
            }),
            // The remaining kind is `RW`.
            _ => self.versions_read(from).find_map(|(op, version_read)| {
                let MicroOp::Read(_, saw) = self.history.micro_op(op) else { return None };
                let previous_writer = self
                    .last_known_version(version_read, self.history.key_of(op), NONE)
                    .map_or(NONE, |version| self.writers[version as usize]);
                let is_next_append = |append: &&StoredOp| {
                    let version = self.append(**append).version;
                    // No third transaction may have appended between the version that was read and this
                    // append.
                    let between = version_read as usize + 1..version.max(version_read + 1) as usize;
                    self.history.key_of(**append) == self.history.key_of(op)
                        && version > version_read
                        && self.writers[between]
                            .iter()
                            .all(|writer| [NONE, previous_writer, to].contains(writer))
                };
                let Append { key, value: after, .. } = self.append(*appends().find(is_next_append)?);
                Some(Dependency::ReadWrite { key, result: saw.to_vec(), after })
            }),
        }
    }

    /// Returns the latest version of `key` up to `version` whose writer is known and is not `excluded`.
    /// Passing [`NONE`] excludes no transaction.
    fn last_known_version(&self, version: u32, key: u32, excluded: u32) -> Option<u32> {
        let has_other_writer = |version: &u32| ![NONE, excluded].contains(&self.writers[*version as usize]);
        (self.starts[key as usize]..=version).rev().find(has_other_writer)
    }

    /// Describes a read of `version` by its key and last element.
    fn read_dependency(&self, version: u32) -> Dependency {
        let key = self.starts.partition_point(|start| *start <= version) - 1;
        let Key { id: key_id, longest, .. } = self.history.keys[key];
        let list = &self.history.branches[longest as usize].list;
        Dependency::WriteRead { key: key_id, value: list[(version - self.starts[key]) as usize - 1] }
    }

    fn append(&self, op: StoredOp) -> Append {
        let (StoredOp::Write(write), MicroOp::Wrote(key, value)) = (op, self.history.micro_op(op)) else {
            return Append::default();
        };
        let version = match self.version_of_write[write as usize] {
            NONE | ELSEWHERE => self.starts[self.history.key_of(op) as usize + 1],
            version => version,
        };
        Append { key, value, version }
    }
}

#[derive(Default)]
struct Append {
    key: u32,
    value: u32,
    /// The version that the append created, or one past the key's last version if it was never read.
    version: u32,
}
