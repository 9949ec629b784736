//! What every view is made of: elements, icons, formats and the bindings to the browser. Nothing here knows the open run.

pub(crate) mod browser;
pub(crate) mod language;
pub(crate) mod util;
pub(crate) mod widgets;
