//! Turns the bytes of a user's file into text. The `netsplit` command reads every text file through this module.
//!
//! A file is UTF-8, or UTF-16 with a byte order mark (BOM). `encoding_rs` tells them apart and drops the BOM, and
//! anything else is [`InvalidText`]. [`decode`] also decompresses gzip, and handles lines that end in a bare carriage
//! return. Every error's message is meant for the user.

use std::fmt;
use std::io::{self, BufRead, BufReader, Cursor, ErrorKind, Read};

use encoding_rs::{DecoderResult, UTF_8};
use flate2::bufread::MultiGzDecoder;

const BUFFER_BYTES: usize = 1 << 16;

/// The length of the preview that is used to detect a history's format. It is large because Jepsen's log can have
/// many other lines before the first operation.
const PREVIEW_BYTES: u64 = 1 << 16;

/// Enough bytes to recognize a file by its magic number.
const MAGIC_BYTES: u64 = 8;

/// How much of the start of a text must be free of NULs. UTF-16 without a BOM can be valid UTF-8, but is full of them.
const NUL_FREE_BYTES: usize = 64;

const GZIP_MAGIC: &[u8] = b"\x1f\x8b";

/// The magic numbers of unsupported file types, each with a description for the error message.
const UNSUPPORTED_FILE_TYPES: [(&[u8], &str); 5] = [
    (b"PK\x03\x04", "a zip archive; extract it first"),
    (b"BZh", "compressed with bzip2; decompress it first"),
    (b"\xfd7zXZ", "compressed with xz; decompress it first"),
    (b"\x28\xb5\x2f\xfd", "compressed with zstd; decompress it first"),
    (b"JEPSEN", "in Jepsen's binary format; use history.edn or history.txt from the same directory"),
];

type Reader<'a> = Box<dyn BufRead + 'a>;

/// The error for bytes that are neither UTF-8 nor UTF-16 with a BOM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidText {
    line: usize,
}

impl InvalidText {
    /// Whether this is the reason why reading failed.
    pub fn is_cause_of(error: &io::Error) -> bool {
        error.get_ref().is_some_and(|cause| cause.is::<Self>())
    }
}

impl fmt::Display for InvalidText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {} is not valid text; save the file as UTF-8", self.line)
    }
}

impl std::error::Error for InvalidText {}

/// Decodes one uncompressed file, in chunks of any size.
pub struct Decoder {
    decoder: encoding_rs::Decoder,
    text_bytes: usize,
    line: usize,
}

impl Default for Decoder {
    fn default() -> Self {
        Self { decoder: UTF_8.new_decoder(), text_bytes: 0, line: 1 }
    }
}

impl Decoder {
    /// Appends the text of the next chunk to `text`. After the last chunk, an unfinished character is an error.
    ///
    /// # Errors
    ///
    /// Fails at the first invalid byte, after appending the text before it. Discard the decoder then.
    pub fn push(&mut self, chunk: &[u8], is_last: bool, text: &mut String) -> Result<(), InvalidText> {
        let start = text.len();
        let max_bytes = self.decoder.max_utf8_buffer_length_without_replacement(chunk.len());
        text.reserve(max_bytes.expect("a chunk is far smaller than the address space"));
        let (result, _) = self.decoder.decode_to_string_without_replacement(chunk, text, is_last);

        let nul_free_bytes = NUL_FREE_BYTES.saturating_sub(self.text_bytes);
        let nul = text[start..].bytes().take(nul_free_bytes).position(|byte| byte == 0);
        if let Some(offset) = nul {
            text.truncate(start + offset);
        }
        self.text_bytes = self.text_bytes.saturating_add(text.len() - start);
        self.line += text[start..].bytes().filter(|&byte| byte == b'\n').count();
        if result == DecoderResult::InputEmpty && nul.is_none() {
            Ok(())
        } else {
            Err(InvalidText { line: self.line })
        }
    }
}

/// The output of [`decode`].
pub struct DecodedText<'a> {
    preview: String,
    reader: Reader<'a>,
}

impl<'a> DecodedText<'a> {
    /// Returns the first 64 KiB of the text.
    pub fn preview(&self) -> &str {
        &self.preview
    }

    /// Returns a reader for the whole text, which yields only valid UTF-8.
    pub fn into_reader(self) -> impl BufRead + 'a {
        self.reader
    }

    /// Returns the whole text, or else stops as soon as it has more than `max_bytes`.
    ///
    /// # Errors
    ///
    /// Fails if the input cannot be read, or is not valid text.
    pub fn read_up_to(self, max_bytes: usize) -> io::Result<String> {
        let mut bytes = Vec::new();
        self.reader.take((max_bytes + char::MAX_LEN_UTF8) as u64).read_to_end(&mut bytes)?;
        Ok(whole_characters(&bytes))
    }
}

/// Detects the compression and encoding of `input` and decodes it as it is read.
///
/// # Errors
///
/// Fails if the start of the input cannot be read or is not valid text, or if the input is a known but unsupported
/// file type such as a zip archive.
pub fn decode<'a>(input: impl Read + 'a) -> io::Result<DecodedText<'a>> {
    let (mut magic, mut input) = peek(input, MAGIC_BYTES)?;
    if magic.starts_with(GZIP_MAGIC) {
        (magic, input) = peek(Gunzip(MultiGzDecoder::new(input)), MAGIC_BYTES)?;
    }
    if let Some((_, file_type)) = UNSUPPORTED_FILE_TYPES.iter().find(|(prefix, _)| magic.starts_with(prefix))
    {
        return Err(io::Error::other(format!("this file is {file_type}")));
    }

    let text = TextReader { input, decoder: Decoder::default(), text: Cursor::default(), end: None };
    let (preview, mut reader) = peek(text, PREVIEW_BYTES)?;

    let mut preview = whole_characters(&preview);
    let lines_end_in_cr = preview.trim_end().contains('\r') && !preview.contains('\n');
    if lines_end_in_cr {
        preview = preview.replace('\r', "\n");
        reader = Box::new(BufReader::with_capacity(BUFFER_BYTES, CrToLf(reader)));
    }
    Ok(DecodedText { preview, reader })
}

/// Returns the start of a decoded text without the unfinished character that it may end in.
fn whole_characters(start: &[u8]) -> String {
    start.utf8_chunks().next().map_or("", |chunk| chunk.valid()).to_owned()
}

/// Returns the first `max_bytes` of `input`, and a buffered reader that still yields all of `input`.
fn peek<'a>(input: impl Read + 'a, max_bytes: u64) -> io::Result<(Vec<u8>, Reader<'a>)> {
    let mut reader = BufReader::with_capacity(BUFFER_BYTES, input);
    let mut prefix = Vec::new();
    reader.by_ref().take(max_bytes).read_to_end(&mut prefix)?;
    Ok((prefix.clone(), Box::new(Cursor::new(prefix).chain(reader))))
}

/// A gzip reader whose errors explain truncated and corrupt data.
struct Gunzip<'a>(MultiGzDecoder<Reader<'a>>);

impl Read for Gunzip<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.read(buffer).map_err(|error| match error.kind() {
            ErrorKind::UnexpectedEof => {
                io::Error::other("the compressed data ends unexpectedly; the file may be truncated")
            }
            ErrorKind::InvalidInput | ErrorKind::InvalidData => {
                io::Error::other(format!("the compressed data is corrupt: {error}"))
            }
            _ => error,
        })
    }
}

/// A reader that passes its input through a [`Decoder`].
struct TextReader<'a> {
    input: Reader<'a>,
    decoder: Decoder,
    /// The text of the latest chunk.
    text: Cursor<String>,
    /// The result that follows `text`, once the input has ended or has turned out to be invalid.
    end: Option<Result<(), InvalidText>>,
}

impl Read for TextReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.text.fill_buf()?.is_empty() {
            if let Some(end) = self.end {
                return end.map(|()| 0).map_err(io::Error::other);
            }
            let chunk = self.input.fill_buf()?;
            let (length, is_last) = (chunk.len(), chunk.is_empty());
            let mut text = String::new();
            let result = self.decoder.push(chunk, is_last, &mut text);
            self.input.consume(length);
            self.text = Cursor::new(text);
            self.end = (is_last || result.is_err()).then_some(result);
        }
        self.text.read(buffer)
    }
}

/// A reader that replaces carriage returns with line feeds.
struct CrToLf<R>(R);

impl<R: Read> Read for CrToLf<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.0.read(buffer)?;
        for byte in &mut buffer[..count] {
            if *byte == b'\r' {
                *byte = b'\n';
            }
        }
        Ok(count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> io::Result<String> {
        decode(bytes)?.read_up_to(1 << 20)
    }

    fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(to_bytes).collect()
    }

    #[test]
    fn a_bom_selects_the_encoding_and_is_dropped() {
        // The long text has characters that span two chunks.
        for text in [String::new(), "a".to_owned(), "größe🛒\n".repeat(20_000)] {
            let marked = format!("\u{feff}{text}");
            let (little, big) = (utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes));
            for bytes in [text.as_bytes(), marked.as_bytes(), &little, &big] {
                assert_eq!(read(bytes).unwrap(), text);
            }
        }
    }

    #[test]
    fn anything_else_is_refused_with_its_line() {
        let late = [&[b'\n'; 100_000][..], b"\xe9\n"].concat();
        let cases: [(&[u8], usize); 7] = [
            (b"a\nZo\xeb\n", 2),
            (&late, 100_001),
            (b"ends in the middle of \xc3", 1),
            (&utf16("{}", u16::to_le_bytes), 1),
            (&utf16("{}", u16::to_be_bytes), 1),
            // An unpaired surrogate, and UTF-32.
            (b"\xff\xfe\x00\xd8a\0", 1),
            (b"\xff\xfe\0\0a\0\0\0", 1),
        ];
        for (bytes, line) in cases {
            let error = read(bytes).unwrap_err();
            assert!(InvalidText::is_cause_of(&error));
            assert_eq!(error.to_string(), format!("line {line} is not valid text; save the file as UTF-8"));
        }
    }

    #[test]
    fn reading_stops_after_the_limit_even_inside_a_character() {
        let text = "🛒".repeat(9);
        for max_bytes in 0..text.len() {
            let start = decode(text.as_bytes()).unwrap().read_up_to(max_bytes).unwrap();
            assert_eq!(start, "🛒".repeat(max_bytes / 4 + 1));
        }
    }
}
