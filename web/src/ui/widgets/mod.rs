//! Building blocks for views: the element builder (`dom`), form controls, icons, SVG shapes and glossary
//! links.

pub mod controls;
pub mod dom;
pub mod icons;
pub mod shapes;
pub mod svg;
pub mod terms;
