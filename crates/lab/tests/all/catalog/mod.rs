//! What the catalog declares about systems, designs and their settings.

mod advice;
mod declarations;
mod design;
mod guarantees;
