//! Reduces a name without `http.route` or `rpc.method` to the parts that are known to be no one's data.
//!
//! Spelling cannot tell a person, a tenant or a token from an unusual route. Every unknown segment therefore becomes
//! `{id}`, because a merged endpoint does less harm than a leak.

use super::route_words::{is_route_word, is_verb, is_version};
use crate::read::host::is_domain;
use std::collections::BTreeSet;

const SEPARATORS: [char; 3] = ['/', ':', ' '];
/// The endings of a class whose methods handle requests.
const CLASS_SUFFIXES: [&str; 3] = ["service", "controller", "handler"];

/// Turns `GET /users/ann/orders` into `GET /users/{id}/orders`. `services` has the traced services, in lowercase.
pub(super) fn public_name(name: &str, services: &BTreeSet<String>) -> String {
    if is_method(name) {
        return name.to_owned();
    }
    let mut result = String::new();
    for piece in name.split_inclusive(SEPARATORS) {
        let (segment, separator) = piece.split_at(piece.trim_end_matches(SEPARATORS).len());
        let is_parameter = result.ends_with("/:") && is_identifier(segment);
        let is_public =
            is_parameter || services.contains(&segment.to_lowercase()) || is_route_segment(segment, services);
        result.extend([if is_public { segment } else { "{id}" }, separator]);
    }
    result
}

fn is_route_segment(segment: &str, services: &BTreeSet<String>) -> bool {
    let words = words(segment);
    // The second part of `v1.2` is a number, which is an id anywhere else.
    let is_minor_version =
        |word: &str| word.len() == 1 && word.parse::<u8>().is_ok() && is_version(&words[0]);
    let is_public = |word: &String| is_route_word(word) || services.contains(word) || is_minor_version(word);
    segment.is_ascii() && !segment.starts_with('~') && !is_domain(segment) && words.iter().all(is_public)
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

/// Recognizes a name from a program's source, such as `shop.CartService/Empty`, `CartsController#show` or `getCart`.
fn is_method(name: &str) -> bool {
    let name = name.strip_prefix("POST /").unwrap_or(name);
    let is_class = |path: &str| {
        let class = path.rsplit('.').next().unwrap_or(path).to_ascii_lowercase();
        path.split('.').all(is_identifier)
            && CLASS_SUFFIXES.iter().any(|suffix| class.ends_with(suffix) && class != *suffix)
    };
    if let Some((service, method)) = name.trim_start_matches('/').split_once('/') {
        // Without a package, this could be a path such as `/customerService/ann`.
        return service.contains('.') && is_class(service) && is_identifier(method);
    }
    match name.rsplit_once(['#', '.']).or_else(|| name.rsplit_once("::")) {
        Some((class, method)) => {
            class.contains(char::is_uppercase) && is_class(class) && is_identifier(method)
        }
        None => {
            name.chars().all(|it| it.is_ascii_alphabetic())
                && words(name).first().is_some_and(|it| is_verb(it))
        }
    }
}

fn is_identifier(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_alphabetic())
        && text.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
}
