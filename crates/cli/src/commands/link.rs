//! `netsplit link encode | decode`.

use clap::Subcommand;
use netsplit_lab::{Branches, scenario};

use crate::{Failure, input, output};

#[derive(Subcommand)]
pub(crate) enum Command {
    /// Make a link of a scenario; it prints what follows the page's address.
    Encode {
        /// A file, `gallery:ID`, or `-` for standard input.
        scenario: String,
    },
    /// Print the scenario in a link as JSON.
    Decode {
        /// A link, whole or what follows `#`.
        link: String,
    },
}

pub(crate) fn run(command: &Command) -> Result<(), Failure> {
    match command {
        Command::Encode { scenario } => {
            let problems = |problems| Failure::Input(format!("{scenario}:\n{problems}"));
            let document = input::read(scenario)?;
            let mut lines = Branches::open(&document).map_err(problems)?;
            lines.current_mut().begin();
            let mut linked = lines.scenario();
            if document.view.cursor.is_none() {
                // It opens where it would without a link, and plays. The hash is that of this very moment.
                (linked.view.cursor, linked.view.reached) = (None, None);
            }
            let link = netsplit_lab::link(linked);
            if link.len() > scenario::limits::LINK_CHARS {
                return Err(Failure::Input(format!(
                    "the scenario is too large for a link: {} characters",
                    link.len()
                )));
            }
            output::line(&link)
        }
        Command::Decode { link } => output::line(&input::decode(link)?.to_json_pretty()),
    }
}
