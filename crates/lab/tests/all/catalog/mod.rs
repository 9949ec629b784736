//! The catalog's declarations of systems, designs and their settings.

mod advice;
mod declarations;
mod design;
mod guarantees;
