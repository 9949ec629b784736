//! Finds the user names and keys in a path that has no `http.route`, by the word before them.

/// The words that are followed by a person, a credential or someone's file, also in the plural.
const OWNERS: &str = "\
    account activate author avatar by-name confirm customer download employee file invitation invite key member \
    org organization owner patient people person player profile reset secret session student tenant token u \
    unsubscribe upload user username verify";
/// The words that start a route's own segment after those, as in `/users/me` and `/account/change-password`.
const ROUTE_WORDS: &str = "\
    access account activate active add address admin all api auth authenticate available avatar balance \
    batch billing bulk by callback card cart change check complete config confirm count create current \
    dashboard data delete detail download edit email exist export favorite feed file find forgot get health \
    history home import index info introspect invite invoice item list log login logout lookup me message \
    metric new notification oauth order password payment preference privacy profile query recent refresh \
    register remove request resend reset revoke role save search security self send session set setting sign \
    signin signout signup stat status subscription summary sync token update upload user validate verify \
    view";
const SEPARATORS: [char; 2] = ['/', ':'];

fn lists(words: &str, word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    words
        .split(' ')
        .any(|listed| word.strip_prefix(listed).is_some_and(|rest| ["", "s", "es"].contains(&rest)))
}

/// Returns whether a segment is part of a route wherever it occurs: a common word, a version or a parameter.
pub(super) fn is_route_segment(segment: &str) -> bool {
    let end =
        segment.char_indices().skip(1).find(|(_, c)| !c.is_lowercase()).map_or(segment.len(), |(at, _)| at);
    let is_version = segment.strip_prefix('v').is_some_and(|number| number.parse::<u8>().is_ok());
    segment.is_empty()
        || segment.starts_with(['{', '<', '[', '(', '*', ':'])
        || is_version
        || lists(ROUTE_WORDS, &segment[..end])
}

/// Turns `GET /users/ann/orders` into `GET /users/{id}/orders`, and `session:ann` into `session:{id}`.
pub(super) fn without_private_names(name: &str) -> String {
    let mut follows_owner = false;
    let pieces = name.split_inclusive(SEPARATORS).flat_map(|piece| {
        let segment = piece.trim_end_matches(SEPARATORS);
        let is_private = follows_owner && !is_route_segment(segment) || segment.starts_with('~');
        // The word before the slash of `UserService/Get` or `Users/Get` names an RPC service.
        let is_in_path = name.starts_with('/') || name.contains(" /") || piece.ends_with(':');
        follows_owner =
            is_in_path && !is_private && lists(OWNERS, segment.rsplit(' ').next().unwrap_or_default());
        [if is_private { "{id}" } else { segment }, &piece[segment.len()..]]
    });
    pieces.collect()
}
