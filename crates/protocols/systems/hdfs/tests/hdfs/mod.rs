//! Integration tests of HDFS.

mod fault_cases;
mod stories;
