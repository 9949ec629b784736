//! Converts UTF-16, which Windows PowerShell's `>` operator writes, to UTF-8.

use std::borrow::Cow;

#[derive(Debug, Default)]
pub(super) struct Transcoder {
    /// The first byte of the text, which is enough to tell the byte order marks apart.
    first_byte: Option<u8>,
    /// The start of a character that continues in the next chunk.
    pending: Vec<u8>,
}

impl Transcoder {
    pub fn decode<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        self.first_byte = self.first_byte.or(chunk.first().copied());
        let unit = match self.first_byte {
            Some(0xff) => u16::from_le_bytes,
            Some(0xfe) => u16::from_be_bytes,
            _ => return Cow::Borrowed(chunk),
        };
        self.pending.extend(chunk);
        let mut units: Vec<u16> = self.pending.chunks_exact(2).map(|pair| unit([pair[0], pair[1]])).collect();
        let is_high_surrogate = |unit: &mut u16| (0xd800..0xdc00).contains(unit);
        units.pop_if(is_high_surrogate);
        self.pending.drain(..2 * units.len());
        Cow::Owned(String::from_utf16_lossy(&units).into_bytes())
    }
}
