//! Turns the bytes of a text file into a stream of UTF-8.
//!
//! [`decode`] decompresses gzip, converts UTF-16, drops a byte order mark (BOM) and handles files whose lines end
//! in a bare carriage return. Nothing here is specific to histories: the `netsplit` command reads scenarios and
//! sweep results the same way.

use std::io::{self, BufRead, BufReader, Cursor, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::bufread::MultiGzDecoder;

use crate::Error;

const BUFFER_BYTES: usize = 1 << 16;

/// The length of the preview that is used to detect a history's format. It is large because Jepsen's log can have
/// many other lines before the first operation.
const PREVIEW_BYTES: u64 = 1 << 16;

/// Enough bytes to recognize a file by its magic number.
const MAGIC_BYTES: u64 = 8;

const GZIP_MAGIC: &[u8] = b"\x1f\x8b";

/// The magic numbers of unsupported file types, each with a description for the error message.
const UNSUPPORTED_FILE_TYPES: [(&[u8], &str); 7] = [
    (b"PK\x03\x04", "a zip archive; extract it first"),
    (b"BZh", "compressed with bzip2; decompress it first"),
    (b"\xfd7zXZ", "compressed with xz; decompress it first"),
    (b"\x28\xb5\x2f\xfd", "compressed with zstd; decompress it first"),
    (b"JEPSEN", "in Jepsen's binary format; use history.edn or history.txt from the same directory"),
    (b"\xff\xfe\0\0", "encoded in UTF-32; convert it to UTF-8"),
    (b"\0\0\xfe\xff", "encoded in UTF-32; convert it to UTF-8"),
];

type Reader<'a> = Box<dyn BufRead + 'a>;

/// The output of [`decode`].
pub struct DecodedText<'a> {
    /// A copy of the first [`PREVIEW_BYTES`] of the text.
    pub(crate) preview: String,
    reader: Reader<'a>,
}

impl<'a> DecodedText<'a> {
    /// Returns a reader for the whole text. Input that was not UTF-16 is passed through without validation, so
    /// the reader can yield invalid UTF-8.
    pub fn into_reader(self) -> impl BufRead + 'a {
        self.reader
    }
}

/// Detects the compression and encoding of `input` and decodes it as it is read.
///
/// # Errors
///
/// Fails if the start of the input cannot be read, or if it is a known but unsupported file type such as a zip
/// archive.
pub fn decode<'a>(input: impl Read + 'a) -> Result<DecodedText<'a>, Error> {
    let (mut magic, mut reader) = peek(input, MAGIC_BYTES)?;
    if magic.starts_with(GZIP_MAGIC) {
        (magic, reader) = peek(MultiGzDecoder::new(reader), MAGIC_BYTES)?;
    }
    if let Some((_, file_type)) = UNSUPPORTED_FILE_TYPES.iter().find(|(prefix, _)| magic.starts_with(prefix))
    {
        return Err(Error::new(format!("this file is {file_type}")));
    }

    let decoder = DecodeReaderBytesBuilder::new()
        .encoding(detect_utf16_without_bom(&magic))
        .bom_override(true)
        .strip_bom(true)
        .utf8_passthru(true)
        .build(reader);
    let (preview, mut reader) = peek(decoder, PREVIEW_BYTES)?;

    let mut preview = String::from_utf8_lossy(&preview).into_owned();
    let lines_end_in_cr = preview.trim_end().contains('\r') && !preview.contains('\n');
    if lines_end_in_cr {
        preview = preview.replace('\r', "\n");
        reader = Box::new(BufReader::with_capacity(BUFFER_BYTES, CrToLf(reader)));
    }
    Ok(DecodedText { preview, reader })
}

/// Describes an error from the reader of a [`DecodedText`] for the user. Truncated or corrupt gzip data gets its
/// own message.
pub fn describe_read_error(error: &io::Error) -> String {
    match error.kind() {
        io::ErrorKind::UnexpectedEof => {
            "the compressed data ends unexpectedly; the file may be truncated".to_owned()
        }
        io::ErrorKind::InvalidInput | io::ErrorKind::InvalidData => {
            format!("the compressed data is corrupt: {error}")
        }
        _ => error.to_string(),
    }
}

/// Recognizes UTF-16 by its zero bytes. This works because the input starts with ASCII, such as a bracket.
fn detect_utf16_without_bom(first_bytes: &[u8]) -> Option<&'static encoding_rs::Encoding> {
    match first_bytes {
        [1..=255, 0, 1..=255, 0, ..] => Some(encoding_rs::UTF_16LE),
        [0, 1..=255, 0, 1..=255, ..] => Some(encoding_rs::UTF_16BE),
        _ => None,
    }
}

/// Returns the first `max_bytes` of `input`, and a buffered reader that still yields all of `input`.
fn peek<'a>(input: impl Read + 'a, max_bytes: u64) -> Result<(Vec<u8>, Reader<'a>), Error> {
    let mut reader = BufReader::with_capacity(BUFFER_BYTES, input);
    let mut prefix = Vec::new();
    let result = reader.by_ref().take(max_bytes).read_to_end(&mut prefix);
    result.map_err(|error| Error::new(describe_read_error(&error)))?;
    Ok((prefix.clone(), Box::new(Cursor::new(prefix).chain(reader))))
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
