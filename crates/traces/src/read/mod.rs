//! [`Reader`]: decompresses files as they arrive, and enforces the limit on their size.

mod attributes;
mod command;
mod formats;
pub(crate) mod host;
mod operation;
mod probe;
mod splitter;
mod token;

use crate::{Error, Model, Repair};
use flate2::write::GzDecoder;
use formats::Collector;
use splitter::Splitter;
use std::io::Write;

/// The first byte of a gzip file, with which no JSON starts.
const GZIP_MAGIC: u8 = 0x1f;

type Decoder = Box<dyn FnMut(&[u8], &mut String) -> bool + Send>;

/// Reads trace files in chunks of any size. It keeps under 100 bytes per span, and each distinct name once.
pub struct Reader {
    limit: u64,
    bytes: u64,
    encoding: Option<Encoding>,
    decoder: Option<Decoder>,
    splitter: Splitter,
    collector: Collector,
}

#[derive(Debug)]
enum Encoding {
    Plain,
    Gzip(Box<GzDecoder<Vec<u8>>>),
    /// A gzip member has ended. Padding or another member may follow.
    AfterGzip,
}

impl Reader {
    /// Creates a reader that accepts `limit` bytes after decompression, in all files together.
    pub fn new(limit: u64) -> Self {
        Self {
            limit,
            bytes: 0,
            encoding: None,
            decoder: None,
            splitter: Splitter::default(),
            collector: Collector::default(),
        }
    }

    /// Sets the decoder for the current file, which otherwise must be UTF-8. It gets each chunk after decompression,
    /// appends the chunk's text to a string, and returns whether the chunk was valid.
    ///
    /// The caller supplies it so that the page, which has the browser's decoder, does not download another.
    pub fn decode_file_with(&mut self, decoder: impl FnMut(&[u8], &mut String) -> bool + Send + 'static) {
        self.decoder = Some(Box::new(decoder));
    }

    /// Reads the next bytes of the current file.
    ///
    /// # Errors
    /// Fails if the input is too large, corrupt or not JSON. Discard the reader after an error.
    pub fn push(&mut self, mut chunk: &[u8]) -> Result<(), Error> {
        while let Some(&first) = chunk.first() {
            let used = match &mut self.encoding {
                None | Some(Encoding::AfterGzip) if first == GZIP_MAGIC => {
                    self.encoding = Some(Encoding::Gzip(Box::new(GzDecoder::new(Vec::new()))));
                    0
                }
                None | Some(Encoding::Plain) => {
                    self.encoding = Some(Encoding::Plain);
                    return self.push_text(chunk);
                }
                Some(Encoding::AfterGzip) if first == 0 || first.is_ascii_whitespace() => 1,
                Some(Encoding::AfterGzip) => return Err(Error::CorruptGzip),
                Some(Encoding::Gzip(decoder)) => {
                    // One write inflates only a small buffer, however well the data was compressed.
                    let used = decoder.write(chunk).map_err(|_| Error::CorruptGzip)?;
                    if used == 0 {
                        decoder.try_finish().map_err(|_| Error::CorruptGzip)?;
                    }
                    let text = std::mem::take(decoder.get_mut());
                    if used == 0 {
                        self.encoding = Some(Encoding::AfterGzip);
                    }
                    self.push_text(&text)?;
                    used
                }
            };
            chunk = &chunk[used..];
        }
        Ok(())
    }

    fn push_text(&mut self, bytes: &[u8]) -> Result<(), Error> {
        self.bytes += bytes.len() as u64;
        if self.bytes > self.limit {
            return Err(Error::TooLarge(self.limit));
        }
        let Some(decode) = &mut self.decoder else { return self.splitter.push(bytes, &mut self.collector) };
        let mut text = String::new();
        let is_valid = decode(bytes, &mut text);
        self.splitter.push(text.as_bytes(), &mut self.collector)?;
        if is_valid { Ok(()) } else { Err(Error::NotJson) }
    }

    /// Ends the current file. A trace may continue in the next one, which may have another format.
    ///
    /// # Errors
    /// Fails for the same reasons as [`Self::push`]. A file that breaks off is not an error.
    pub fn end_file(&mut self) -> Result<(), Error> {
        let mut is_intact = true;
        if let Some(Encoding::Gzip(mut decoder)) = self.encoding.take() {
            is_intact = decoder.flush().and_then(|()| decoder.try_finish()).is_ok();
            self.push_text(decoder.get_ref())?;
        }
        self.decoder = None;
        std::mem::take(&mut self.splitter).finish(is_intact, &mut self.collector)
    }

    /// Returns the number of spans that have been read.
    pub fn span_count(&self) -> usize {
        self.collector.span_count()
    }

    /// Ends the last file, and analyzes all traces.
    ///
    /// # Errors
    /// Fails if [`Self::end_file`] does, or if there is no usable trace.
    pub fn finish(mut self) -> Result<Model, Error> {
        self.end_file()?;
        let (spans, names, mut summary) = self.collector.finish();
        if spans.is_empty() {
            let has = |repair| summary.repaired.contains_key(&repair);
            return Err(if has(Repair::Truncated) {
                Error::Truncated
            } else if has(Repair::Unreadable) {
                Error::InvalidSpans
            } else {
                Error::NoSpans
            });
        }
        let graph = crate::join::join(spans, &mut summary);
        if summary.traces == 0 {
            return Err(Error::NoUsableTraces(summary.skipped));
        }
        Ok(Model::infer(graph, names, summary))
    }
}
