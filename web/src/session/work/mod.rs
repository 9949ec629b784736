//! Keeps everything that users make in the browser: designs, stories, code, SQL scripts, manifests and progress.
//!
//! - `storage` is the only access to the stored texts. It handles embeds, and storage that is full or blocked.
//! - `item` defines one piece of work, and `store` saves it without overwriting the changes of another tab.
//! - `bookmark` has the entries of the home page's Continue strip.
//! - `backup` writes everything to one file. The page that lists the work and imports such a file is `pages::work`.
//! - `migrate` adopts what earlier versions stored.

pub(crate) mod backup;
pub(crate) mod bookmark;
pub(crate) mod code;
pub(crate) mod item;
mod migrate;
pub(crate) mod storage;
pub(crate) mod store;
