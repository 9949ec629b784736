//! Integration tests of HDFS.

mod fault_cases;
mod narration;
mod protocol;
mod stories;
