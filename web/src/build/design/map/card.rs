//! A part's card on the map. It shows the part's load, p99 latency and errors, or opens into its own stage.

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::run::design::{PartStats, Resource};
use netsplit_lab::scenario::design::{Category, Design, Part};
use netsplit_lab::stage::Rect;
use netsplit_on_demand::part;

use super::details::{badge, node_chips, state_badge};
use super::endpoints::{Focus, endpoint_list};
use super::instances::instances;
use super::interior::Interior;
use super::spotlight::part_of_subject;
use crate::build::design::drag::draggable;
use crate::build::design::edit::{Edit, connect};
use crate::build::design::graph::is_connected;
use crate::build::design::kinds::{category_label, category_of, icon_of, product_of};
use crate::build::design::layout::{Layout, Style};
use crate::build::design::model::{BuildMsg, can_edit};
use crate::build::design::page::Page;
use crate::build::design::status::Status;
use crate::build::design::verdict::part_summary;
use crate::session::intent::overlay::{Drawer, Menu, OpenMenu, Tab};
use crate::session::intent::selection::Hit;
use crate::session::loading::parts::if_loaded;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::px;

/// A title with more bytes than this is set in smaller type, and may take two lines.
const LONG_TITLE: usize = 11;

/// The load from which it is shown as a warning.
pub const HIGH_LOAD: f64 = 0.9;
/// The share of errors from which it is shown as a problem.
const MANY_ERRORS: f64 = 0.005;
/// The combined height of an open card's header, verdict and borders. `build.css` has the two heights.
const OPEN_CARD_FRAME: f64 = 50.0 + 28.0 + 2.0;

pub(super) struct Card<'a> {
    pub page: &'a Page<'a>,
    pub status: &'a Status,
    /// The index of the part.
    pub index: usize,
    /// The inside of the card, if it is open.
    pub interior: Option<&'a Interior>,
    pub focus: Option<&'a Focus>,
    pub is_first_run: bool,
}

/// One of a card's numbers.
pub struct Figure {
    pub value: String,
    pub label: &'static str,
    /// The CSS class of its color or its unit.
    pub tone: &'static str,
}

impl Card<'_> {
    pub fn view(&self, layout: &Layout) -> El {
        let Self { page, status, index, .. } = *self;
        let (part, Rect { x, y, width, height }) = (&status.design.parts[index], layout.cards[index]);
        let Some(stats) = status.parts.get(index) else { return fragment() };
        let is_wired = is_connected(index, &status.edges);
        let is_dense = layout.style == Style::Dense && self.interior.is_none();
        let figures = if is_wired { figures(part, stats, is_dense) } else { Vec::new() };
        let subtitle = if is_wired && is_dense && stats.nodes_up == stats.nodes {
            short_subtitle(part, stats, status.running_pods[index])
        } else if is_wired {
            subtitle(part, stats, status.running_pods[index])
        } else {
            translate("build-unconnected", &[])
        };
        let figure = |figure: &Figure| {
            let value = el("b").class(figure.tone).child(&figure.value);
            el("span").attr("title", figure.label).child(value).child(el("small").child(figure.label))
        };
        let bar = el("span")
            .class("build-load")
            .attr("data-css", format!("--load:{:.2}", stats.load.unwrap_or(0.0)));
        let select_button = page
            .button("build-face", BuildMsg::ClickPart(part.name.clone()))
            .attr("data-name", &part.name)
            .attr("aria-pressed", self.is_selected(part))
            .child(icon(icon_of(part), "i20"))
            .child(
                el("b")
                    .bool_attr("data-long", part.label().len() > LONG_TITLE)
                    .attr("title", part.label().to_owned())
                    .child(part.label().to_owned()),
            )
            .child(el("small").class(if stats.nodes_up < stats.nodes { "c-bad" } else { "" }).child(subtitle))
            .child(is_wired.then_some(bar))
            .child(el("span").class("build-figures").children(figures.iter().map(figure)))
            .child(el("span").class("sr").child(self.describe_wires()));
        let inside = self.interior.and_then(|interior| {
            if !interior.has_stage {
                return instances(page, status, index);
            }
            Some(
                fragment()
                    .child(interior.view(page, (width - 2.0, height - OPEN_CARD_FRAME), layout.scale))
                    .child(part_summary(page.editor.verdicts_of(&part.name))),
            )
        });
        let is_closed = is_wired && self.interior.is_none();
        let nodes = &status.nodes[index];
        let has_chips = match layout.style {
            Style::Full | Style::FullRows => is_closed,
            Style::Rows => is_closed && nodes.len() > 1,
            Style::Compact | Style::Dense => false,
        };
        let has_endpoints = !part.endpoints.is_empty() && self.interior.is_none();
        let [x, y, width, height] = [x, y, width, height].map(px);
        el("li")
            .key(part.name.clone())
            .class(self.classes(part, stats, is_wired))
            .optional_attr("id", self.interior.map(|_| "build-open"))
            .attr("data-part", &part.name)
            .attr("data-css", format!("left:{x}px;top:{y}px;width:{width}px;height:{height}px"))
            .child(select_button)
            .child(has_endpoints.then(|| endpoint_list(page, status, index, self.focus)))
            .child(has_chips.then(|| node_chips(page, nodes, category_of(part))))
            .child(badge(status, index))
            .child(is_closed.then(|| state_badge(status, index)).flatten())
            .child(self.open_button(part, is_wired))
            .child(inside)
            .child(self.port(part))
    }

    /// Returns whether the inspector shows the part, its menu is open, or it is picked for a partition.
    fn is_selected(&self, part: &Part) -> bool {
        let Page { editor, stage, ui, .. } = self.page;
        let has_menu =
            |open: &OpenMenu| matches!(&open.menu, Menu::Faults(Hit::Node(name), _) if *name == part.name);
        (ui.shows_tab(Tab::Inspector) && editor.selected.as_ref() == Some(&part.name))
            || ui.menu.as_ref().is_some_and(has_menu)
            || stage.partition.as_ref().is_some_and(|tool| tool.picked_nodes.contains(&part.name))
    }

    fn classes(&self, part: &Part, stats: &PartStats, is_wired: bool) -> String {
        let Page { editor, stage, ui, run, .. } = self.page;
        let accepts_wire =
            editor.wire_start.as_ref().map(|from| can_connect(editor.design(), from, &part.name));
        let subjects = &stage.overlay.framing.spotlight.subjects;
        let is_subject = |subject: &String| part_of_subject(subject) == part.name;
        let lesson = ui.lesson.as_ref().filter(|lesson| lesson.goal_reached_at.is_none());
        let is_pointed_out = lesson.is_some_and(|lesson| lesson.step().look_at.iter().any(is_subject));
        let is_saturated = stats.load.is_some_and(|load| load >= HIGH_LOAD);
        let classes = [
            (true, "build-card"),
            (self.interior.is_some(), "open"),
            (!is_wired, "loose"),
            (is_wired && self.focus.is_some_and(|focus| !focus.includes(self.status, self.index)), "dimmed"),
            (!has_load(part), "unlimited"),
            (limiting_resource(part, stats).is_some(), "limited"),
            (stats.nodes_up < stats.nodes, "degraded"),
            (stats.nodes > 1 && category_of(part) == Category::Service, "stacked"),
            (self.status.bottleneck == Some(self.index), "bottleneck"),
            (is_saturated, "saturated"),
            (is_saturated && stats.queued >= super::details::MIN_SHOWN_QUEUE, "overloaded"),
            (self.is_selected(part), "selected"),
            (accepts_wire == Some(true) || stage.partition.is_some(), "target"),
            (
                is_pointed_out
                    || ((ui.narrates(run) || ui.drawer == Drawer::Why) && subjects.iter().any(is_subject)),
                "subject",
            ),
        ];
        classes.iter().filter(|(applies, _)| *applies).map(|(_, name)| *name).collect::<Vec<_>>().join(" ")
    }

    /// Names the parts that this one sends to, for screen readers.
    fn describe_wires(&self) -> String {
        let Status { edges, design, .. } = self.status;
        let targets = edges.iter().filter(|edge| edge.from == self.index);
        let labels: Vec<&str> = targets.map(|edge| design.parts[edge.to].label()).collect();
        if labels.is_empty() {
            return String::new();
        }
        translate("build-sends-to", &[("parts", labels.join(", "))])
    }

    /// Renders the button that opens or closes the card, unless the part has nothing inside.
    fn open_button(&self, part: &Part, is_wired: bool) -> Option<El> {
        if !self.is_first_run
            || category_of(part) == Category::Users
            || !(is_wired || self.interior.is_some())
        {
            return None;
        }
        let label = translate("build-look-inside", &[("part", part.label().to_owned())]);
        let button = self
            .page
            .button("btn sm sq build-toggle", BuildMsg::ToggleCard(part.name.clone()))
            .attr("aria-expanded", self.interior.is_some())
            .attr("aria-label", &label)
            .attr("title", label);
        Some(button.child(icon(if self.interior.is_some() { "i-up" } else { "i-down" }, "i16")))
    }

    /// Renders the button that starts a wire, if the part sends anything.
    fn port(&self, part: &Part) -> Option<El> {
        let is_passive = matches!(category_of(part), Category::Cache | Category::Store | Category::Api);
        if is_passive || !self.is_first_run || !can_edit(self.page.ui) {
            return None;
        }
        let label = translate("build-connect-from", &[("from", part.label().to_owned())]);
        let button = el("button")
            .class("build-port")
            .attr("aria-pressed", self.page.editor.wire_start.as_ref() == Some(&part.name))
            .attr("aria-label", &label)
            .attr("title", label)
            .child(icon("i-plus", ""));
        let from = part.name.clone();
        Some(draggable(button, self.page.dispatch, BuildMsg::ToggleWire(from.clone()), move |to| {
            match to.filter(|to| *to != from) {
                Some(to) => BuildMsg::Edit(Edit::Connect { from: from.clone(), to }),
                None => BuildMsg::ToggleWire(from.clone()),
            }
        }))
    }
}

/// Returns a card's numbers: the part's rate or load, its p99 latency and its errors.
pub fn figures(part: &Part, stats: &PartStats, is_dense: bool) -> Vec<Figure> {
    let figure = |value: Option<String>, label: &'static str, tone: Option<&'static str>| Figure {
        value: value.unwrap_or_else(|| "–".to_owned()),
        label,
        tone: tone.unwrap_or_default(),
    };
    let mut figures = Vec::new();
    let rate = format::count(stats.rate.round() as u64);
    if is_dense {
        figures.push(figure(Some(format!("{rate}/s")), raw_message("build-rate"), None));
    } else if stats.load.is_none() {
        let label = match category_of(part) {
            Category::Users => raw_message("build-requests"),
            Category::Processor => raw_message("build-records"),
            _ => raw_message("build-calls"),
        };
        figures.push(figure(Some(rate), label, Some("rate")));
    }
    if let Some(load) = stats.load {
        let label = raw_message(limiting_resource(part, stats).unwrap_or("build-load"));
        figures.push(figure(Some(format::percent(load)), label, (load >= HIGH_LOAD).then_some("c-warn")));
    }
    let has_errors = stats.errors.is_some_and(|errors| errors >= MANY_ERRORS);
    // The p99 has only two significant digits, so that a card's numbers keep their places.
    let bound = if stats.is_p99_cut_off { "≥" } else { "" };
    figures.extend([
        figure(
            stats.p99.map(|p99| format!("{bound}{}", format::duration(format::two_digits(p99)))),
            "p99",
            None,
        ),
        figure(
            stats.errors.map(format::success_and_error_percent).map(|[_, errors]| errors),
            raw_message("build-errors"),
            has_errors.then_some("c-bad"),
        ),
    ]);
    figures
}

/// Returns whether a part has a resource that can run out.
pub(super) fn has_load(part: &Part) -> bool {
    use Category::{Api, Cache, Cdn, Queue, Service, Store};
    matches!(category_of(part), Api | Cache | Cdn | Queue | Service | Store)
}

/// Returns the message id of a service's busiest resource, unless that is its workers.
pub(super) fn limiting_resource(part: &Part, stats: &PartStats) -> Option<&'static str> {
    match (category_of(part), stats.resource?) {
        (Category::Service, Resource::Cpu) => Some("build-load-cpu"),
        (_, Resource::Connections) => Some("build-load-pool"),
        _ => None,
    }
}

/// Counts the pods, instances or nodes of a part that are in service, or names the users' kind of traffic.
pub(super) fn short_subtitle(part: &Part, stats: &PartStats, running_pods: Option<u32>) -> String {
    match (category_of(part), running_pods) {
        (Category::Users, _) => {
            let traffic = part.params.get("traffic").and_then(|value| value.as_str()).unwrap_or("steady");
            translate(&format!("design-users-traffic.{traffic}"), &[])
        }
        (Category::Api, _) => String::new(),
        (_, Some(pods)) => translate_count("build-pods", pods.into()),
        (Category::Service, _) => translate_count("build-card-instances", stats.nodes.into()),
        _ => translate_count("build-card-nodes", stats.nodes.into()),
    }
}

/// Returns the line under a part's title: its most urgent or most telling fact, and its rate.
pub fn subtitle(part: &Part, stats: &PartStats, running_pods: Option<u32>) -> String {
    if stats.nodes_up < stats.nodes {
        // A service on Kubernetes may have no pods on the nodes that are down.
        let (id, count) = match (stats.nodes - stats.nodes_up - stats.nodes_paused, running_pods) {
            (0, Some(_)) => ("build-nodes-paused", stats.nodes_paused),
            (0, None) => ("build-paused", stats.nodes_paused),
            (down, Some(_)) => ("build-nodes-down", down),
            (down, None) => ("build-down", down),
        };
        return translate(id, &[("count", count.to_string()), ("all", stats.nodes.to_string())]);
    }
    let per_second = |rate: f64| format::count(rate.round() as u64);
    if category_of(part) == Category::Users {
        return translate_count("build-goodput", stats.goodput.round() as u64);
    }
    if let Some(pods) = running_pods {
        return format!("{}/s · {}", per_second(stats.rate), translate_count("build-pods", pods.into()));
    }
    if category_of(part) == Category::Cluster {
        return translate("build-cluster-role", &[]);
    }
    // A service can stand for anything, such as a database in a published incident.
    if category_of(part) == Category::Service {
        return format!("{} {}", per_second(stats.rate), raw_message("build-calls"));
    }
    let kind = match (stats.hit_rate, product_of(part).filter(|product| !part.label().contains(product))) {
        (Some(rate), _) => translate("build-hits", &[("share", format::percent(rate))]),
        (None, Some(product)) => product.to_owned(),
        (None, None) => category_label(category_of(part)),
    };
    // A part without a load has its rate among the figures.
    if stats.load.is_none() { kind } else { format!("{}/s · {kind}", per_second(stats.rate)) }
}

fn can_connect(design: &Design, from: &str, to: &str) -> bool {
    if_loaded!(part::DESIGN_EDITOR, connect(&mut design.clone(), from, to).is_ok())
}
