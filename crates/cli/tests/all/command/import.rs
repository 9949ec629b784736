//! `netsplit import`.

use serde_json::Value;

use super::{netsplit, stderr, stdout, temp_file};

const TRACE: &str = r#"[{"traceId": "a", "id": "1", "kind": "SERVER", "name": "get /cart", "timestamp": 1000,
    "duration": 5000, "localEndpoint": {"serviceName": "shop"}, "tags": {"user.email": "ann@example.org"}}]"#;

#[test]
fn the_design_goes_to_standard_output_or_to_a_file() {
    let (traces, out) = (temp_file("import.json", TRACE), temp_file("imported.json", ""));
    let piped = netsplit(&["import", &traces, "--set", "users.rate=1"]);
    assert!(stderr(&piped).contains("workers=4?"), "{}", stderr(&piped));
    assert!(stderr(&piped).contains("objectives p99 < 15ms and errors < 1%"), "{}", stderr(&piped));
    let report = stdout(&netsplit(&["import", &traces, "--set", "users.rate=1", "--json", "--out", &out]));
    assert_eq!(std::fs::read_to_string(&out).unwrap(), stdout(&piped));
    assert_eq!(serde_json::from_str::<Value>(&report).unwrap()["verdict"]["is_match"], true);
    assert!(!report.contains("ann@"));
}

#[test]
fn mistakes_are_explained() {
    let (traces, page) = (temp_file("mistakes.json", TRACE), temp_file("page.html", "<html>"));
    let other = temp_file("other-traces.json", TRACE);
    for (arguments, message) in [
        (["--set", "shop.wrkers=2"], "shop.workers"),
        (["--set", "shop.workers=0"], "a whole number from 1 to"),
        (["--out", traces.as_str()], "overwrite"),
        (["--out", other.as_str()], "overwrite"),
        (["--json", page.as_str()], "page.html: The file is not JSON"),
    ] {
        let output = netsplit(&["import", &traces, arguments[0], arguments[1]]);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(message), "{}", stderr(&output));
    }
}

#[test]
fn traces_in_utf_16_need_a_byte_order_mark() {
    let utf16: Vec<u8> = format!("\u{feff}{TRACE}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let path = temp_file("utf16-traces.json", "");
    for (bytes, expected) in [(&utf16[..], "workers=4?"), (&utf16[2..], "save the file as UTF-8")] {
        std::fs::write(&path, bytes).expect("the file is writable");
        let message = stderr(&netsplit(&["import", &path, "--set", "users.rate=1"]));
        assert!(message.contains(expected), "{message}");
    }
}
