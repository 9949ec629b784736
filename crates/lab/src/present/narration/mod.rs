//! Puts a system's own [reasons](netsplit_protocols::parts::narration) into words: the live [`Caption`], and the
//! [`Service`] that clients experience.
//!
//! Both depend only on the cursor, so rewinding restores them. `reasons` collects what the systems of a run say, and
//! `common` and `symptoms` add what is true of any system. `quiet_faults` covers the faults that no system mentions.
//! `statement` renders one reason, for captions and for explanations alike.

mod caption;
pub(crate) mod common;
pub(crate) mod quiet_faults;
pub(crate) mod reasons;
pub(crate) mod service;
pub(crate) mod statement;
mod symptoms;

pub(crate) use caption::caption_where;
pub use caption::{Caption, CaptionKind, caption};
use reasons::narrated_instances;
pub use service::{Service, ServiceState, service};
pub use statement::SettingName;
pub(crate) use statement::Statement;
