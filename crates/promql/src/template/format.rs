//! Formats the values of templates, as Go's `fmt` package and Prometheus's `humanize` functions do.

use super::Value;
use crate::labels::quote;
use crate::math::Date;
use crate::value::{format_exponential, format_general, format_value};

/// The limit on the width and the precision in `printf`.
const MAX_WIDTH: usize = 100;

impl Value {
    pub(super) fn to_text(&self) -> String {
        let list = |items: Vec<String>| format!("[{}]", items.join(" "));
        match self {
            Self::Bool(value) => value.to_string(),
            Self::Int(value) => value.to_string(),
            Self::Float(value) => format_general(*value, None),
            Self::Text(text) => text.clone(),
            Self::Labels(labels) => {
                format!("map{}", list(labels.iter().map(|(name, value)| format!("{name}:{value}")).collect()))
            }
            Self::Sample(sample) => {
                let labels = Self::Labels(sample.labels.clone()).to_text();
                format!("{{{labels} {}}}", format_general(sample.value, None))
            }
            Self::Vector(samples) => {
                list(samples.iter().map(|sample| Self::Sample(sample.clone()).to_text()).collect())
            }
        }
    }

    fn go_type(&self) -> &'static str {
        match self {
            Self::Bool(_) => "bool",
            Self::Int(_) => "int",
            Self::Float(_) => "float64",
            _ => "string",
        }
    }
}

/// Joins values, with a space wherever neither neighbor is a string.
pub(super) fn print(args: &[Value]) -> String {
    let (mut out, mut follows_text) = (String::new(), true);
    for arg in args {
        let is_text = matches!(arg, Value::Text(_));
        if !follows_text && !is_text {
            out.push(' ');
        }
        follows_text = is_text;
        out.push_str(&arg.to_text());
    }
    out
}

/// Formats values by a pattern. As in Go, a mistake appears in the result, such as `%!d(float64=1.5)`.
pub(super) fn printf(mut pattern: &str, args: &[Value]) -> String {
    let (mut out, mut args) = (String::new(), args.iter());
    while let Some((text, directive)) = pattern.split_once('%') {
        out.push_str(text);
        let Some((index, verb)) = directive.char_indices().find(|(_, c)| !"+-# .0123456789".contains(*c))
        else {
            return out + "%!(NOVERB)";
        };
        pattern = &directive[index + verb.len_utf8()..];
        if verb == '%' {
            out.push('%');
        } else if let Some(arg) = args.next() {
            out.push_str(&format_argument(&directive[..index], verb, arg));
        } else {
            out.push_str(&format!("%!{verb}(MISSING)"));
        }
    }
    out.push_str(pattern);
    let extra: Vec<String> = args.map(|arg| format!("{}={}", arg.go_type(), arg.to_text())).collect();
    if extra.is_empty() { out } else { format!("{out}%!(EXTRA {})", extra.join(", ")) }
}

/// `options` has the flags, the width and the precision.
fn format_argument(options: &str, verb: char, arg: &Value) -> String {
    let number = |digits: &str| digits.parse().unwrap_or(0).min(MAX_WIDTH);
    let (flags, sizes) = options.split_at(options.find(|c| !"+-# 0".contains(c)).unwrap_or(options.len()));
    let (width, precision) =
        sizes.split_once('.').map_or((sizes, None), |(width, precision)| (width, Some(number(precision))));
    let mut text = match (verb, arg) {
        ('e' | 'f' | 'g', Value::Float(value)) if !value.is_finite() => format_value(*value),
        ('f', Value::Float(value)) => format!("{value:.*}", precision.unwrap_or(6)),
        ('e', Value::Float(value)) => format_exponential(*value, precision.unwrap_or(6)),
        ('g' | 'v', Value::Float(value)) => format_general(*value, precision),
        ('s' | 'v', Value::Text(text)) => text.chars().take(precision.unwrap_or(usize::MAX)).collect(),
        ('q', Value::Text(text)) => quote(text),
        ('v', _) | ('d', Value::Int(_)) | ('t', Value::Bool(_)) | ('s', Value::Labels(_)) => arg.to_text(),
        _ => {
            let value = format_argument(options, 'v', arg);
            return format!("%!{verb}({}={value})", arg.go_type());
        }
    };
    if flags.contains('+') && verb != 'v' && verb != 's' && text.starts_with(|c: char| c.is_ascii_digit()) {
        text.insert(0, '+');
    }
    let missing = number(width).saturating_sub(text.chars().count());
    if flags.contains('-') {
        text.push_str(&" ".repeat(missing));
    } else if flags.contains('0') {
        text.insert_str(usize::from(text.starts_with(['+', '-'])), &"0".repeat(missing));
    } else {
        text.insert_str(0, &" ".repeat(missing));
    }
    text
}

/// Applies the function with this name, if it is one of the `humanize` family.
pub(super) fn humanize(name: &str, value: f64) -> Option<String> {
    Some(match name.strip_prefix("humanize")? {
        "Percentage" => four_digits(value * 100.0) + "%",
        _ if !value.is_finite() => format_value(value),
        "" => with_prefix(value),
        "1024" => scale_down(value, 1024.0, "ki Mi Gi Ti Pi Ei Zi Yi"),
        "Duration" => duration(value),
        _ => timestamp(value)?,
    })
}

fn four_digits(value: f64) -> String {
    format_general(value, Some(4))
}

fn scale_down(mut value: f64, base: f64, prefixes: &str) -> String {
    let mut prefix = "";
    for next in prefixes.split(' ') {
        if value.abs() >= base {
            (value, prefix) = (value / base, next);
        }
    }
    four_digits(value) + prefix
}

fn with_prefix(mut value: f64) -> String {
    if value == 0.0 || value.abs() >= 1.0 {
        return scale_down(value, 1000.0, "k M G T P E Z Y");
    }
    let mut prefix = "";
    for next in "m u n p f a z y".split(' ') {
        if value.abs() < 1.0 {
            (value, prefix) = (value * 1000.0, next);
        }
    }
    four_digits(value) + prefix
}

fn duration(seconds: f64) -> String {
    let whole = seconds.abs() as u64;
    if whole < 60 {
        return with_prefix(seconds) + "s";
    }
    let parts = [(whole / 86_400, 'd'), (whole / 3600 % 24, 'h'), (whole / 60 % 60, 'm'), (whole % 60, 's')];
    let parts =
        parts.iter().skip_while(|(count, _)| *count == 0).map(|(count, unit)| format!("{count}{unit}"));
    format!("{}{}", if seconds < 0.0 { "-" } else { "" }, parts.collect::<Vec<_>>().join(" "))
}

/// Returns `None` if the time in nanoseconds does not fit in 64 bits.
fn timestamp(seconds: f64) -> Option<String> {
    let nanos = Some(seconds * 1e9).filter(|nanos| nanos.abs() < i64::MAX as f64)?;
    let millis = nanos as i64 / 1_000_000;
    let Date { year, month, day_of_month, second_of_day, .. } = Date::from_unix(millis.div_euclid(1000));
    let (hour, minute, second) = (second_of_day / 3600, second_of_day / 60 % 60, second_of_day % 60);
    let fraction = format!(".{:03}", millis.rem_euclid(1000));
    let fraction = fraction.trim_end_matches(['0', '.']);
    Some(format!("{year}-{month:02}-{day_of_month:02} {hour:02}:{minute:02}:{second:02}{fraction} +0000 UTC"))
}
