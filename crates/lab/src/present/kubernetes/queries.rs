//! Answers the `kubectl` commands that only read. Tables keep kubectl's English headings in every language.

use super::arguments::{Arguments, Target, resource, unsupported_flag};
use super::spec::{ContainerRole, Labels};
use super::{Kubectl, Resource, Response, RevisionStatus, WorkloadStatus};
use crate::i18n::text::translate;

pub(super) type Table = Vec<Vec<String>>;

impl Kubectl<'_> {
    pub(super) fn get(&self, args: &mut Arguments<'_>) -> Result<Response, String> {
        if let Some(format) = args.flag("output").filter(|format| *format != "wide") {
            return Err(unsupported_flag("output", format));
        }
        if matches!(args.words[..], ["events" | "event" | "ev"]) {
            return self.get_events(args);
        }
        let every = |resource| Target { resource, names: Vec::new() };
        let targets: Vec<Target<'_>> = match args.words[..] {
            ["all"] => {
                let is_listed =
                    |resource: &Resource| !matches!(resource, Resource::Nodes | Resource::Endpoints);
                Resource::ALL.into_iter().filter(is_listed).map(every).collect()
            }
            [list] if list.contains(',') => {
                list.split(',').map(|word| resource(word).map(every)).collect::<Result<_, _>>()?
            }
            _ => vec![args.target("get", None)?],
        };
        let labels = args.selector()?;
        let mut blocks = Vec::new();
        for target in &targets {
            let mut table = self.table(target, &labels)?;
            if targets.len() > 1 {
                for row in &mut table[1..] {
                    row[0] = format!("{}/{}", target.resource.names().0, row[0]);
                }
            }
            let has_rows = table.len() > 1;
            if has_rows {
                blocks.push(align(&table));
            }
        }
        Ok(if args.switch("watch")? {
            Response::Watch(join(&blocks))
        } else {
            Response::Output(join(&blocks))
        })
    }

    pub(super) fn describe(&self, args: &mut Arguments<'_>) -> Result<Response, String> {
        let target = args.target("describe", None)?;
        let table = self.table(&target, &args.selector()?)?;
        let block = |row: &Vec<String>| {
            align(
                &table[0]
                    .iter()
                    .zip(row)
                    .map(|(heading, cell)| vec![format!("{heading}:"), cell.clone()])
                    .collect(),
            ) + "\n"
                + &self.describe_events(target.resource, &row[0])
        };
        Ok(Response::Output(join(&table[1..].iter().map(block).collect::<Vec<_>>())))
    }

    /// Returns the headings, followed by a row for each selected object.
    fn table(&self, target: &Target<'_>, labels: &Labels) -> Result<Table, String> {
        let names = self.select(target, labels)?;
        let mut table = vec![
            ["NAME"].iter().chain(target.resource.columns()).map(|heading| (*heading).to_owned()).collect(),
        ];
        let rows = self.status.rows(target.resource).into_iter().filter(|row| names.contains(&row.name));
        table.extend(rows.map(|row| [vec![row.name], row.cells].concat()));
        Ok(table)
    }
}

pub(super) fn rollout_status(workload: &WorkloadStatus, args: &mut Arguments<'_>) -> Response {
    let (message_id, count) = if workload.is_complete {
        ("kubectl-rollout-done", 0)
    } else if workload.is_stalled {
        ("kubectl-rollout-stalled", 0)
    } else if workload.updated < workload.replicas {
        ("kubectl-rollout-updating", workload.updated)
    } else if workload.current > workload.updated {
        ("kubectl-rollout-old", workload.current - workload.updated)
    } else if workload.available < workload.updated {
        ("kubectl-rollout-starting", workload.available)
    } else {
        ("kubectl-rollout-done", 0)
    };
    let text = translate(
        message_id,
        &[
            ("name", workload.name.clone()),
            ("count", count.to_string()),
            ("total", workload.replicas.to_string()),
        ],
    );
    // The console never blocks, so there is nothing to time out.
    args.flag("timeout");
    if args.flag("watch") == Some("false") { Response::Output(text) } else { Response::Watch(text) }
}

/// Lists a workload's revisions, or the containers of one of them.
pub(super) fn rollout_history(workload: &WorkloadStatus, revision: Option<&RevisionStatus>) -> Response {
    let row = |cells: &[&str]| cells.iter().map(|cell| (*cell).to_owned()).collect::<Vec<_>>();
    let mut table = Table::new();
    if let Some(revision) = revision {
        table.push(row(&["CONTAINER", "IMAGE"]));
        table.extend(revision.containers.iter().map(|container| row(&[&container.name, &container.image])));
    } else {
        table.push(row(&["REVISION", "IMAGE", "CHANGE-CAUSE"]));
        for RevisionStatus { number, change_cause, containers, .. } in &workload.history {
            let running = containers.iter().filter(|container| container.role != ContainerRole::Init);
            let images: Vec<&str> = running.map(|container| container.image.as_str()).collect();
            let cause = if change_cause.is_empty() { "<none>" } else { change_cause };
            table.push(row(&[&number.to_string(), &images.join(","), cause]));
        }
    }
    Response::Output(align(&table))
}

fn join(blocks: &[String]) -> String {
    if blocks.is_empty() { translate("kubectl-none", &[]) } else { blocks.join("\n\n") }
}

pub(super) fn align(table: &Table) -> String {
    let width = |column: usize| table.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..table[0].len()).map(width).collect();
    let line = |row: &Vec<String>| {
        let cells =
            row.iter().zip(&widths).map(|(cell, width)| cell.clone() + &" ".repeat(width - cell.len()));
        cells.collect::<Vec<_>>().join("   ").trim_end().to_owned()
    };
    table.iter().map(line).collect::<Vec<_>>().join("\n")
}
