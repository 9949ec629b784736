//! Tells reads from writes, by the commands of SQL, Redis, memcached, MongoDB, DynamoDB and others.

use crate::span::{Action, Product, Role, hash};

/// Each action with the stems of its verbs, which match anywhere in a verb such as `findOneAndUpdate`. The first wins.
type Stems = [(Action, &'static str)];

const STORE_STEMS: &Stems = &[
    (Action::Write, "insert update delete upsert merge replace put write bulk modify"),
    (Action::Read, "select find get read scan search count aggregate distinct range list exists fetch"),
    (Action::Write, "create drop alter truncate remove save patch index"),
    // These change no data themselves.
    (Action::Read, "show explain describe ping connect commit rollback abort prepare reset discard"),
];
const CACHE_STEMS: &Stems = &[
    (Action::Invalidate, "getdel"),
    (Action::Fill, "getset"),
    (Action::Lookup, "get expiretime"),
    (Action::Invalidate, "del unlink flush"),
    (Action::Fill, "set add put push incr decr replace expire cas pop rem trim append prepend insert"),
    (Action::Fill, "store move rename touch persist"),
    (Action::Lookup, "exists range member scan ttl len card score count rank keys hvals index read ping"),
];
/// The words that come before the verb of a batch, as in `BATCH INSERT` and `PIPELINE SET`.
const BATCH_WORDS: [&str; 5] = ["batch", "pipeline", "multi", "begin", "unlogged"];
/// The first words, after any `BEGIN`, of the SQL statements that only control a session or a transaction.
const CONTROL_VERBS: [&str; 6] = ["start", "transaction", "isolation", "set", "savepoint", "release"];
/// The commands that start a connection's last statement. The final two are the resets of asyncpg and Npgsql.
const CLEANUP_COMMANDS: [&str; 5] =
    ["commit", "rollback", "reset all", "select pg_advisory_unlock_all()", "discard all"];

/// Returns the action that the descriptions of one command show, or `None` if they have no known verb.
pub(super) fn action(product: &Product, descriptions: &[&str]) -> Option<Action> {
    let texts: Vec<String> = descriptions.iter().map(|text| keywords(text)).collect();
    if product.role == Role::Cache {
        return texts.iter().find_map(|text| look_up(CACHE_STEMS, words(text).next()?));
    }
    let statements = texts.iter().flat_map(|text| text.split(';'));
    statements.filter_map(|text| store_action(product, text)).max_by_key(|action| *action == Action::Write)
}

fn store_action(product: &Product, statement: &str) -> Option<Action> {
    let words: Vec<&str> = words(statement).collect();
    match words[..] {
        [] => (statement.trim() == "begin").then_some(Action::Read),
        // Any of the common table expressions can write, but `FOR UPDATE` only locks.
        ["with", _, ..] => {
            let writes = |pair: &[&str]| {
                ["insert", "update", "delete", "merge"].contains(&pair[1])
                    && !["for", "key"].contains(&pair[0])
            };
            Some(if words.windows(2).any(writes) { Action::Write } else { Action::Read })
        }
        [verb, ..] if CONTROL_VERBS.contains(&verb) => Some(Action::Read),
        // SQL drivers call any statement a query.
        [verb, ..] if verb.ends_with("query") && product.system == "dynamodb" => Some(Action::Read),
        [verb, ..] => look_up(STORE_STEMS, verb),
    }
}

fn look_up(stems: &Stems, verb: &str) -> Option<Action> {
    stems
        .iter()
        .find(|(_, stems)| stems.split(' ').any(|stem| verb.contains(stem)))
        .map(|(action, _)| *action)
}

/// Returns a command in lowercase, without its strings and its leading comments.
fn keywords(command: &str) -> String {
    let mut command = command.trim_start();
    // ORMs and query generators put comments first.
    while let Some((_, rest)) = [("/*", "*/"), ("--", "\n")]
        .iter()
        .find_map(|(start, end)| command.strip_prefix(start)?.split_once(end))
    {
        command = rest.trim_start();
    }
    // The verb of a MongoDB command is its first key.
    if let Some(document) = command.strip_prefix('{') {
        return document.split(':').next().unwrap_or_default().to_ascii_lowercase();
    }
    command.split('\'').step_by(2).collect::<String>().to_ascii_lowercase()
}

/// Returns the words from the verb on.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let words =
        text.split(|c: char| c.is_whitespace() || "();\"".contains(c)).filter(|word| !word.is_empty());
    words.skip_while(|word| BATCH_WORDS.contains(word))
}

pub(super) fn is_cleanup(statement: &str) -> bool {
    let command = statement.split(';').next().unwrap_or_default().trim();
    CLEANUP_COMMANDS.iter().any(|cleanup| command.eq_ignore_ascii_case(cleanup))
}

/// Hashes the letters outside quotes, so that a statement's numbers and strings do not matter.
pub(super) fn statement_hash(statement: &str) -> u32 {
    hash(statement.split('\'').step_by(2).flat_map(str::bytes).filter(u8::is_ascii_alphabetic)) as u32
}
