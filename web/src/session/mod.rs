//! What all features share: the open run, the state around it, and the ways to open, edit and save it.
//!
//! Each of these builds only on those before it:
//!
//! | Module | Contents |
//! |---|---|
//! | `loading` | Fetching parts on demand, and which ones a scenario needs |
//! | `settings` | Reading and writing parameters; the kinds of fault |
//! | `simulation` | The `Session`, which plays, seeks and edits a `lab::Experiment` |
//! | `intent` | The vocabulary in which views ask for something |
//! | `work`, `course` | What users have made, and what they have learned |
//! | `run` | The `Run` that views read, with its undo history |
//! | `context` | The `Context` that every `update` gets: the run, the `Ui` and the commands |
//! | `navigation` | Links, files, browser history and autosave |
//! | `menu`, `save_status`, `workers` | Menus, the "Saved" label, and jobs in Web Workers |

pub(crate) mod context;
pub(crate) mod course;
pub(crate) mod intent;
pub(crate) mod loading;
pub(crate) mod menu;
pub(crate) mod navigation;
pub(crate) mod run;
pub(crate) mod save_status;
pub(crate) mod settings;
pub(crate) mod simulation;
pub(crate) mod work;
pub(crate) mod workers;
