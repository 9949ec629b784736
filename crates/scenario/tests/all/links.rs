//! Every link ever made opens for ever. `links-v1.txt` grows; none of its lines may change.

use netsplit_scenario::{Decoded, decode, encode};

use crate::common;

#[test]
fn old_links_open() {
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
        let Decoded::Scenario(again) = decode(&encode(&scenario), &catalogue) else { panic!("{link}") };
        assert_eq!(again, scenario);
    }
}

/// What happens to links on their way.
#[test]
fn links_survive_the_post() {
    let catalogue = common::catalogue();
    let corpus = include_str!("../links-v1.txt");
    for link in corpus.lines().filter(|line| line.starts_with("#s=") || line.starts_with("1.")) {
        let Decoded::Scenario(right) = decode(link, &catalogue) else { panic!("{link}") };
        let bare = link.trim_start_matches("#s=");
        let address = format!("https://example.org/netsplit/?theme=light#s={bare}");
        let (first, second) = address.split_at(address.len() - 20);
        let encoded = |text: &str| -> String { text.bytes().map(|byte| format!("%{byte:02X}")).collect() };
        for arrived in [
            address.clone(),
            format!("<{address}>"),
            format!("({address})."),
            format!("[the run]({address}), and more"),
            format!("{address}\u{201d}"),
            format!("{first}\r\n    {second}"),
            format!("{first}\u{ad}\u{200b}{second}"),
            format!("{first}=\r\n{second}").replace("s=1.", "s=3D1."),
            address.replace('#', "&amp;embed=1#"),
            address.replace("#s=", "%23s%3D"),
            address.replace("#s=", "%2523s%253D"),
            address.replace("#s=", "#embed=1&amp;s="),
            format!("{address}&embed=1"),
            address.replace("#s=", "#"),
            address.replace("--", "\u{2013}"),
            encoded(&address),
            bare.to_owned(),
            format!("{bare}."),
        ] {
            assert_eq!(decode(&arrived, &catalogue), Decoded::Scenario(right.clone()), "{arrived}");
        }
    }
}

/// Prints lines for the corpus: `MAKE=file.json cargo test -p netsplit-scenario --test all links:: -- --nocapture`.
#[test]
fn lines_for_the_corpus() {
    let Some(file) = std::env::var_os("MAKE") else { return };
    for text in std::fs::read_to_string(file).unwrap().split("\n---\n") {
        let scenario = netsplit_scenario::read(text, &common::catalogue()).unwrap();
        println!("{}\n{}\n", encode(&scenario), scenario.to_json());
    }
}
