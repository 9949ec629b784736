//! Adds the command lines in `examples.txt` to the help pages.

use clap::Command;

const EXAMPLES: &str = include_str!("examples.txt");
const MAX_EXAMPLES_PER_PAGE: usize = 5;

/// Adds examples to a command and its subcommands. `parents` has the words that come before the command's name.
pub(crate) fn add_to(command: Command, parents: &str) -> Command {
    let prefix = format!("{parents}{} ", command.get_name());
    let examples = EXAMPLES.lines().filter(|line| format!("{line} ").starts_with(&prefix));
    let examples: Vec<&str> = examples.take(MAX_EXAMPLES_PER_PAGE).collect();
    let style = *command.get_styles().get_header();
    command
        .after_help(format!("{style}Examples:{style:#}\n  {}", examples.join("\n  ")))
        .mut_subcommands(|subcommand| add_to(subcommand, &prefix))
}

#[cfg(test)]
mod tests {
    use clap::{CommandFactory as _, Parser as _};

    use super::*;
    use crate::Cli;

    #[test]
    fn every_command_has_a_valid_example() {
        let mut commands = vec![add_to(Cli::command(), "")];
        while let Some(command) = commands.pop() {
            assert!(command.get_after_help().unwrap().to_string().contains("netsplit "), "{command}");
            commands.extend(command.get_subcommands().cloned());
        }
        for line in EXAMPLES.lines() {
            let words = || line.split(' ').take_while(|word| *word != ">");
            assert!(Cli::try_parse_from(words()).is_ok(), "{line}");
            let mut ids = words().filter_map(|word| word.strip_prefix("gallery:"));
            assert!(ids.all(|id| netsplit_lab::gallery::find(id).is_some()), "{line}");
        }
    }
}
