//! Finds the hosts in the names of operations. A private domain can end in any word, so only a name's form counts.

/// The last parts that mark a dotted name as a file or a method. None is a top-level domain.
const NOT_DOMAINS: &str = "\
    aspx css gif htm html ico js json jsp php svg txt xml \
    cancel create delete destroy edit execute fetch find get handle index list load process publish query receive \
    remove send submit update validate write";

/// The words that a consumer puts before its subject, as in `process.orders`.
const MESSAGING_VERBS: [&str; 3] = ["consume", "process", "receive"];

/// Recognizes `admin.corp.io` and `10.0.0.1`, but not `robots.txt`, `orders.create`, `shop.Cart` or `v1.2`.
pub(crate) fn is_domain(text: &str) -> bool {
    let text = text.trim_end_matches('.');
    let Some((rest, last)) = text.rsplit_once('.') else { return false };
    let is_label = |label: &str| {
        !label.is_empty() && label.chars().all(|letter| letter.is_alphanumeric() || "-_*".contains(letter))
    };
    let is_camel_case = last.contains(char::is_uppercase) && last.contains(char::is_lowercase);
    let is_version = last.parse::<u8>().is_ok() && !rest.contains('.');
    text.split('.').all(is_label)
        && !is_camel_case
        && !is_version
        && !MESSAGING_VERBS.contains(&rest)
        && NOT_DOMAINS.split(' ').all(|ending| ending != last)
}

/// Reduces a URL to its path, even without a scheme, as in Istio's `reviews.default.svc.cluster.local:9080/*`.
pub(super) fn without_host(word: &str) -> &str {
    let after_scheme = word.split_once("://").map(|(_, rest)| rest);
    let address = after_scheme.unwrap_or(word);
    let (host, path) = address.find('/').map_or((address, "/"), |start| address.split_at(start));
    let has_port = host.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
    // Zipkin turns a gRPC method into lowercase, as in `shop.cartservice/additem`.
    let is_rpc_service = path != "/" && host.ends_with("service") && !host.ends_with(".service");
    let is_host = after_scheme.is_some()
        || (host.contains('@') && host.contains(':'))
        || (host.starts_with('[') && host.contains("::"))
        || (has_port && address.contains(['.', '/']))
        || (is_domain(host) && !is_rpc_service);
    if is_host { path } else { word }
}
