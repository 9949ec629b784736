//! Converts UTF-16, which Windows PowerShell's `>` operator writes, to UTF-8.

use std::borrow::Cow;

#[derive(Debug, Default)]
pub(super) struct Transcoder {
    /// The first two bytes of the text: a byte order mark, or ASCII.
    start: Option<[u8; 2]>,
    /// The start of a character that continues in the next chunk.
    pending: Vec<u8>,
}

impl Transcoder {
    pub fn decode<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        self.start = self.start.or_else(|| {
            let mut bytes = self.pending.iter().chain(chunk);
            Some([*bytes.next()?, *bytes.next()?])
        });
        let unit = match self.start {
            // A single byte stays pending.
            None | Some([0xff, 0xfe] | [_, 0]) => u16::from_le_bytes,
            Some([0xfe, 0xff] | [0, _]) => u16::from_be_bytes,
            _ if self.pending.is_empty() => return Cow::Borrowed(chunk),
            _ => return Cow::Owned([&std::mem::take(&mut self.pending), chunk].concat()),
        };
        self.pending.extend(chunk);
        let mut units: Vec<u16> = self.pending.chunks_exact(2).map(|pair| unit([pair[0], pair[1]])).collect();
        let is_high_surrogate = |unit: &mut u16| (0xd800..0xdc00).contains(unit);
        units.pop_if(is_high_surrogate);
        self.pending.drain(..2 * units.len());
        Cow::Owned(String::from_utf16_lossy(&units).into_bytes())
    }
}
