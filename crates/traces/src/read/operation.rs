//! Removes ids, hosts, quoted values and query strings from the name of an operation.

use super::host::without_host;
use super::token::has_token;
use netsplit_scenario::design::is_write_endpoint;

/// The extensions of the files that users upload, and often name after themselves.
const DOCUMENTS: [&str; 9] = ["csv", "doc", "docx", "jpeg", "jpg", "pdf", "png", "xlsx", "zip"];

/// Returns the endpoint's name for a span, whose `route` may be empty.
pub(super) fn operation_name(name: &str, route: &str) -> String {
    let name = name.trim().trim_start_matches("HTTP ");
    let (first, rest) = name.split_once(' ').unwrap_or((name, ""));
    // Zipkin turns names into lowercase.
    let verb = first.to_ascii_uppercase();
    let is_sql = ["SELECT", "INSERT", "UPDATE", "DELETE"].contains(&verb.as_str())
        && rest
            .split_whitespace()
            .any(|word| ["from", "into", "set"].iter().any(|key| word.eq_ignore_ascii_case(key)));
    let name = match is_write_endpoint(&verb) {
        _ if is_sql => verb,
        Some(_) => format!("{verb} {}", if route.is_empty() { rest } else { route }),
        None => name.to_owned(),
    };
    let words = without_arguments(&name).split_whitespace();
    words.map(|word| without_ids(without_host(word))).collect::<Vec<_>>().join(" ")
}

/// Cuts a name before its query string, its fragment or its first quoted value.
fn without_arguments(name: &str) -> &str {
    let end = name.match_indices(['?', ';', '#', '"', '\'']).find(|&(index, mark)| {
        let (before, after) = (&name[..index], &name[index + 1..]);
        match mark {
            // Routes have these in `(?P<id>…)` and `{id?}`.
            "?" => !before.ends_with('(') && !after.starts_with('}'),
            // Rails names an action `UsersController#show` or `admin/users#show`.
            "#" => before.split(' ').any(|word| without_host(word).starts_with('/')),
            _ => true,
        }
    });
    end.map_or(name, |(index, _)| name[..index].trim_end_matches([' ', '(', '=', ':']))
}

pub(super) fn without_ids(word: &str) -> String {
    const SEPARATORS: [char; 4] = ['/', ':', '=', '#'];
    let mut is_value = false;
    let pieces = word.split_inclusive(SEPARATORS).flat_map(|piece| {
        let segment = piece.trim_end_matches(SEPARATORS);
        let is_hidden = is_value || is_id(segment);
        // A route's `{action=Index}` is a default.
        is_value = piece.ends_with('=') && !piece.starts_with('{');
        [if is_hidden { "{id}" } else { segment }, &piece[segment.len()..]]
    });
    pieces.collect()
}

/// Recognizes numbers, UUIDs, tokens, email addresses and the names of documents, but not `v2` or `oauth2`.
fn is_id(segment: &str) -> bool {
    let digits = segment.bytes().filter(u8::is_ascii_digit).count();
    let is_number = |piece: &str| !piece.is_empty() && piece.bytes().all(|byte| byte.is_ascii_digit());
    let is_token = segment.len() >= 8
        && (segment.bytes().all(|byte| byte.is_ascii_hexdigit())
            || (digits > 0 && !segment.contains(char::is_lowercase)));
    let is_jwt = ["eyJ", "eyj"].iter().any(|start| segment.starts_with(start)) && segment.contains('.');
    digits >= 4
        || is_jwt
        || is_token
        || has_token(segment)
        || segment.rsplit_once('.').is_some_and(|(_, it)| DOCUMENTS.contains(&&*it.to_ascii_lowercase()))
        || segment.contains(['@', '%'])
        || segment.split(['-', '_', ',']).any(is_number)
}

#[cfg(test)]
mod tests {
    use super::operation_name;

    #[test]
    fn names_lose_their_ids_and_keep_their_words() {
        for (name, route, expected) in [
            ("get /v2/users/17/orders/order-3", "", "GET /v2/users/{id}/orders/{id}"),
            ("HTTP GET https://me:secret@host/oauth2?token=x y", "", "GET /oauth2"),
            ("PUT /a/7f92225f-8582-4368-9f5a-923a67153d88/ann@example.org", "", "PUT /a/{id}/{id}"),
            ("GET /users/ann", "/users/:name", "GET /users/:name"),
            ("shop.v1.Cart/AddItem", "", "shop.v1.Cart/AddItem"),
            ("delete from users where name = 'ann'", "", "DELETE"),
            ("reviews.corp.svc.cluster.local:9080/*", "", "/*"),
            ("get reviews:9080/stars/7", "", "GET /stars/{id}"),
            ("egress reviews.corp.svc.cluster.local", "", "egress /"),
            ("GET shop.example.org/a#token", "", "GET /a"),
            ("GET [fe80::a]/x", "", "GET /x"),
            ("GET users.index", "", "GET users.index"),
            ("admin/users#show", "", "admin/users#show"),
            ("login user=ann", "", "login user={id}"),
            ("CALL greet('ann')", "", "CALL greet"),
            ("GET", "^users/(?P<id>.+)/posts", "GET ^users/(?P<id>.+)/posts"),
            ("GET", "{action=Index}/{id?}", "GET {action=Index}/{id?}"),
            ("GET /reset/eyJhbGci.eyJzdWIi.abc", "", "GET /reset/{id}"),
            ("GET /a/PlaceHolderTokenQzXvKwRtNmBpLs", "", "GET /a/{id}"),
            ("get /a/sk_live_wfkqoznvhtrbaxlm", "", "GET /a/{id}"),
            (
                "shop.RecommendationService/GetSupportedCurrencies",
                "",
                "shop.RecommendationService/GetSupportedCurrencies",
            ),
            ("GET /scans/ann-passport.PDF", "", "GET /scans/{id}"),
            ("fetch ann:secret@db/orders", "", "fetch /orders"),
            ("GET billing.example.com", "", "GET /"),
            ("GET admin.corp.io", "", "GET /"),
            ("shop.corp.de/checkout", "", "/checkout"),
            ("job:17", "", "job:{id}"),
            ("größe 12", "", "größe {id}"),
        ] {
            assert_eq!(operation_name(name, route), expected);
        }
    }
}
