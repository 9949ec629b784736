//! `netsplit pictures`: draws each moment of a story as an SVG file, and checks it.

use std::path::PathBuf;

use clap::Args;
use clap::builder::PossibleValuesParser;
use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::{Size, describe_board};
use netsplit_lab::teach::story::{STAGE_SIZES, StageSize, Still, representative_still, stills};

use crate::args::{Overrides, ScenarioArg};
use crate::output_file::OutputFolder;
use crate::{Failure, output};

#[derive(Args)]
pub(crate) struct PicturesArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    #[command(flatten)]
    overrides: Overrides,
    /// Save the pictures in this folder as 1.svg, 2.svg, etc. Pictures of the replay are named fix-1.svg, etc.
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// The screen size to draw for. Every size is checked.
    #[arg(long, default_value = STAGE_SIZES[0].name, value_parser = PossibleValuesParser::new(STAGE_SIZES.map(|size| size.name)))]
    size: String,
    /// Also print each picture as text, with the ids that a moment can use as subjects.
    #[arg(long)]
    describe: bool,
}

pub(crate) fn run(args: &PicturesArgs) -> Result<(), Failure> {
    let scenario = args.overrides.load(&args.scenario.source)?;
    let replay = scenario.with_fix();
    let mut stories = vec![("", scenario)];
    stories.extend(replay.map(|replay| ("fix-", replay)));
    let names = stories.iter().flat_map(|(prefix, story)| {
        (1..=story.moments.len().max(1)).map(move |number| format!("{prefix}{number}.svg"))
    });
    let folder = args.out.as_deref().map(|path| OutputFolder::claim("--out", path, names)).transpose()?;
    let mut problem_count = 0;
    for (prefix, story) in &stories {
        problem_count += draw_story(args, story, prefix, folder.as_ref())?;
    }
    match problem_count {
        0 => Ok(()),
        count => Err(Failure::CheckFailed(Some(format!("problems found: {count}")))),
    }
}

/// Draws and checks each moment, or a representative instant if there are none. Returns the number of problems.
fn draw_story(
    args: &PicturesArgs,
    scenario: &Scenario,
    prefix: &str,
    folder: Option<&OutputFolder<'_>>,
) -> Result<usize, Failure> {
    let StageSize { width, height, .. } =
        STAGE_SIZES.into_iter().find(|size| size.name == args.size).unwrap_or(STAGE_SIZES[0]);
    let mut labels: Vec<&str> = scenario.moments.iter().map(|moment| moment.label.as_str()).collect();
    let stills = if labels.is_empty() {
        labels.push(&scenario.title);
        representative_still(scenario).map(|still| vec![still])
    } else {
        stills(scenario)
    };
    let stills = stills.map_err(|problems| args.scenario.invalid(&problems))?;
    let mut problem_count = 0;
    for (index, label) in labels.into_iter().enumerate() {
        let name = format!("{prefix}{}", index + 1);
        let still = stills.iter().find(|still| still.moment.unwrap_or(0) == index);
        let time = still.map_or(String::new(), |still| format_time(still.time));
        let mut lines = vec![format!("{name:>5}  {time:>10}  {label}")];
        let problems = still.map_or(vec!["the moment never occurs".to_owned()], Still::problems);
        problem_count += problems.len();
        lines.extend(problems.iter().map(|problem| format!("problem: {problem}")));
        let crossings = still.map(Still::crossings).unwrap_or_default();
        lines.extend(crossings.iter().map(|crossing| format!("warning: {crossing}")));
        if args.describe
            && let Some(still) = still
        {
            lines.extend(describe(still, width, height));
        }
        output::print_line(&lines.join("\n       "))?;
        if let (Some(folder), Some(still)) = (folder, still) {
            folder.file(&format!("{name}.svg"))?.write(still.svg(Size { width, height }, &scenario.title))?;
        }
    }
    Ok(problem_count)
}

fn describe(still: &Still, width: f64, height: f64) -> Vec<String> {
    let (snapshot, picture) = (&still.snapshot, still.picture(width, height));
    let counters = snapshot.scene.counters.iter();
    let counters = counters.map(|counter| {
        [&counter.label, &counter.value, &counter.unit].map(|text| snapshot.text(text)).join(" ")
    });
    let nodes = snapshot.actors.iter().map(|actor| format!("{} ({})", actor.title(), actor.state.text));
    let ids: std::collections::BTreeSet<&str> = picture.anchors.iter().map(|(id, _)| id.as_str()).collect();
    let mut lines = vec![
        format!("counters: {}", counters.collect::<Vec<_>>().join("; ")),
        format!("nodes: {}", nodes.collect::<Vec<_>>().join("; ")),
    ];
    lines.extend(describe_board(snapshot));
    lines.push(format!("subjects: {}", Vec::from_iter(ids).join(" ")));
    if !picture.omitted.is_empty() {
        lines.push(format!("shortened or omitted: {}", picture.omitted.join("; ")));
    }
    lines
}
