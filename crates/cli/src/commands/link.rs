//! `netsplit link`: converts between scenarios and the web app's links.

use clap::Subcommand;
use netsplit_lab::Branches;
use netsplit_lab::scenario::limits;

use crate::args::ScenarioArg;
use crate::{Failure, input, output};

#[derive(Subcommand)]
pub(crate) enum LinkCommand {
    /// Encode a scenario as a link. The output is the fragment to append to the web app's URL.
    Encode(ScenarioArg),
    /// Print a link's scenario as JSON.
    Decode {
        /// A complete link, or only the part after `#`.
        link: String,
    },
}

pub(crate) fn run(command: &LinkCommand) -> Result<(), Failure> {
    match command {
        LinkCommand::Encode(source) => output::print_line(&encode(source)?),
        LinkCommand::Decode { link } => output::print_line(&input::decode_link(link)?.to_json_pretty()),
    }
}

fn encode(source: &ScenarioArg) -> Result<String, Failure> {
    let original = source.load()?.scenario;
    if original.system.recording.is_some() {
        return Err(Failure::bad_input("a recording does not fit in a link. Share the file instead."));
    }
    // A link records the trace hash of the moment at which it opens, so the run has to be simulated up to there.
    let mut branches = Branches::open(&original).map_err(|problems| source.invalid(&problems))?;
    branches.current_mut().seek_to_opening();
    let mut scenario = branches.scenario();
    if original.view.cursor.is_none() {
        // Without a saved playback position (`cursor`) and simulated range (`reached`), the web app opens the
        // link at the same moment and starts playing.
        scenario.view.cursor = None;
        scenario.view.reached = None;
    }
    let link = netsplit_lab::link(scenario);
    if link.len() > limits::LINK_CHARS {
        return Err(Failure::BadInput(format!(
            "the scenario is too large for a link ({} characters). Share it as a file instead.",
            link.len()
        )));
    }
    Ok(link)
}
