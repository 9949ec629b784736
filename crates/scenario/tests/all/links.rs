//! Links must keep working forever. `links-v1.txt` is an append-only corpus of links, each followed by the
//! JSON that it must decode to.

use netsplit_scenario::{Decoded, decode, encode};

use crate::common;

#[test]
fn every_link_in_the_corpus_decodes() {
    let catalogue = common::catalogue();
    let corpus = include_str!("../links-v1.txt");
    let lines: Vec<&str> = corpus.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
    assert!(lines.len() >= 10 && lines.len().is_multiple_of(2));
    for pair in lines.chunks(2) {
        let [link, json] = pair else { unreachable!() };
        let Decoded::Scenario(scenario) = decode(link, &catalogue) else {
            panic!("{link}: {:?}", decode(link, &catalogue))
        };
        assert_eq!(scenario.to_json(), *json, "{link}");
        let Decoded::Scenario(round_tripped) = decode(&encode(&scenario), &catalogue) else {
            panic!("{link}")
        };
        assert_eq!(round_tripped, scenario);
    }
}

/// Applies the changes that email, chat, Markdown and word processors make to links.
#[test]
fn mangled_links_still_decode() {
    let catalogue = common::catalogue();
    let corpus = include_str!("../links-v1.txt");
    for link in corpus.lines().filter(|line| line.starts_with("#s=") || line.starts_with("1.")) {
        let Decoded::Scenario(expected) = decode(link, &catalogue) else { panic!("{link}") };
        let bare = link.trim_start_matches("#s=");
        let url = format!("https://example.org/netsplit/?theme=light#s={bare}");
        let (head, tail) = url.split_at(url.len() - 20);
        let percent_encode =
            |text: &str| -> String { text.bytes().map(|byte| format!("%{byte:02X}")).collect() };
        for mangled in [
            url.clone(),
            format!("<{url}>"),
            format!("({url})."),
            format!("[the run]({url}), and more"),
            format!("{url}\u{201d}"),
            format!("{head}\r\n    {tail}"),
            format!("{head}\u{ad}\u{200b}{tail}"),
            format!("{head}=\r\n{tail}").replace("s=1.", "s=3D1."),
            url.replace('#', "&amp;embed=1#"),
            url.replace("#s=", "%23s%3D"),
            url.replace("#s=", "%2523s%253D"),
            url.replace("#s=", "#embed=1&amp;s="),
            format!("{url}&embed=1"),
            url.replace("#s=", "#"),
            url.replace("--", "\u{2013}"),
            percent_encode(&url),
            bare.to_owned(),
            format!("{bare}."),
        ] {
            assert_eq!(decode(&mangled, &catalogue), Decoded::Scenario(expected.clone()), "{mangled}");
        }
    }
}

/// A tool, not a test: prints corpus entries for the documents in a file, which `---` lines separate.
///
/// `MAKE=file.json cargo test -p netsplit-scenario --test all links:: -- --nocapture`
#[test]
fn print_corpus_entries() {
    let Some(file) = std::env::var_os("MAKE") else { return };
    for text in std::fs::read_to_string(file).unwrap().split("\n---\n") {
        let scenario = netsplit_scenario::read(text, &common::catalogue()).unwrap();
        println!("{}\n{}\n", encode(&scenario), scenario.to_json());
    }
}
