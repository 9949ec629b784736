//! End-to-end tests of the `netsplit` command. They form one program, so that it is linked only once.

mod command;
mod documents;
mod files;
mod grade;
mod history;
mod maelstrom;
mod reference;
