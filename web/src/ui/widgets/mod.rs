//! Building blocks for views: the element builder (`dom`), form controls, icons, SVG shapes and glossary
//! links.

pub mod controls;
pub mod dom;
pub mod figure;
pub mod icons;
pub(crate) mod qr_code;
pub mod shapes;
pub(crate) mod sharing;
pub mod svg;
pub mod terms;
