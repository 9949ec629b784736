//! Reads values in the units of configuration files, such as `70%`, `500m`, `600/min` and `30 seconds`.

use crate::{Duration, ParamDecl, ParamKind, json};
use serde_json::Value;

/// The unit of a numeric field, which decides the suffix that its value may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A share or a factor: `70%` is 0.7.
    Ratio,
    /// A percentage: `70%` is 70.
    Percent,
    /// CPU cores: `500m` is 0.5, as in Kubernetes.
    Cores,
    /// Thousandths of a core: `500m` is 500.
    Millicores,
    /// A rate: `600/min`, `10 rps` and nginx's `10r/s` are all 10.
    PerSecond,
}

impl Unit {
    pub(crate) fn of(decl: &ParamDecl) -> Option<Self> {
        match (decl.unit.as_str(), &decl.kind) {
            ("×", _) | ("", ParamKind::Real { max: ..=1.0, .. }) => Some(Self::Ratio),
            ("%", _) => Some(Self::Percent),
            ("vCPU", _) => Some(Self::Cores),
            ("mCPU", _) => Some(Self::Millicores),
            ("1/s", _) => Some(Self::PerSecond),
            _ => None,
        }
    }

    pub(crate) fn convert_param(decl: &ParamDecl, value: &Value) -> Option<Value> {
        Self::of(decl)?.convert(value)
    }

    /// Converts a string with a suffix to a plain number. Returns `None` for any other value.
    pub fn convert(self, value: &Value) -> Option<Value> {
        let text = value.as_str()?.trim();
        let (digits, suffix) = text.split_at(text.find(|c: char| !c.is_ascii_digit() && c != '.')?);
        // Unlike a division, an exponent gives exactly the number that its decimal spelling would.
        let scaled = |exponent: &str| json::parse_number(&[digits, exponent].concat());
        let number = Value::from(match (self, suffix.trim()) {
            (Self::Ratio, "%") => scaled("e-2")?,
            (Self::Cores, "m") => scaled("e-3")?,
            (Self::Percent, "%") | (Self::Millicores, "m") | (Self::PerSecond, "rps" | "qps") => scaled("")?,
            (Self::PerSecond, suffix) => {
                let period = ["/", "r/", "req/"].iter().find_map(|start| suffix.strip_prefix(start))?.trim();
                let period = parse_config_duration(period)
                    .or_else(|| parse_config_duration(&["1", period].concat()))?;
                scaled("")? / period.as_secs_f64()
            }
            _ => return None,
        });
        // JSON has no infinity, which a period of zero gives.
        json::to_integer(&number).map(Value::from).or(number.is_number().then_some(number))
    }

    /// Makes the JSON Schema of a number also accept the strings that [`Self::convert`] does.
    pub(crate) fn extend_schema(self, mut schema: Value) -> Value {
        let suffix = match self {
            Self::Ratio | Self::Percent => "%",
            Self::Cores | Self::Millicores => "m",
            Self::PerSecond => "([rq]ps|(r|req)?/.+)",
        };
        schema["type"] = vec![schema["type"].take(), Value::from("string")].into();
        schema["pattern"] = format!("^[0-9.]+ *{suffix}$").into();
        schema
    }
}

/// The long names of units that Flink accepts, in the singular. A name comes before any name that it ends with.
const UNIT_NAMES: [(&str, &str); 11] = [
    ("nanosecond", "ns"),
    ("microsecond", "us"),
    ("millisecond", "ms"),
    ("nano", "ns"),
    ("micro", "us"),
    ("milli", "ms"),
    ("second", "s"),
    ("sec", "s"),
    ("minute", "m"),
    ("hour", "h"),
    ("day", "d"),
];

/// Parses a duration whose unit may be in capitals or spelled out (`30 seconds`), or in ISO 8601 (`PT1M30S`).
pub(crate) fn parse_config_duration(text: &str) -> Option<Duration> {
    let text = text.to_ascii_lowercase();
    let singular = text.strip_suffix('s').unwrap_or(&text);
    let abbreviated =
        UNIT_NAMES.iter().find_map(|(name, unit)| Some(format!("{}{unit}", singular.strip_suffix(name)?)));
    let iso = || text.strip_prefix('p').map(|terms| terms.replace('t', ""));
    abbreviated.or_else(iso).as_deref().unwrap_or(&text).parse().ok()
}
