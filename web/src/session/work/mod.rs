//! Keeps everything that users make in the browser: designs, stories, code, SQL scripts, manifests, answers and progress.
//!
//! - `kinds` declares each kind of work, and `merge` combines two versions of it.
//! - `storage` is the only access to the stored texts. It handles embeds, and storage that is full or blocked.
//! - `item` defines a named piece of work, and `store` saves it without overwriting the changes of another tab.
//! - `trash` keeps deleted items for as long as their deletion can be undone.
//! - `lessons` is the progress through the course, and `bookmark` has the entries of the home page's Continue strip.
//! - `backup` writes everything to one file, and imports such a file. The page that lists the work is `pages::work`.
//! - `migrate` and `former_keys` adopt what earlier versions stored.

pub(crate) mod backup;
pub(crate) mod bookmark;
pub(crate) mod code;
#[cfg_attr(test, path = "device_for_tests.rs")]
pub(crate) mod device;
mod former_keys;
pub(crate) mod item;
pub(crate) mod kinds;
pub(crate) mod lessons;
pub(crate) mod merge;
mod migrate;
pub(crate) mod storage;
pub(crate) mod store;
#[cfg(test)]
mod tests;
pub(crate) mod trash;
