//! Encodes a scenario as a shareable link, and decodes it again.
//!
//! A link's fragment is `#s=1.<payload>.<check>`:
//!
//! - `1` is the [`WIRE_VERSION`].
//! - The payload is the scenario's compact JSON, compressed with raw DEFLATE and encoded as unpadded
//!   base64url.
//! - The check is the CRC-32 of the compressed bytes, as 8 lowercase hexadecimal digits. It comes last, so a
//!   truncated link can be told apart from a corrupted one.

use crate::catalogue::Catalogue;
use crate::validate::{self, Problems};
use crate::{Scenario, limits, url_params};
use base64ct::{Base64UrlUnpadded, Encoding as _};
use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use miniz_oxide::deflate;
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress, inflate_flags};
use std::fmt;

/// The version of the wire format.
const WIRE_VERSION: u32 = 1;

/// The highest compression level of `miniz_oxide`.
const BEST_COMPRESSION: u8 = 10;

/// The length of a link's check in hexadecimal digits.
const CHECK_DIGITS: usize = 8;

/// The CRC-32 variant used by gzip and PNG. Links are too short to benefit from a lookup table, and the table
/// would compress poorly in the page's download.
const CRC32: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC);

/// The result of decoding a link.
#[derive(Clone, Debug, PartialEq)]
pub enum Decoded {
    /// The link does not contain a scenario.
    Nothing,
    /// The link contains a valid scenario.
    Scenario(Box<Scenario>),
    /// The link was meant to contain a scenario, but is unreadable.
    Broken(BrokenLink),
}

/// The error for a link that cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenLink {
    /// The category of the error.
    pub reason: BrokenLinkKind,
    /// An explanation for the user.
    pub message: String,
    /// As much of the scenario's JSON as could be decompressed. It is only for display, and must not be run.
    pub salvage: Option<String>,
}

/// The category of a [`BrokenLink`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BrokenLinkKind {
    /// The link is truncated.
    CutShort,
    /// The link comes from a newer version of netsplit. Holds the validation problems, if decoding got that
    /// far.
    NewerVersion(Problems),
    /// The link is corrupted.
    Garbled,
    /// The link is intact, but its scenario is invalid.
    Invalid(Problems),
    /// The link or its decompressed content exceeds the size limit.
    TooLong,
}

impl fmt::Display for BrokenLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)?;
        match &self.reason {
            BrokenLinkKind::Invalid(problems) | BrokenLinkKind::NewerVersion(problems)
                if !problems.is_empty() =>
            {
                write!(f, "\n{problems}")
            }
            _ => Ok(()),
        }
    }
}

impl std::error::Error for BrokenLink {}

/// Encodes a scenario as `1.<payload>.<check>`. Prefix the result with `#s=` to form a URL fragment.
pub fn encode(scenario: &Scenario) -> String {
    encode_json(&scenario.to_json())
}

/// Encodes any JSON text as `1.<payload>.<check>`, without validating it.
pub fn encode_json(json: &str) -> String {
    let compressed = deflate::compress_to_vec(json.as_bytes(), BEST_COMPRESSION);
    let payload = Base64UrlUnpadded::encode_string(&compressed);
    format!("{WIRE_VERSION}.{payload}.{:08x}", CRC32.checksum(&compressed))
}

/// Decodes and validates the scenario in a link.
///
/// Accepts a complete URL, `#s=…`, `s=…` or a bare `1.<payload>.<check>`, and tolerates the changes that
/// email and chat programs make to links (see [`crate::url_params`]).
pub fn decode(link: &str, catalogue: &Catalogue) -> Decoded {
    match extract_json(link) {
        Ok(None) => Decoded::Nothing,
        Err(error) => Decoded::Broken(error),
        Ok(Some(json)) => match validate::read(&json, catalogue) {
            Ok(scenario) => Decoded::Scenario(Box::new(scenario)),
            Err(problems) => {
                let newer = problems.newer();
                let message = if newer {
                    "This link was made with a newer version of netsplit."
                } else {
                    "This link is intact, but the scenario in it has errors."
                };
                let reason = if newer {
                    BrokenLinkKind::NewerVersion(problems)
                } else {
                    BrokenLinkKind::Invalid(problems)
                };
                Decoded::Broken(BrokenLink { reason, message: message.to_owned(), salvage: Some(json) })
            }
        },
    }
}

/// Extracts the JSON text from a link without validating it. Returns `None` if the link contains no scenario.
///
/// # Errors
/// The link is too long, truncated, corrupted, or in a newer wire format.
pub fn extract_json(link: &str) -> Result<Option<String>, BrokenLink> {
    if link.len() > limits::LINK_CHARS {
        let message = format!("This link is too long. The limit is {} characters.", limits::LINK_CHARS);
        return Err(broken_link(BrokenLinkKind::TooLong, message));
    }
    let Some(content) = url_params::payload(link) else { return Ok(None) };
    let mut parts = content.splitn(3, '.');
    let version = parts.next().unwrap_or("");
    let payload = parts.next();
    // Ignore anything after the check digits, such as a closing bracket or the rest of a sentence.
    let tail = parts.next().unwrap_or("");
    let check = &tail[..tail.bytes().take(CHECK_DIGITS).take_while(u8::is_ascii_hexdigit).count()];
    let is_base64url = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    if let Some(invalid) = version.chars().chain(payload.unwrap_or("").chars()).find(|c| !is_base64url(*c)) {
        return Err(garbled(format!("it contains the invalid character {invalid:?}")));
    }
    match version.parse::<u32>() {
        // Compare the text too, because `01` also parses as 1.
        Ok(WIRE_VERSION) if version == "1" => {}
        Ok(newer) if newer > WIRE_VERSION && payload.is_some() => {
            let message =
                format!("This link was made with a newer version of netsplit (link format {newer}).");
            return Err(broken_link(BrokenLinkKind::NewerVersion(Problems::default()), message));
        }
        _ if content.is_empty() => return Err(cut_short(None)),
        _ => return Err(garbled("it does not start with \"1.\"".to_owned())),
    }
    let payload = payload.unwrap_or("");
    if check.len() < CHECK_DIGITS {
        // If any check digits arrived, the cut came after the payload.
        let payload_is_complete = !check.is_empty();
        // Base64 decodes in groups of four characters, so drop an incomplete last group.
        let usable_length = if payload_is_complete { payload.len() } else { payload.len() / 4 * 4 };
        return Err(cut_short(payload.get(..usable_length).and_then(salvage_json)));
    }
    let Ok(compressed) = Base64UrlUnpadded::decode_vec(payload) else {
        return Err(garbled("its content is not valid base64url".to_owned()));
    };
    if format!("{:08x}", CRC32.checksum(&compressed)) != check {
        return Err(garbled("its checksum does not match its content".to_owned()));
    }
    match inflate(&compressed) {
        (text, InflateStatus::Complete) => match String::from_utf8(text) {
            Ok(text) => Ok(Some(text)),
            Err(_) => Err(garbled("its content is not valid UTF-8".to_owned())),
        },
        (_, InflateStatus::TooLarge) => {
            let max_bytes = limits::DOCUMENT_BYTES;
            let message = format!("The scenario in this link exceeds the size limit of {max_bytes} bytes.");
            Err(broken_link(BrokenLinkKind::TooLong, message))
        }
        (_, InflateStatus::Corrupt) => Err(garbled("its content cannot be decompressed".to_owned())),
    }
}

/// Recovers as much text as possible from the payload of a truncated link.
fn salvage_json(payload: &str) -> Option<String> {
    let compressed = Base64UrlUnpadded::decode_vec(payload).ok()?;
    let (text, _) = inflate(&compressed);
    (!text.is_empty()).then(|| String::from_utf8_lossy(&text).into_owned())
}

#[derive(PartialEq)]
enum InflateStatus {
    Complete,
    TooLarge,
    Corrupt,
}

/// Decompresses at most [`limits::DOCUMENT_BYTES`]. On failure, the output so far is still returned.
fn inflate(compressed: &[u8]) -> (Vec<u8>, InflateStatus) {
    let mut state = Box::<DecompressorOxide>::default();
    let (mut output, mut read, mut written) = (Vec::new(), 0, 0);
    // Start with a guess, and double it until the output fits.
    let mut capacity = 4 * compressed.len() + 1024;
    loop {
        // One extra byte is enough to detect that the limit is exceeded.
        output.resize(capacity.min(limits::DOCUMENT_BYTES + 1), 0);
        let flags = inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
        let rest = &compressed[read..];
        let (status, more_read, more_written) = decompress(&mut state, rest, &mut output, written, flags);
        read += more_read;
        written += more_written;
        capacity *= 2;
        let outcome = match status {
            _ if written > limits::DOCUMENT_BYTES => InflateStatus::TooLarge,
            TINFLStatus::HasMoreOutput => continue,
            TINFLStatus::Done if read == compressed.len() => InflateStatus::Complete,
            // The stream is invalid or incomplete, or other bytes follow its end.
            _ => InflateStatus::Corrupt,
        };
        output.truncate(written.min(limits::DOCUMENT_BYTES));
        return (output, outcome);
    }
}

fn broken_link(reason: BrokenLinkKind, message: String) -> BrokenLink {
    BrokenLink { reason, message, salvage: None }
}

fn garbled(cause: String) -> BrokenLink {
    broken_link(BrokenLinkKind::Garbled, format!("This link is damaged: {cause}."))
}

fn cut_short(salvage: Option<String>) -> BrokenLink {
    let message =
        "This link was cut short: its end is missing. Copy the whole link, or ask for it again.".to_owned();
    BrokenLink { reason: BrokenLinkKind::CutShort, message, salvage }
}
