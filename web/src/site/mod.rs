//! Finding something to open: the home page, the course, the gallery, the search, and files.

pub(crate) mod open_file;
pub(crate) mod pages;
pub(crate) mod top_bar;
pub(crate) mod welcome;
