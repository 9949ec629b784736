//! Integration tests of MongoDB. They form one program, so that it is linked only once.

mod fault_cases;
mod figures;
mod random_schedules;
mod stories;
