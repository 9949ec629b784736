//! Times, numbers and speeds in words.

use netsplit_lab::text::{counted, decimal, group, point, say};

use super::math;

pub use netsplit_lab::text::count;

/// "00:12.480", or "1:02:03.480" from an hour on.
pub fn clock(ns: u64) -> String {
    let ms = ns / 1_000_000;
    let (hours, minutes, seconds, ms) = (ms / 3_600_000, ms / 60_000 % 60, ms / 1000 % 60, ms % 1000);
    if hours > 0 {
        format!("{hours}:{minutes:02}:{seconds:02}{}{ms:03}", point())
    } else {
        format!("{minutes:02}:{seconds:02}{}{ms:03}", point())
    }
}

/// An instant on the time line: "12.48 s", "3 min 2 s".
pub fn time(ns: u64) -> String {
    if ns < 120_000_000_000 {
        let parts = (ns + 5_000_000) / 10_000_000;
        format!("{}{}{:02} s", parts / 100, point(), parts % 100)
    } else {
        let seconds = ns / 1_000_000_000;
        format!("{} min {} s", seconds / 60, seconds % 60)
    }
}

/// An instant to the millisecond: "12.480 s".
pub fn precise_time(ns: u64) -> String {
    format!("{} s", decimal(ns as f64 / 1e9, 3))
}

/// A length of time: "850 ns", "1.5 ms", "12.48 s".
pub fn duration(ns: u64) -> String {
    if ns == 0 {
        return "0 s".to_owned();
    }
    let (size, unit) = match ns {
        0..1_000 => (1.0, "ns"),
        1_000..1_000_000 => (1e3, "µs"),
        1_000_000..1_000_000_000 => (1e6, "ms"),
        1_000_000_000..120_000_000_000 => (1e9, "s"),
        _ => (60e9, "min"),
    };
    format!("{} {unit}", number(ns as f64 / size))
}

/// Three significant digits without trailing zeros: "0.153", "12.5", "320", "1.2 k" is left to [`count`].
pub fn number(value: f64) -> String {
    if !value.is_finite() {
        return "–".to_owned();
    }
    let size = value.abs();
    let places = match size {
        s if s >= 100.0 => 0,
        s if s >= 10.0 => 1,
        s if s >= 1.0 => 2,
        s if s > 0.0 => (2 - math::log10(s).floor() as i32).clamp(0, 9) as usize,
        _ => 0,
    };
    let text = format!("{value:.places$}");
    if text.contains('.') {
        let text = text.trim_end_matches('0').trim_end_matches('.');
        if text == "-0" { "0".to_owned() } else { localize_decimal(text) }
    } else {
        group(&text)
    }
}

/// A number in English form without groups ("0.25") as the page writes it.
pub fn localize_decimal(number: &str) -> String {
    number.replace('.', point().encode_utf8(&mut [0; 4]))
}

/// "0.1×".
pub fn speed(value: f64) -> String {
    format!("{}×", number(value))
}

/// "1/200 of real time", "real time", "10× real time".
pub fn relative_speed(value: f64) -> String {
    let slower = (1.0 / value.max(1e-6)).round();
    if (value - 1.0).abs() < 1e-9 {
        say("speed-real", &[])
    } else if value < 1.0 && (slower * value - 1.0).abs() < 1e-6 {
        counted("speed-slower", slower as u64)
    } else {
        say("speed-times", &[("speed", speed(value))])
    }
}

/// "62%".
pub fn percent(share: f64) -> String {
    say("share-in-percent", &[("percent", format!("{:.0}", (share * 100.0).clamp(0.0, 100.0)))])
}

/// An id as words: "leader_election" is "Leader election".
pub fn sentence_case(id: &str) -> String {
    let words = id.replace('_', " ");
    let mut letters = words.chars();
    // The tables of all letters are 10 KB of the page; these are the ones of Western Europe.
    let first = letters.next().map(|first| match u8::try_from(first) {
        Ok(letter @ (0xe0..=0xf6 | 0xf8..=0xfe)) => char::from(letter - 0x20),
        _ => first.to_ascii_uppercase(),
    });
    first.into_iter().chain(letters).collect()
}

/// Who an entry of the event log is about, and the rest of its sentence. A sentence about somebody else is
/// told as what this node says.
pub fn split_subject<'a>(node: &'a str, sentence: &'a str) -> (&'a str, String) {
    if node.is_empty() {
        return ("", sentence.to_owned());
    }
    if let Some(rest) =
        sentence.strip_prefix(node).filter(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()))
    {
        return (node, rest.to_owned());
    }
    let first = sentence.split([' ', ',', ':']).next().unwrap_or_default();
    let name =
        first.starts_with(|c: char| c.is_ascii_lowercase()) && first.ends_with(|c: char| c.is_ascii_digit());
    (node, if name { format!(": {sentence}") } else { format!(" {sentence}") })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_speed_is_said_beside_real_time() {
        let said = [0.001, 0.005, 0.03, 1.0, 10.0].map(relative_speed);
        assert_eq!(
            said,
            ["1/1,000 of real time", "1/200 of real time", "0.03× real time", "real time", "10× real time"]
        );
    }

    #[test]
    fn times_are_formatted_with_units() {
        assert_eq!(clock(12_480_000_000), "00:12.480");
        assert_eq!(clock(3_723_480_000_000), "1:02:03.480");
        assert_eq!(time(12_480_000_000), "12.48 s");
        assert_eq!(precise_time(12_480_000_000), "12.480 s");
        assert_eq!(time(182_000_000_000), "3 min 2 s");
        assert_eq!(duration(1_500_000), "1.5 ms");
        assert_eq!(duration(850), "850 ns");
    }

    #[test]
    fn numbers_are_short() {
        for (value, text) in [
            (0.1, "0.1"),
            (0.0, "0"),
            (12.345, "12.3"),
            (1234.0, "1,234"),
            (0.001, "0.001"),
            (-0.0001, "-0.0001"),
        ] {
            assert_eq!(number(value), text);
        }
        assert_eq!(count(1_234_567), "1,234,567");
        assert_eq!(speed(0.02), "0.02×");
        assert_eq!(percent(0.618), "62%");
        for (id, words) in
            [("leader_election", "Leader election"), ("übergaben", "Übergaben"), ("×2", "×2"), ("", "")]
        {
            assert_eq!(sentence_case(id), words);
        }
    }

    #[test]
    fn sentences_have_a_subject() {
        assert_eq!(split_subject("n1", "n1 votes for n2"), ("n1", " votes for n2".to_owned()));
        assert_eq!(split_subject("n1", "is leader of term 1"), ("n1", " is leader of term 1".to_owned()));
        assert_eq!(split_subject("c2", "n1 could not serve"), ("c2", ": n1 could not serve".to_owned()));
        assert_eq!(split_subject("n1", "n12 is down"), ("n1", ": n12 is down".to_owned()));
    }
}
