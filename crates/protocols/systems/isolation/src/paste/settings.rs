//! Chooses the product and the isolation level for a pasted script.

use netsplit_parts::capabilities::script::{SessionStatement, WholeScript};
use netsplit_sim::view::Text;
use netsplit_sql::StatementKind::{Begin, Commit, Rollback, Select, Set, Show, Sleep};
use netsplit_sql::{Database, Level, Product, Statement, tokenize};

use super::markers::is_among;
use super::scanner::Scanner;
use crate::script::{default_data, kind_of};
use crate::view::product_name;

/// The signs that a script is written for one product. The lists are separated by commas.
struct Dialect {
    product: Product,
    id: &'static str,
    prompt_endings: &'static str,
    phrases: &'static str,
}

const DIALECTS: [Dialect; 2] = [
    Dialect {
        product: Product::MySql,
        id: "mysql",
        prompt_endings: "mysql>,]>",
        phrases: "engine =,auto_increment,on duplicate key,lock in share mode,autocommit =,set session transaction,\
         show engine,performance_schema,`",
    },
    Dialect {
        product: Product::Postgres,
        id: "postgresql",
        prompt_endings: "=#,=>,*#,*>,!#",
        phrases: "serial,bigserial,on conflict,returning,begin isolation,begin transaction,pg_sleep,pg_locks,\
         for key share,for no key update",
    },
];

/// Adds the settings to a script that has its statements.
pub(super) fn choose(script: &mut WholeScript, scanned: &Scanner) {
    let (product, id) = dialect(scanned).unzip();
    let names_level =
        |statement: &SessionStatement| Statement::parse(&statement.text).is_ok_and(|it| it.level().is_some());
    let is_named = script.statements.iter().any(names_level);
    let products = DIALECTS.iter().map(|it| it.product).filter(|it| product.is_none_or(|own| own == *it));
    // The guarantees follow the setting, so it should be the weakest level that is in use. `None` is the least.
    let own = products.map(|it| weakest_level(it, script)).min().flatten();
    // A script with its own tables is meant for a new server, whatever ran here before.
    let is_complete = script.setup.is_some();
    let level = own.map(|it| it.name().replace(' ', "_")).or(is_complete.then(|| "default".to_owned()));
    script.settings.extend(id.map(|id| ("product", id.to_owned())));
    script.settings.extend(level.map(|level| ("level", level)));

    let uses_default = is_complete && !is_named;
    script.remarks.extend(match product.map(product_name) {
        Some(name) if uses_default => Some(Text::new("isolation-paste-default-level").with("product", name)),
        Some(name) => Some(Text::new("isolation-paste-product").with("product", name)),
        None => uses_default.then(|| Text::new("isolation-paste-default-levels")),
    });
}

/// Returns the product and its id, if the text has signs of exactly one.
fn dialect(scanned: &Scanner) -> Option<(Product, &'static str)> {
    // A quoted token is reduced to its quote, so that its contents do not count.
    let tokens = scanned.pieces.iter().flat_map(|piece| tokenize(&piece.text));
    let tokens =
        tokens.map(|(_, token)| if token.starts_with(['\'', '"', '`']) { &token[..1] } else { token });
    let code = format!(" {} ", tokens.collect::<Vec<_>>().join(" ").to_ascii_lowercase());
    let mut matches = DIALECTS.iter().filter(|Dialect { prompt_endings, phrases, .. }| {
        prompt_endings.split(',').any(|ending| scanned.prompt.ends_with(ending))
            || phrases.split(',').any(|phrase| code.contains(&format!(" {phrase} ")))
    });
    let first = matches.next()?;
    matches.next().is_none().then_some((first.product, first.id))
}

/// Returns the weakest level that the script chooses, unless the result of a statement depends on the setting.
fn weakest_level(product: Product, script: &WholeScript) -> Option<Level> {
    let [low, high] =
        [Level::ReadUncommitted, Level::Serializable].map(|it| query_levels(product, it, script));
    let (mut weakest, mut has_plain_query) = (None, false);
    for ((level, is_plain), (other, _)) in low.into_iter().zip(high) {
        if level == other {
            weakest = Some(level.min(weakest.unwrap_or(level)));
        } else if is_plain {
            has_plain_query = true;
        } else {
            return None;
        }
    }
    // A plain query sees the same rows at every other level.
    weakest.filter(|level| !(has_plain_query && *level == Level::ReadUncommitted))
}

/// Returns the level of each query under a setting, and whether it is a plain one: a transaction of its own, without locks.
///
/// The engine knows how far each `SET` reaches, so each session runs on it alone, with a stand-in for each query.
fn query_levels(product: Product, setting: Level, script: &WholeScript) -> Vec<(Level, bool)> {
    let (mut databases, mut levels) = (netsplit_sim::small::Map::new(), Vec::new());
    for SessionStatement { session: node, text } in &script.statements {
        let database =
            databases.get_or_insert_with(node, || Database::restore(product, setting, &default_data()));
        let is_locking = |(_, token)| is_among(token, "for lock");
        match kind_of(text) {
            Some(Begin | Commit | Rollback | Set) => drop(database.execute(0, text)),
            Some(Show | Sleep) => {}
            kind => {
                database.execute(0, "SELECT * FROM t");
                let only_reads = kind == Some(Select) && !tokenize(text).any(is_locking);
                levels.extend(
                    database.transactions().last().map(|txn| (txn.level, txn.autocommit && only_reads)),
                );
            }
        }
    }
    levels
}
