//! Integration tests of HDFS.

mod fault_cases;
mod protocol;
mod stories;
