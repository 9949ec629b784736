//! A product's setting that a help text, a preset or a narration quotes is accepted as a setting of that system.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::products::leading_name;
use netsplit_lab::scenario::directives::Directives;
use netsplit_lab::scenario::{AlgorithmDecl, ParamKind};
use netsplit_protocols::registry;

/// The quoted names that are not accepted, by the reason.
#[rustfmt::skip]
const EXCEPTIONS: &[(&str, &[&str])] = &[
    ("not a setting", &[
        "basic.nack", "basic.reject", "compare-and-set", "compare-and-swap", "CONN_RETRIES",
        "CrashLoopBackOff", "HAProxy", "ImagePullBackOff", "out-of-sync", "PGs", "read-your-writes",
        "ReadIndex", "service_completed_successfully", "SYNC_BLOCK", "up-to-date", "updateSyncHeader", "v4.4",
    ]),
    ("a directive's value, which chooses an algorithm", &[
        "balance leastconn", "LEAST_REQUEST",
    ]),
    ("a field of `monitoring`", &[
        "group_interval", "group_wait", "scrape_timeout",
    ]),
    ("the model's setting measures something else", &[
        "maxqueue", "oplogSizeMB",
    ]),
    ("a feature of the product that the model does not have", &[
        "always_eject_one_host", "disable-l7-retry", "error-limit", "group.instance.id", "hedge_on_per_try_timeout",
        "observe", "proxy_next_upstream_timeout",
        "retriable_request_headers", "sync_relay_log", "worker_connections",
    ]),
    ("the model always uses the product's default", &[
        "commit_failure_policy", "controller.quorum.fetch.timeout.ms", "dfs.client.socket-timeout",
        "dfs.namenode.resource.check.interval", "dfs.namenode.safemode.threshold-pct",
        "dfs.qjournal.write-txns.timeout.ms", "disk_failure_policy",
        "max_ejection_time", "mon_osd_min_down_reporters", "mon_osd_min_up_ratio", "mon_osd_report_timeout",
        "net_ticktime", "osd_op_thread_timeout", "poll_interval", "request.timeout.ms",
    ]),
];

const PRODUCTS: [&str; 4] = ["HAProxy ", "NGINX ", "Envoy ", "twemproxy "];
const FILE_EXTENSIONS: [&str; 5] = [".c", ".cc", ".conf", ".go", ".scala"];

/// Whether a word is written like an identifier: `snake_case`, `dotted.name`, `camelCase` or `with-two-hyphens`.
fn is_identifier(word: &str) -> bool {
    let is_camel_case = word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase);
    let is_file = FILE_EXTENSIONS.iter().any(|extension| word.ends_with(extension));
    word.starts_with(char::is_alphabetic)
        && !is_file
        && (word.contains(['_', '.']) || is_camel_case || word.matches('-').count() > 1)
}

/// Finds the identifiers in a text, and the names in parentheses such as `(HAProxy timeout check: 2 s)`, `(--pre-vote)`
/// and `(ProbeTimeout)`.
fn quoted_names(text: &str) -> Vec<&str> {
    let chunks =
        text.split_whitespace().filter(|chunk| !chunk.contains("://") && !chunk.starts_with(['$', '[', '*']));
    let words = chunks.flat_map(|chunk| chunk.split(|c: char| !c.is_alphanumeric() && !"_.-".contains(c)));
    let identifiers = words.map(|word| word.trim_matches(['.', '-'])).filter(|word| is_identifier(word));
    let in_parentheses = text.split('(').skip(1).filter_map(|rest| {
        let name = rest.split([')', ':', ',', '=']).next()?.trim_end_matches(" in Akka");
        let is_one_name = !name.contains(' ')
            && name.contains(char::is_lowercase)
            && name.chars().skip(1).any(|c| c == '-' || c.is_uppercase());
        let after_product = PRODUCTS.iter().find_map(|product| name.strip_prefix(product));
        let after_product = after_product.filter(|name| !name.starts_with("and "));
        after_product.or((is_one_name || name.starts_with("option ")).then(|| name.trim_start_matches('-')))
    });
    identifiers.chain(in_parentheses).collect()
}

fn names_in(algorithm: &AlgorithmDecl, narration: &str) -> Vec<String> {
    let helps = algorithm.params.iter().map(|param| param.help.as_str());
    let summaries = algorithm.presets.iter().map(|preset| preset.summary.as_str());
    let sources =
        algorithm.presets.iter().flat_map(|preset| &preset.values).map(|value| value.source.as_str());
    let lines = narration.lines().filter(|line| !line.starts_with('#'));
    let sentences = lines.map(|line| line.split_once(" =").map_or(line, |(_, text)| text));
    let names = helps.chain(summaries).chain(sources.clone()).chain(sentences).flat_map(quoted_names);
    names.chain(sources.filter_map(leading_name)).map(str::to_owned).collect()
}

#[test]
fn every_quoted_setting_is_accepted() {
    // For each system's folder, the names that it quotes, and the names and values that it accepts.
    let mut systems: BTreeMap<&str, (BTreeSet<String>, BTreeSet<String>)> = BTreeMap::new();
    for entry in registry::index() {
        let mut algorithms = catalog().patterns.iter().flat_map(|pattern| &pattern.algorithms);
        let Some(algorithm) = algorithms.find(|algorithm| algorithm.id == entry.id) else { continue };
        let path = format!(
            "{}/../protocols/systems/{}/narration/en.ftl",
            env!("CARGO_MANIFEST_DIR"),
            entry.folder()
        );
        let (quoted, accepted) = systems.entry(entry.folder()).or_default();
        quoted.extend(names_in(algorithm, &std::fs::read_to_string(path).expect("a narration")));
        let mut own = BTreeSet::new();
        for param in &algorithm.params {
            own.insert(param.id.clone());
            if let ParamKind::Choice { options } = &param.kind {
                own.extend(options.iter().flat_map(|(id, _)| [id.clone(), id.to_uppercase()]));
            }
        }
        for alias in &algorithm.names().aliases {
            own.insert(alias.name.clone());
            own.extend(alias.values.iter().map(|(value, _)| value.clone()));
        }
        own.extend(algorithm.directives().into_iter().flat_map(Directives::modeled_names).map(str::to_owned));
        // A help text belongs to one algorithm, so another algorithm of the system cannot make up for it.
        let in_help = algorithm.params.iter().flat_map(|param| quoted_names(&param.help));
        quoted.extend(in_help.filter(|name| !own.contains(*name)).map(|name| format!("{name}@{}", entry.id)));
        accepted.extend(own);
    }
    let exceptions = BTreeSet::from_iter(EXCEPTIONS.iter().flat_map(|(_, names)| names.iter().copied()));
    let (mut refused, mut unused) = (Vec::new(), exceptions.clone());
    for (folder, (quoted, accepted)) in &systems {
        for place in quoted.difference(accepted) {
            let name = place.split_once('@').map_or(place.as_str(), |(name, _)| name);
            unused.remove(name);
            refused.extend((!exceptions.contains(name)).then(|| format!("{folder}: {place}")));
        }
    }
    assert!(
        refused.is_empty() && unused.is_empty(),
        "refused: {refused:#?}\nneedless exceptions: {unused:?}"
    );
}

#[test]
fn every_alias_names_a_parameter_of_its_system() {
    for entry in registry::index() {
        let siblings = registry::index().filter(|other| other.folder() == entry.folder());
        let ids = Vec::from_iter(siblings.flat_map(|other| other.record().params).map(|param| param.id));
        for alias in entry.record().aliases {
            assert!(ids.contains(&alias.param), "{}: {}", entry.id, alias.name);
        }
    }
}
