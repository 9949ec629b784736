//! [`Files`]: what the server serves, with each file's ETag and compressed form.

use std::collections::BTreeMap;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use flate2::Compression;
use flate2::write::GzEncoder;
use hyper::body::Bytes;

/// The files to serve.
pub struct Files(Source);

enum Source {
    Folder(PathBuf),
    /// Each file is prepared at its first request, so that a whole class shares one compression.
    Embedded(BTreeMap<&'static str, (&'static [u8], OnceLock<File>)>),
}

#[derive(Clone)]
pub(crate) struct File {
    pub content: Bytes,
    /// The compressed content, if it is smaller. Brotli would be smaller still, but browsers do not accept it over
    /// plain HTTP, which is how a class reaches this server.
    pub gzipped: Option<Bytes>,
    /// A quoted string that changes whenever the content does.
    pub etag: String,
}

impl Files {
    /// The files in a folder, which may change. They are sent uncompressed, and symbolic links that point outside the
    /// folder are not followed.
    pub fn folder(path: PathBuf) -> Self {
        Self(Source::Folder(path))
    }

    /// Files in the executable, as `(path, content)`.
    pub fn embedded(files: &[(&'static str, &'static [u8])]) -> Self {
        Self(Source::Embedded(
            files.iter().map(|&(path, content)| (path, (content, OnceLock::new()))).collect(),
        ))
    }

    /// Returns the file at a relative path, such as `static/css/tokens.css`.
    pub(crate) fn get(&self, path: &str) -> Option<File> {
        match &self.0 {
            Source::Folder(folder) => read(folder, path),
            Source::Embedded(files) => {
                let (content, file) = files.get(path)?;
                Some(file.get_or_init(|| prepare(content)).clone())
            }
        }
    }
}

fn read(folder: &Path, path: &str) -> Option<File> {
    let path = folder.join(path).canonicalize().ok()?;
    if !path.starts_with(folder.canonicalize().ok()?) {
        return None;
    }
    let metadata = fs::metadata(&path).ok().filter(fs::Metadata::is_file)?;
    let etag = etag((metadata.modified().ok()?, metadata.len()));
    Some(File { content: fs::read(path).ok()?.into(), gzipped: None, etag })
}

fn prepare(content: &'static [u8]) -> File {
    File { content: content.into(), gzipped: compress(content), etag: etag(content) }
}

fn compress(content: &[u8]) -> Option<Bytes> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(content).ok()?;
    encoder.finish().ok().filter(|compressed| compressed.len() < content.len()).map(Bytes::from)
}

fn etag(version: impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    version.hash(&mut hasher);
    format!("\"{:016x}\"", hasher.finish())
}
