//! From bytes to text in UTF-8, as they come: gzip is unpacked, UTF-16 decoded, the mark of an encoding dropped.

use std::io::{self, BufRead, BufReader, Cursor, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::bufread::MultiGzDecoder;

/// Bytes that are read at once, and that are looked at first: a log says much before the first operation.
const BUFFER: usize = 1 << 16;

/// What other programs' files begin with, and what to do with such a file.
const OTHERS: [(&[u8], &str); 7] = [
    (b"PK\x03\x04", "a zip archive: unpack it first"),
    (b"BZh", "packed with bzip2: unpack it first"),
    (b"\xfd7zXZ", "packed with xz: unpack it first"),
    (b"\x28\xb5\x2f\xfd", "packed with zstd: unpack it first"),
    (b"JEPSEN", "Jepsen's own store: history.edn and history.txt beside it say the same"),
    (b"\xff\xfe\0\0", "text in UTF-32: UTF-8 and UTF-16 are read"),
    (b"\0\0\xfe\xff", "text in UTF-32: UTF-8 and UTF-16 are read"),
];

/// How a text begins, and all of it.
pub(crate) type Text = (String, Box<dyn BufRead>);

/// The text of these bytes, however they are packed and encoded; why not, otherwise.
pub(crate) fn text(bytes: impl Read + 'static) -> Result<Text, String> {
    let (mut head, mut input) = peek(Box::new(BufReader::with_capacity(BUFFER, bytes)), 8)?;
    if head.starts_with(b"\x1f\x8b") {
        let unpacked = BufReader::with_capacity(BUFFER, MultiGzDecoder::new(input));
        (head, input) = peek(Box::new(unpacked), 8)?;
    }
    if let Some((_, what)) = OTHERS.iter().find(|(mark, _)| head.starts_with(mark)) {
        return Err(format!("this is {what}"));
    }
    // Without a mark, UTF-16 shows itself by the zeros of its first characters, which are brackets, digits or spaces.
    let encoding = match head[..] {
        [a, 0, b, 0, ..] if a != 0 && b != 0 => Some(encoding_rs::UTF_16LE),
        [0, a, 0, b, ..] if a != 0 && b != 0 => Some(encoding_rs::UTF_16BE),
        _ => None,
    };
    let decoded = DecodeReaderBytesBuilder::new()
        .encoding(encoding)
        .bom_override(true)
        .strip_bom(true)
        .utf8_passthru(true)
        .build(input);
    (head, input) = peek(Box::new(BufReader::with_capacity(BUFFER, decoded)), BUFFER as u64)?;
    let mut begin = String::from_utf8_lossy(&head).into_owned();
    if begin.trim_end().contains('\r') && !begin.contains('\n') {
        begin = begin.replace('\r', "\n");
        input = Box::new(BufReader::with_capacity(BUFFER, Returns(input)));
    }
    Ok((begin, input))
}

/// A text whose lines end with carriage returns alone, with line feeds in their place.
struct Returns(Box<dyn BufRead>);

impl Read for Returns {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.0.read(into)?;
        into[..count].iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
        Ok(count)
    }
}

/// The first bytes, at most so many, and an input that still has them.
fn peek(mut input: Box<dyn BufRead>, most: u64) -> Result<(Vec<u8>, Box<dyn BufRead>), String> {
    let mut head = Vec::new();
    (&mut input).take(most).read_to_end(&mut head).map_err(|error| trouble(&error))?;
    Ok((head.clone(), Box::new(Cursor::new(head).chain(input))))
}

/// Why nothing more can be read.
pub(crate) fn trouble(error: &io::Error) -> String {
    match error.kind() {
        io::ErrorKind::UnexpectedEof => "the packed data ends too early (cut short?)".to_owned(),
        io::ErrorKind::InvalidInput | io::ErrorKind::InvalidData => {
            format!("the packed data is broken: {error}")
        }
        _ => error.to_string(),
    }
}
