//! Decodes arbitrary input as a link. Decoding must never panic, and a valid link must survive a round trip.
#![no_main]

#[path = "../../tests/all/common/mod.rs"]
#[allow(dead_code, reason = "only the catalog is used")]
mod common;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use libfuzzer_sys::fuzz_target;
use netsplit_scenario::{Decoded, decode, encode};

fuzz_target!(|data: &[u8]| {
    let catalog = common::catalogue();
    if let Ok(text) = std::str::from_utf8(data) {
        let _ = decode(text, &catalog);
    }
    // Random text almost never has a valid checksum. To reach the code behind that check, wrap the input in a
    // well-formed link: as is to exercise the decompressor, and compressed to exercise the scenario parser.
    let deflated = miniz_oxide::deflate::compress_to_vec(data, 1);
    for payload in [data, &deflated] {
        let link = format!("#s=1.{}.{:08x}", URL_SAFE_NO_PAD.encode(payload), crc32fast::hash(payload));
        if let Decoded::Scenario(scenario) = decode(&link, &catalog) {
            assert_eq!(decode(&encode(&scenario), &catalog), Decoded::Scenario(scenario));
        }
    }
});
