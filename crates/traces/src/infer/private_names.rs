//! Finds the user names and tokens in a name that has no `http.route`, by their spelling and their neighbors.
//!
//! Route words are always kept. Any other word is hidden wherever an id is likely, because a merged endpoint
//! does less harm than a leak. Each list starts and ends with a space, and also stands for its plurals.

use crate::read::token::has_token;

/// The words that introduce a person, a credential or someone's file.
const OWNERS: &str = " \
    account activate activation as author avatar by code confirm confirmation contact customer download \
    employee file for from home invitation invite key link login logout magic member org organization owner \
    password patient people person player profile reset secret session share signin student tenant to token u \
    unsubscribe upload user username verification verify ";
/// The words that follow a person, as in `/ann/followers`.
const POSSESSIONS: &str = " avatar follower following friend inbox photo post profile repo setting timeline ";
/// The words that take the place of a person, as in `/users/me/playlists`.
const PRONOUNS: &str = " current me my self ";
/// The other route words. None is a common personal name.
const ROUTE_WORDS: &str = " \
    2fa accept access active add address admin all api app apply approve archive article assign auth \
    authenticate authorize available balance batch billing blog bulk calculate callback cancel capture card \
    cart catalog categories category change charge check checkout click client close comment complete \
    config count create daily dashboard data default delete detail disable edit email enable estimate event \
    exist export favorite featured feed filter find forgot forum general get github google health healthz \
    history id import in index info internal introspect inventory invoice item latest list live log lookup \
    mail message method metric monthly name nearby new notification oauth oauth2 open order out overview \
    page payment pending permission phone ping popular preference preview price pricing privacy process \
    product public publish query quote read ready recent refresh refund register reject related remove \
    report request resend reserve retry review revoke role run sale save search security send service set \
    shipping show sign signout signup similar site sso start stat status stock stop store stream submit \
    subscription suggest summary sync tag test top total track transfer trending type unread up update uuid \
    validate version view web webhook weekly write ";
const SEPARATORS: [char; 3] = ['/', ':', ' '];
const PARAMETER_STARTS: [char; 6] = ['{', '<', '[', '(', '*', ':'];
const MIN_TOKEN_LENGTH: usize = 8;
/// The lengths of a word that may be several route words, such as `getbyid`. A shorter one may be `toby`.
const COMPOUND_LENGTHS: std::ops::Range<usize> = 5..32;

fn lists(list: &str, word: &str) -> bool {
    let stems = ["", "s", "es"].iter().filter_map(|ending| word.strip_suffix(ending));
    stems.filter(|stem| stem.len() > 2 || *stem == word).any(|stem| list.contains(&format!(" {stem} ")))
}

/// Splits a segment at punctuation and in camel case, and returns its words in lowercase.
fn words(segment: &str) -> Vec<String> {
    let mut spaced = String::new();
    for (previous, letter) in " ".chars().chain(segment.chars()).zip(segment.chars()) {
        spaced.extend((previous.is_lowercase() && letter.is_uppercase()).then_some(' '));
        spaced.push(if letter.is_alphanumeric() { letter.to_ascii_lowercase() } else { ' ' });
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

fn is_route_word(word: &str) -> bool {
    let is_listed = |word| [ROUTE_WORDS, OWNERS, POSSESSIONS, PRONOUNS].iter().any(|list| lists(list, word));
    let is_number = |text: &str| text.replace("alpha", "").replace("beta", "").parse::<u8>().is_ok();
    let is_compound = || {
        let mut starts = vec![0];
        for end in 2..=word.len() {
            let ends_word = starts.iter().any(|&start| end - start > 1 && is_listed(&word[start..end]));
            starts.extend(ends_word.then_some(end));
        }
        starts.contains(&word.len())
    };
    is_listed(word)
        || word.strip_prefix('v').is_some_and(is_number)
        || word.is_ascii() && COMPOUND_LENGTHS.contains(&word.len()) && is_compound()
}

/// Returns whether a segment is part of a route wherever it occurs: a parameter, or only route words.
pub(super) fn is_route_segment(segment: &str) -> bool {
    segment.starts_with(PARAMETER_STARTS) || words(segment).iter().all(|word| is_route_word(word))
}

/// Turns `GET /users/ann/orders` into `GET /users/{id}/orders`, and `session:ann` into `session:{id}`.
pub(super) fn without_private_names(name: &str) -> String {
    let is_path = name.starts_with('/') || name.contains(" /");
    let is_asset = name.contains("/assets/") || name.contains("/static/");
    let pieces: Vec<&str> = name.split_inclusive(SEPARATORS).collect();
    let (mut follows_owner, mut follows_plural) = (false, false);
    let mut result = String::new();
    for (index, piece) in pieces.iter().enumerate() {
        let (segment, separator) = piece.split_at(piece.trim_end_matches(SEPARATORS).len());
        let is_parameter = segment.starts_with(PARAMETER_STARTS) || index > 0 && pieces[index - 1] == ":";
        // Outside a path, `Users/Rename` names a service and its method too.
        let is_class = !is_path && segment.starts_with(char::is_uppercase);
        let has_members = separator == "/" && !is_service(segment) && !is_class;
        let next = pieces.get(index + 1).map_or("", |next| next.trim_end_matches(SEPARATORS));
        let is_suspect = follows_owner
            || follows_plural
            || separator == "/" && is_path && lists(POSSESSIONS, next)
            || has_token(segment, MIN_TOKEN_LENGTH);
        let is_private =
            segment.starts_with('~') || is_suspect && !is_parameter && !is_route_segment(segment);
        result.extend([if is_private { "{id}" } else { segment }, separator]);

        let can_mark = !is_private && !is_parameter && (has_members || separator != "/");
        let words = words(segment);
        let has = |list| words.iter().any(|word| lists(list, word));
        // An owner's id may come after more route words, as in `/users/by-email/ann`.
        follows_owner = can_mark && (has(OWNERS) || follows_owner && !has(PRONOUNS));
        follows_plural = can_mark && has_members && !is_asset && is_plural(segment);
    }
    result
}

/// Recognizes an RPC service, such as `shop.Users` or `UserService`. The next segment is its method.
pub(super) fn is_service(segment: &str) -> bool {
    segment.contains('.') || segment.to_ascii_lowercase().ends_with("service")
}

pub(super) fn is_plural(segment: &str) -> bool {
    segment.ends_with('s') && !["ss", "us", "is", "ics"].iter().any(|ending| segment.ends_with(ending))
}
