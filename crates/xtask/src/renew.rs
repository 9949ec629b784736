//! What a command writes into the repository, so that nobody does it by hand: the format, and the records of all systems.

use crate::{Outcome, PRODUCT, cargo, command, root, run, say};

/// The tests that hold a record against the code, and write it where they are told to: trace hashes, the names that documents
/// may have, `docs/scenario.md`, `docs/fidelity.md`.
const WRITERS: [&str; 4] = [
    "the_gallery_runs_as_it_always_did",
    "no_name_that_was_accepted_is_refused",
    "the_reference_is_that_of_this_version",
    "the_fidelity_page_is_up_to_date",
];

/// Runs rustfmt with these flags on the workspace and on the fuzz targets, which have a workspace of their own.
pub fn format(flags: &[&str]) -> Outcome {
    run(cargo().args(["fmt", "--all"]).args(flags))?;
    let fuzz_targets = root().join("crates/scenario/fuzz/fuzz_targets");
    let files = ["document.rs", "history.rs", "link.rs"].map(|name| fuzz_targets.join(name));
    run(command("rustfmt").args(["--edition", "2024"]).args(flags).args(files))
}

/// Formats, then writes the records. Packages and profile are those of `test --quick`, which so compiles none of it again.
pub fn all() -> Outcome {
    format(&[])?;
    say("renew: trace hashes, accepted names, docs/scenario.md, docs/fidelity.md");
    run(cargo()
        .args(["test", "--no-fail-fast", "--test", "all", "--test", "reference", "--test", "faults"])
        .args(PRODUCT)
        .arg("--")
        .args(WRITERS)
        .envs([("NETSPLIT_BLESS", "1"), ("NETSPLIT_DOCS", "write")]))?;
    say(
        "renew: read `git diff`. Where the hash of a released scenario has changed, a semantics number has to rise",
    );
    Ok(())
}
