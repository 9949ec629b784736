//! `netsplit figures`: checks the live figures in Markdown files, and draws them as still pictures.

mod blocks;

use std::path::{Path, PathBuf};

use clap::Args;
use netsplit_lab::teach::figure::{Block, Mistake, Player, still_svg, unmet_claims};
use netsplit_lab::teach::scorecard::{Format, Scorecard};

use crate::args::parse_site_url;
use crate::output_file::OutputFolder;
use crate::{Failure, input, output};
use blocks::Source;

const MARKDOWN_EXTENSIONS: [&str; 5] = ["md", "markdown", "mdx", "qmd", "rmd"];
/// A file with one of these extensions is a single figure.
const SCENARIO_EXTENSIONS: [&str; 3] = ["yaml", "yml", "json"];

#[derive(Args)]
pub(crate) struct FiguresArgs {
    /// Markdown files, or folders to search for them. A YAML or JSON file counts as one figure.
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// Save a still picture of each figure in this folder, named after its file: notes-1.svg, notes-2.svg, etc.
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// The URL of the netsplit web app. Each picture then links to its run.
    #[arg(long, value_name = "ADDRESS", value_parser = parse_site_url, requires = "out")]
    page: Option<String>,
}

/// One figure of a file.
struct Figure {
    file: PathBuf,
    /// The name of its picture.
    name: String,
    source: Source,
}

pub(crate) fn run(args: &FiguresArgs) -> Result<(), Failure> {
    let figures = find_figures(&args.paths)?;
    let names = figures.iter().map(|figure| figure.name.clone());
    let folder = args.out.as_deref().map(|path| OutputFolder::claim("--out", path, names)).transpose()?;
    if let Some(page) = &args.page {
        output::warn_if_local(page);
    } else if folder.is_some() {
        output::print_error_line(
            "note: the pictures link to their runs only if you give --page the web app's address.",
        );
    }
    let (mut invalid, mut unmet) = (0, 0);
    for figure in &figures {
        let place =
            |line: usize| format!("{}:{}", figure.file.display(), (figure.source.lines_before + line).max(1));
        let report = |mistakes: &[Mistake]| {
            for Mistake { line, text } in mistakes {
                output::print_error_line(&output::printable(&format!("{}: {text}", place(*line))));
            }
        };
        if Block::parse(&figure.source.text).is_ok_and(|block| block.is_scorecard()) {
            match Scorecard::read(&figure.source.text) {
                Ok(scorecard) => {
                    let result =
                        check_scorecard(&scorecard, folder.as_ref(), &figure.name, args.page.as_deref())?;
                    output::print_line(&output::printable(&format!("{}: ok: {result}", place(0))))?;
                }
                Err(mistakes) => {
                    report(&mistakes);
                    invalid += 1;
                }
            }
            continue;
        }
        let (mut player, false_claims) = match check(&figure.source.text) {
            Ok(checked) => checked,
            Err(mistakes) => {
                report(&mistakes);
                invalid += 1;
                continue;
            }
        };
        report(&false_claims);
        let warnings = player.ignored_input().into_iter().map(|warning| format!("{}: {warning}", place(0)));
        output::print_warnings(&warnings.map(|warning| output::printable(&warning)).collect::<Vec<_>>());
        unmet += usize::from(!false_claims.is_empty());
        let result = match &folder {
            Some(folder) => draw(&mut player, folder, &figure.name, args.page.as_deref())?,
            None => player.title(),
        };
        let status = if false_claims.is_empty() { "ok" } else { "failed" };
        output::print_line(&output::printable(&format!("{}: {status}: {result}", place(0))))?;
    }
    let summary =
        format!("figures: {}, invalid: {invalid}, with a false expectation: {unmet}", figures.len());
    match (invalid, unmet) {
        (0, 0) => output::print_line(&summary),
        (0, _) => Err(Failure::CheckFailed(Some(summary))),
        _ => Err(Failure::BadInput(summary)),
    }
}

/// Opens a figure, and returns it with the claims that it does not meet.
fn check(text: &str) -> Result<(Player, Vec<Mistake>), Vec<Mistake>> {
    let block = Block::parse(text)?;
    let player = block.open()?;
    let unmet = unmet_claims(&player).map_err(|problems| block.locate(&problems))?;
    Ok((player, block.locate(&unmet)))
}

/// Writes the figure's picture. Returns the Markdown that shows it.
fn draw(
    player: &mut Player,
    folder: &OutputFolder<'_>,
    name: &str,
    page: Option<&str>,
) -> Result<String, Failure> {
    player.pose();
    let url = url_of(page, &player.link());
    folder.file(name)?.write(still_svg(player, url.as_deref()))?;
    Ok(image(&player.title(), folder, name, url))
}

/// Returns a scorecard's title. With a folder, it writes the slide there instead, and returns the Markdown that shows it.
fn check_scorecard(
    scorecard: &Scorecard,
    folder: Option<&OutputFolder<'_>>,
    name: &str,
    page: Option<&str>,
) -> Result<String, Failure> {
    let Some(folder) = folder else { return Ok(scorecard.table().title) };
    let table = scorecard.finished_table(&super::scorecard::measure(scorecard, None)?);
    folder.file(name)?.write(table.export(Format::Slide, ""))?;
    Ok(image(&table.title, folder, name, url_of(page, &table.link)))
}

fn url_of(page: Option<&str>, fragment: &str) -> Option<String> {
    page.map(|page| format!("{}{fragment}", page.split('#').next().unwrap_or(page)))
}

fn image(title: &str, folder: &OutputFolder<'_>, name: &str, url: Option<String>) -> String {
    let title: String = title
        .chars()
        .flat_map(|it| "\\[]<>*_`".contains(it).then_some('\\').into_iter().chain([it]))
        .collect();
    let image = format!("![{title}]({})", folder.path.join(name).display().to_string().replace(' ', "%20"));
    url.map_or_else(|| image.clone(), |url| format!("[{image}]({url})"))
}

fn find_figures(paths: &[PathBuf]) -> Result<Vec<Figure>, Failure> {
    let mut figures: Vec<Figure> = Vec::new();
    let mut stems = std::collections::BTreeSet::new();
    for path in paths {
        for file in files_at(path)? {
            let text = input::read_text(&file.to_string_lossy())?;
            let sources = if has_extension(&file, &SCENARIO_EXTENSIONS) {
                vec![Source { lines_before: 0, text }]
            } else {
                blocks::find(&text)
            };
            // Files in different folders often have the same name, such as index.md.
            let within = file
                .strip_prefix(if path.is_dir() { path } else { path.parent().unwrap_or(path) })
                .unwrap_or(&file);
            let mut stem = within
                .with_extension("")
                .iter()
                .map(|part| part.to_string_lossy())
                .collect::<Vec<_>>()
                .join("-");
            while !sources.is_empty() && !stems.insert(stem.clone()) {
                stem.push('_');
            }
            let figure = |(number, source)| Figure {
                file: file.clone(),
                name: format!("{stem}-{number}.svg"),
                source,
            };
            figures.extend((1..).zip(sources).map(figure));
        }
    }
    if figures.is_empty() {
        return Err(Failure::bad_input(
            "no figures were found. A figure is a code block that starts with ```netsplit.",
        ));
    }
    Ok(figures)
}

/// Returns `path` itself, or the Markdown files below it in alphabetical order. Hidden folders and packages are skipped.
fn files_at(path: &Path) -> Result<Vec<PathBuf>, Failure> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let entries = std::fs::read_dir(path).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let mut entries = entries.map_err(|error| Failure::from_io(path.display(), &error))?;
    entries.retain(|entry| {
        !entry.file_name().to_string_lossy().starts_with('.') && entry.file_name() != "node_modules"
    });
    entries.sort_by_key(std::fs::DirEntry::file_name);
    let mut files = Vec::new();
    for entry in entries {
        // A link to a folder is not followed, because it may form a cycle.
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            files.extend(files_at(&entry.path())?);
        } else if has_extension(&entry.path(), &MARKDOWN_EXTENSIONS) {
            files.push(entry.path());
        }
    }
    Ok(files)
}

fn has_extension(file: &Path, extensions: &[&str]) -> bool {
    file.extension().is_some_and(|own| extensions.iter().any(|extension| own.eq_ignore_ascii_case(extension)))
}
