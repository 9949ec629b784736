//! Implements the commands that modify the repository: `cargo xtask fmt` and `cargo xtask renew`.
//!
//! `renew` regenerates the committed files that tests compare with the code, such as the golden trace hashes.

use crate::Result;
use crate::shell::{cargo, command, log, run};
use crate::workspace::{PRODUCT_PACKAGES, root};

/// The tests that compare a generated file with the code. They overwrite the file instead if `NETSPLIT_BLESS`,
/// `NETSPLIT_DOCS` or `INSTA_UPDATE` is set.
const GENERATING_TESTS: [&str; 5] = [
    // The trace hashes of the gallery's scenarios.
    "the_gallery_matches_its_golden_hashes",
    // The list of names that scenario documents may use.
    "released_names_are_still_accepted",
    // The tables in `docs/scenario`.
    "the_reference_is_that_of_this_version",
    // `docs/fidelity.md`
    "the_fidelity_page_is_up_to_date",
    // The command's explanations, scorecards and reports.
    "command::snapshots::",
];

/// Runs rustfmt with `flags` on the workspace, and on the fuzz targets, which are outside it.
pub fn rustfmt(flags: &[&str]) -> Result {
    run(cargo().args(["fmt", "--all"]).args(flags))?;
    let fuzz_targets = root().join("crates/scenario/fuzz/fuzz_targets");
    let files = ["document.rs", "history.rs", "link.rs"].map(|name| fuzz_targets.join(name));
    run(command("rustfmt").args(["--edition", "2024"]).args(flags).args(files))
}

/// Formats the code, then regenerates the files of [`GENERATING_TESTS`].
pub fn update_generated_files() -> Result {
    rustfmt(&[])?;
    log("renew: updating the trace hashes, the accepted names, the snapshots and the tables in docs/");
    // The packages and the profile match `cargo xtask test --quick`, so the two commands share one build.
    run(cargo()
        .args(["test", "--no-fail-fast", "--test", "all"])
        .args(PRODUCT_PACKAGES)
        .arg("--")
        .args(GENERATING_TESTS)
        .envs([("NETSPLIT_BLESS", "1"), ("NETSPLIT_DOCS", "write"), ("INSTA_UPDATE", "always")]))?;
    log("renew: review `git diff`. If a released scenario's hash changed, increase a semantics number");
    Ok(())
}
