use crate::support::*;
use netsplit_traces::{Error, Format, Reader, Repair, Skip};
use serde_json::{Value, json};
use std::io::Write;

const SQL: &str = "SELECT \"secret]}\\\" FROM é";

fn otlp(trace: &str) -> Value {
    let attribute = |key: &str, value: &str| json!({"key": key, "value": {"stringValue": value}});
    json!({"resourceSpans": [{"resource": {"attributes": [attribute("service.name", "shop"), attribute("host.name", "secret")]},
        "scopeSpans": [{"spans": [
            {"traceId": trace, "spanId": "01", "name": "GET /a/7?secret", "kind": "SPAN_KIND_SERVER",
             "startTimeUnixNano": "1000000", "endTimeUnixNano": 10_000_000},
            {"traceId": trace, "spanId": "02", "parentSpanId": "01", "name": SQL, "kind": 3,
             "startTimeUnixNano": "2000000", "endTimeUnixNano": "6000000",
             "attributes": [attribute("db.system.name", "mysql"), attribute("server.address", "secret")]}]}]}]})
}

fn jaeger() -> Value {
    json!({"data": [{"traceID": "a", "spans": [
        {"traceID": "a", "spanID": "2", "operationName": SQL, "startTime": 2000, "duration": 4000, "processID": "p1",
         "references": [{"refType": "CHILD_OF", "spanID": "1"}], "tags": [{"key": "db.type", "value": "mysql"}]},
        {"traceID": "a", "spanID": "1", "operationName": "GET /a/8", "startTime": 1000, "duration": 9000,
         "processID": "p1", "tags": null}],
        "processes": {"p1": {"serviceName": "shop", "tags": [{"key": "hostname", "value": "secret"}]}}}]})
}

fn zipkin() -> Value {
    let shop = json!({"serviceName": "shop"});
    json!([
        {"traceId": "a", "id": "1", "kind": "SERVER", "name": "get /a/9", "timestamp": 1000, "duration": 9000,
         "localEndpoint": shop, "tags": {"host.name": "secret"}},
        {"traceId": "a", "id": "2", "parentId": "1", "kind": "CLIENT", "name": SQL, "timestamp": 2000,
         "duration": 4000, "localEndpoint": shop, "remoteEndpoint": {"serviceName": "mysql"}}])
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn every_format_and_encoding_gives_the_same_design_without_attribute_values() {
    let expected = read(&[zipkin().to_string().as_bytes()], 4096).unwrap();
    assert_eq!(outline(&expected, "shop"), "read mysql query_time=3ms");
    for (format, document) in
        [(Format::Otlp, otlp("a")), (Format::Jaeger, jaeger()), (Format::Zipkin, zipkin())]
    {
        let pretty = format!("\u{feff}{document:#}\n").replace('\n', "\r\n").into_bytes();
        let members = [gzip(&pretty[..99]), gzip(&pretty[99..]), vec![0; 20], vec![b'\n']].concat();
        for file in [document.to_string().into_bytes(), members, pretty] {
            for chunk in [1, 7, 4096] {
                let model = read(&[&file], chunk).unwrap();
                assert_eq!(guessed(&model).scenario, guessed(&expected).scenario);
                assert_eq!(model.summary().formats, [format].into());
                assert_eq!(model.summary().repaired, [].into());
                assert!(!format!("{model:?}").contains("secret"));
            }
        }
    }
}

#[test]
fn a_trace_continues_in_another_file() {
    let [first, second] = [0, 1].map(|index| json!([zipkin()[index]]).to_string().into_bytes());
    let model = read(&[&gzip(&second), &first, &first], 50).unwrap();
    assert_eq!(outline(&model, "shop"), "read mysql query_time=3ms");
    assert_eq!(model.summary().repaired, [(Repair::Duplicate, 1)].into());
}

#[test]
fn a_line_that_breaks_off_anywhere_keeps_its_complete_spans() {
    let [first, second, third] = ["a", "b", "c"].map(|trace| format!("{}\n", otlp(trace)));
    let span_ends = [second.find(",{\"traceId").unwrap(), second.len() - "]}]}]}\n".len()];
    for cut in 1..second.len() - 1 {
        let file = [first.as_bytes(), &second.as_bytes()[..cut], b"\n", third.as_bytes()].concat();
        let model = read(&[&file], 4096).unwrap();
        assert_eq!(model.summary().spans, 4 + span_ends.iter().filter(|end| **end <= cut).count(), "{cut}");
        assert_eq!(model.summary().repaired, [(Repair::Truncated, 1)].into());
    }
}

#[test]
fn a_jaeger_trace_that_breaks_off_before_its_processes_adds_no_service() {
    let mut trace = jaeger()["data"][0].clone();
    trace["spans"][1]["tags"] =
        json!([{"key": "service.name", "value": "shop"}, {"key": "service.namespace", "value": "eu"}]);
    let spans = trace["spans"].to_string().replace(r#""a""#, r#""b""#);
    let file = format!(r#"{{"data": [{trace}, {{"traceID": "b", "spans": {spans}, "proc"#);
    let model = read(&[file.as_bytes()], 4096).unwrap();
    assert_eq!(
        guessed(&model).scenario,
        guessed(&read(&[trace.to_string().as_bytes()], 4096).unwrap()).scenario
    );
    assert_eq!(model.summary().repaired, [(Repair::Truncated, 1)].into());
}

#[test]
fn spans_whose_callers_were_cut_off_are_no_requests_from_users() {
    let mut spans = Vec::new();
    for number in 0..10 {
        let mut trace = Trace { number, spans: Vec::new() };
        trace.span(None, "SERVER", "shop", 0..100);
        trace.call(0, "stock", 10..30);
        let lost = [0..0, 0..2, 0..2, 1..2, 0..2][number as usize / 2].clone();
        trace.spans.drain(lost);
        spans.extend(trace.spans);
    }
    let file = Value::from(spans).to_string();
    let model = read(&[file.trim_end_matches(']').as_bytes()], 4096).unwrap();
    assert_eq!(outline(&model, "shop"), "call stock");
    assert_eq!(model.summary().repaired, [(Repair::Truncated, 1)].into());
    assert_eq!(model.summary().skipped, [(Skip::MissingParent, 8)].into());
}

#[test]
fn a_truncated_gzip_file_keeps_its_beginning() {
    let file = gzip(
        (1..=100).map(|trace| otlp(&trace.to_string()).to_string() + "\n").collect::<String>().as_bytes(),
    );
    let model = read(&[&file[..file.len() * 3 / 4]], 4096).unwrap();
    assert!((50..100).contains(&model.summary().traces));
    assert_eq!(model.summary().repaired[&Repair::Truncated], 1);
}

#[test]
fn bad_input_is_refused_with_its_reason() {
    assert_eq!(Reader::new(100_000).push(&gzip(&vec![b' '; 500_000])), Err(Error::TooLarge(100_000)));
    let error = |file: &[u8]| read(&[file], 4096).unwrap_err();
    assert_eq!(error(b"<html>"), Error::NotJson);
    assert_eq!(error(format!("traces.tar\0\n{}", zipkin()).as_bytes()), Error::NotJson);
    assert_eq!(error(&jaeger().to_string().as_bytes()[..99]), Error::Truncated);
    assert_eq!(error(br#"[{"traceId": "a", "id": "1"}]"#), Error::InvalidSpans);
    assert_eq!(error(b""), Error::NoSpans);
    assert_eq!(error(br#"{"systems": []}"#), Error::NoSpans);
    assert_eq!(error(&[0x1f; 50]), Error::CorruptGzip);
    assert_eq!(error(&[b'['; 500]), Error::RecordTooLarge);
    assert!(matches!(error(zipkin()[1].to_string().as_bytes()), Error::NoUsableTraces(_)));
}

#[test]
fn a_file_without_a_decoder_must_be_utf_8() {
    let file = zipkin().to_string().replace("shop", "größe");
    assert_eq!(read(&[file.as_bytes()], 1).unwrap().summary().spans, 2);
    let latin1: Vec<u8> = file.chars().map(|c| c as u8).collect();
    let utf16 = |to_bytes: fn(u16) -> [u8; 2]| file.encode_utf16().flat_map(to_bytes).collect();
    for bytes in [latin1, utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
        assert_eq!(read(&[&bytes], 7).unwrap_err(), Error::NotJson);
    }
}

#[test]
fn a_damaged_first_line_does_not_affect_the_others() {
    let file = format!("{{\"id\": \"1\",\n{}", zipkin());
    assert_eq!(read(&[file.as_bytes()], 4096).unwrap().summary().spans, 2);
    let first = otlp("a").to_string().replace("shop", "lost").into_bytes();
    let rest = format!("\n{}\n{}\n", otlp("b"), otlp("c"));
    for piece in (1..first.len()).flat_map(|cut| [&first[..cut], &first[cut..]]) {
        let import = guessed(&read(&[&[piece, rest.as_bytes()].concat()], 4096).unwrap());
        let shop = import.endpoints.iter().find(|endpoint| endpoint.part == "shop").unwrap();
        assert_eq!(shop.calls, 2, "{}", String::from_utf8_lossy(piece));
    }
}

#[test]
fn documents_can_be_joined_in_any_layout() {
    let [a, b, c] = ["a", "b", "c"].map(otlp);
    for file in [format!("{a}\n{b:#}\n{c}"), format!("{a},{b},\n{c}"), format!("[\n{a},\n{b},\n{c}\n]")] {
        let model = read(&[file.as_bytes()], 7).unwrap();
        assert_eq!((model.summary().spans, model.summary().repaired.len()), (6, 0), "{file}");
    }
}

#[test]
fn ids_and_times_have_several_spellings() {
    // The first two differ only in case, and the third is the first in hexadecimal.
    let spans = ["AAAAAAAAABA=", "AAAAAAAAAbA=", "0010"].map(|trace| {
        let mut span = zipkin()[0].clone();
        span["traceId"] = trace.into();
        span["id"] = 7.into();
        span["parentId"] = "AAAAAAAAAAA=".into();
        span["duration"] = "9000.0".into();
        span
    });
    let model = read(&[json!(spans).to_string().as_bytes()], 4096).unwrap();
    assert_eq!(model.summary().traces, 2);
    assert_eq!(model.summary().repaired, [(Repair::Duplicate, 1)].into());
}

#[test]
fn a_jaeger_span_with_its_own_process_names_its_instance() {
    let spans = ["a", "b", "c"].map(|host| {
        json!({"traceID": host, "spanID": "1", "operationName": "GET /", "startTime": 1000, "duration": 9000,
               "process": {"serviceName": "shop", "tags": [{"key": "hostname", "value": host}]}})
    });
    let model = read(&[json!({"spans": spans}).to_string().as_bytes()], 4096).unwrap();
    let scenario = guessed(&model).scenario;
    assert_eq!(scenario.design().unwrap().part("shop").unwrap().nodes, Some(3));
}
