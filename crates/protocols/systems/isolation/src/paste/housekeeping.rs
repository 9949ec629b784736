//! The commands that a pasted script may have, although they mean nothing to the simulated database.

const HARMLESS: &str = "use,set names,set search_path,set client_encoding,show tables,show databases,\
    show create table,show engine,show variables,show session variables,show global variables,show status,\
    show processlist,show full processlist,show warnings,desc,describe,\
    \\d,\\d+,\\dt,\\l,\\x,\\timing,\\echo,\\pset,\\set prompt1,\\set prompt2";
/// The beginnings of the names of the views in which the servers list their locks and transactions.
const SYSTEM_VIEWS: &str = "pg_locks pg_stat_activity performance_schema. information_schema.";
const DISRUPTIVE: &str = "\\c,\\connect,\\q,exit,quit,create database,drop database,create schema";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Housekeeping {
    Harmless,
    /// It reads a system view, which matters only if that takes the transaction's snapshot.
    Inspection,
    /// It would end a transaction or reset a session's settings.
    Disruptive,
}

/// Returns `None` for a statement that the script needs.
pub(super) fn classify(statement: &str) -> Option<Housekeeping> {
    let words = statement.to_ascii_lowercase() + " ";
    let is_in = |list: &str| {
        list.split(',').any(|start| words.strip_prefix(start).is_some_and(|it| it.starts_with(' ')))
    };
    let source = words.split_once(" from ").map_or("", |(_, source)| source);
    let reads_view = SYSTEM_VIEWS.split(' ').any(|view| source.starts_with(view));
    // A function may end another session, and a second table may be the script's own.
    let is_plain = !["(", " join ", "\n"].iter().any(|part| words.contains(part)) && !source.contains(',');
    if words.starts_with("select ") && reads_view && is_plain {
        return Some(Housekeeping::Inspection);
    }
    // `SET NAMES utf8, autocommit = 0` does more, `USE INDEX (…)` is a clause, and a stray quote swallows lines.
    let sets_more =
        words.starts_with("set ") && (words.contains("autocommit") || words.contains("isolation"));
    if sets_more || words.contains(['(', '\n']) {
        return None;
    }
    if is_in(HARMLESS) {
        return Some(Housekeeping::Harmless);
    }
    is_in(DISRUPTIVE).then_some(Housekeeping::Disruptive)
}
