//! Compresses responses with gzip. Brotli would be smaller, but browsers do not accept it over plain HTTP, which is
//! how a class reaches this server.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::sync::{Arc, Mutex, PoisonError};

use flate2::Compression;
use flate2::write::GzEncoder;

/// The compressed content of each file that has been requested, by path.
#[derive(Default)]
pub(crate) struct GzipCache(Mutex<BTreeMap<String, Option<Arc<[u8]>>>>);

impl GzipCache {
    /// Returns the compressed form of a file, unless it is no smaller than `content`.
    pub(crate) fn get(&self, path: &str, content: &[u8]) -> Option<Arc<[u8]>> {
        // Holding the lock keeps a whole class from compressing the same file at once.
        let mut files = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        files.entry(path.to_owned()).or_insert_with(|| compress(content)).clone()
    }
}

fn compress(content: &[u8]) -> Option<Arc<[u8]>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(content).ok()?;
    encoder.finish().ok().filter(|compressed| compressed.len() < content.len()).map(Arc::from)
}

/// Returns whether a line of a request is an `Accept-Encoding` header that allows gzip.
pub(crate) fn accepts_gzip(header: &str) -> bool {
    let header = header.to_ascii_lowercase().replace([' ', '\t'], "");
    let mut codings = header.strip_prefix("accept-encoding:").into_iter().flat_map(|list| list.split(','));
    codings.any(|coding| {
        let (name, weight) = coding.split_once(";q=").unwrap_or((coding, "1"));
        name == "gzip" && weight.parse().is_ok_and(|weight: f64| weight > 0.0)
    })
}
