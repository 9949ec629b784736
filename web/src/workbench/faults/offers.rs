//! Lists the faults, repairs and operator actions that apply to a node, a link, a box or a message.

use netsplit_lab::catalog::action_params::{accepts_role, is_kubectl_kind};
use netsplit_lab::i18n::numbers::format_count;
use netsplit_lab::i18n::text::{lookup, translate};
use netsplit_lab::present::frame::NodeStatus;
use netsplit_lab::scenario::catalogue::{ActionDecl, FaultDecl, NodeUse, ParamDecl, ParamKind, TargetKind};
use netsplit_lab::scenario::twins::{BYZANTINE, identity, twin_name};
use netsplit_lab::scenario::{Action, Duration, Fault, Target};
use netsplit_lab::{FaultType, NodeFrame, no_op_reason};
use serde_json::Value;

use super::featured::{find_featured, is_available};
use crate::session::context::ui::Ui;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::selection::Hit;
use crate::session::run::model::Run;
use crate::session::settings::faults::{POWER_CUT, available_faults, fault_icon, isolate, link_target};
use crate::session::settings::params;
use crate::ui::util::format;

/// The sections of a menu, in order. Those from `Disk` on are under "More faults".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    Repair,
    Featured,
    Common,
    Action,
    Disk,
    Clock,
    Network,
}

/// One item of a fault menu.
pub struct Offer {
    /// The kind of fault or action, as a lesson's `tools` name it.
    pub kind: String,
    pub group: Group,
    pub icon: &'static str,
    pub label: String,
    /// A few words about its effect.
    pub detail: String,
    /// `None` for a link fault whose other end the user has yet to choose.
    pub edit: Option<RunMsg>,
}

/// Lists what the user can do to `hit` at the playhead. A lesson's step limits the list to its tools.
pub fn offers(run: &Run, ui: &Ui, hit: &Hit) -> Vec<Offer> {
    let has_effect =
        |decl: &FaultDecl| ui.lesson.is_some() || no_op_reason(&run.scenario, &decl.kind).is_none();
    let mut offers: Vec<Offer> = available_faults(&run.catalog, &run.scenario)
        .filter(has_effect)
        .filter_map(|decl| fault_offer(run, ui, &decl, hit))
        .collect();
    offers.extend(separation_offer(run, hit));
    add_heal_offers(run, ui, hit, &mut offers);
    add_action_offers(run, ui, hit, &mut offers);
    offers.retain(|offer| ui.allows(&offer.kind));
    offers
}

fn find_node<'a>(run: &'a Run, name: &str) -> Option<&'a NodeFrame> {
    run.frame.nodes.iter().find(|node| node.name == name)
}

fn is_stopped(node: &NodeFrame) -> bool {
    matches!(node.status(), NodeStatus::Crashed | NodeStatus::Paused)
}

/// Returns the nodes that a fault on `hit` affects. The name of a design's part stands for all of its nodes.
fn nodes_of<'a>(run: &'a Run, hit: &'a Hit) -> impl Iterator<Item = &'a NodeFrame> {
    run.frame.nodes.iter().filter(move |node| {
        let is_inside = match hit {
            Hit::Node(name) => is_named(&node.name, name),
            Hit::Box(node_box) => node_box.servers.contains(&node.name),
            Hit::Link { .. } | Hit::Message(_) => false,
        };
        is_inside && node.is_present() && !run.is_immune(node.id)
    })
}

/// Returns whether `name` is this node, or the part that it belongs to.
fn is_named(node: &str, name: &str) -> bool {
    node.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// Applies a kind of fault to `hit`, unless it does not fit that target or would change nothing.
fn fault_offer(run: &Run, ui: &Ui, decl: &FaultDecl, hit: &Hit) -> Option<Offer> {
    use FaultType::*;
    let kind = decl.kind.as_str();
    let mut label = decl.label.clone();
    let fault_type = if kind == POWER_CUT { Crash } else { FaultType::from_id(kind)? };
    let mut group = match fault_type {
        Restart => Group::Repair,
        Crash | Pause | Slow | Partition | Cut | Loss | Latency | Byzantine => Group::Common,
        TrafficSpike | HotKey | DropMessage | DelayMessage | DuplicateMessage => Group::Common,
        ClockOffset | ClockDrift | ClockJump => Group::Clock,
        DiskLost | DiskStalled | DiskFull | UnsyncedLost => Group::Disk,
        OneWay | Flap | Duplicate | Reorder | Bandwidth => Group::Network,
    };
    let mut pinned_clients = Vec::new();
    let has_nodes = nodes_of(run, hit).next().is_some();
    let applies_to = |node: &NodeFrame| match fault_type {
        Restart => is_stopped(node),
        Crash => node.status() != NodeStatus::Crashed,
        Pause => !is_stopped(node),
        Slow => !is_stopped(node) && !node.client,
        Byzantine => matches!(hit, Hit::Node(_)) && !is_stopped(node) && can_get_twin(run, node),
        _ => true,
    };
    let target = match (hit, decl.target) {
        (_, TargetKind::Node) if !nodes_of(run, hit).any(applies_to) => return None,
        (Hit::Node(name), TargetKind::Node) => Some(Target::Node(name.clone())),
        (Hit::Box(node_box), TargetKind::Node) => Some(node_box.server_target()),
        (_, TargetKind::Groups) if has_nodes => {
            label = translate("menu-cut-off", &[]);
            if let Hit::Node(name) = hit {
                group = Group::Network;
                pinned_clients = run.clients_pinned_to(name);
            }
            Some(isolate([hit.node_names(), pinned_clients.clone()].concat()).target)
        }
        (Hit::Node(_), TargetKind::Link) if has_nodes => {
            group = Group::Network;
            None
        }
        (Hit::Node(name), TargetKind::None) if is_client(run, name) => {
            group = Group::Featured;
            Some(Target::None)
        }
        (Hit::Link { from, to }, TargetKind::Link) if kind == "cut" && is_cut(run, from, to) => return None,
        (Hit::Link { from, to }, TargetKind::Link) => Some(link_target(kind, from, to)),
        (Hit::Message(id), TargetKind::Message) => Some(Target::Message(id.parse().ok()?)),
        _ => return None,
    };
    let strength = |target| run.fault_strength(ui.lesson.is_some(), kind, target);
    let params = target.as_ref().map(strength).unwrap_or_default();
    let first_param =
        decl.params.first().map(|param| (param, params.get(&param.id).unwrap_or(&param.default)));
    let detail = match &target {
        Some(Target::Link(link)) if !link.both => {
            translate("label-way", &[("from", link.from.clone()), ("to", link.to.clone())])
        }
        Some(_) if !pinned_clients.is_empty() => {
            translate("effect-partition-with-clients", &[("count", pinned_clients.len().to_string())])
        }
        Some(_) if fault_type == Slow => {
            translate("effect-slow", &[("factor", format_count(first_param?.1.as_f64()? as u64))])
        }
        Some(_) => lookup(&format!("effect-{}", kind.replace('_', "-")))
            .or_else(|| first_param.map(|(param, value)| describe_strength(param, value)))
            .unwrap_or_default(),
        None => String::new(),
    };
    let edit = target
        .map(|target| RunMsg::InjectFault(Fault { target, params, ..Fault::new(Duration::ZERO, kind) }));
    Some(Offer { kind: kind.to_owned(), group, icon: fault_icon(kind), label, detail, edit })
}

/// Returns whether a node is one of the system's servers, and has no twin at any time in the run.
fn can_get_twin(run: &Run, node: &NodeFrame) -> bool {
    let roles =
        params::algorithm_of(&run.catalog, &run.scenario).map_or(&[][..], |algorithm| &algorithm.roles);
    roles.iter().any(|role| role.id == node.role)
        && find_node(run, &twin_name(identity(&node.name))).is_none()
}

/// For either copy of a Byzantine server, offers a partition between the two, unless there is one.
fn separation_offer(run: &Run, hit: &Hit) -> Option<Offer> {
    let Hit::Node(name) = hit else { return None };
    let original = find_node(run, identity(name))?;
    let twin = find_node(run, &twin_name(&original.name)).filter(|twin| twin.is_present())?;
    let mut sides = run.frame.partitions.iter().flat_map(|partition| &partition.sides);
    sides.all(|side| side.contains(&original.id) == side.contains(&twin.id)).then(|| Offer {
        kind: BYZANTINE.to_owned(),
        group: Group::Featured,
        icon: "i-partition",
        label: translate("twins-separate", &[]),
        detail: String::new(),
        edit: Some(RunMsg::SeparateTwins),
    })
}

/// Returns whether an active fault cuts exactly this link.
fn is_cut(run: &Run, from: &str, to: &str) -> bool {
    let targets = [link_target("cut", from, to), link_target("cut", to, from)];
    let mut faults =
        run.panels.active_faults.iter().filter_map(|block| run.session.as_ref()?.fault(block.index));
    faults.any(|fault| fault.kind == "cut" && targets.contains(&fault.target))
}

/// Describes the value that a fault gets from the menu. A number that cannot exceed 1 is a probability.
fn describe_strength(param: &ParamDecl, value: &Value) -> String {
    match (&param.kind, value.as_f64()) {
        (ParamKind::Real { max, .. }, Some(share)) if *max <= 1.0 => format::percent(share),
        _ => params::describe_value(param, value),
    }
}

fn is_client(run: &Run, name: &str) -> bool {
    run.frame.nodes.iter().any(|node| node.client && is_named(&node.name, name))
}

/// Adds "Heal" for each active fault on `hit`. A crash or a pause has "Restart" instead, where that is allowed.
fn add_heal_offers(run: &Run, ui: &Ui, hit: &Hit, offers: &mut Vec<Offer>) {
    let Some(session) = &run.session else { return };
    let names = hit.node_names();
    let is_hit = |name: &String| names.iter().any(|node| is_named(node, name) || is_named(name, node));
    for block in run.panels.active_faults.iter().filter(|block| block.can_heal()) {
        let needs_restart = matches!(block.fault_type(), Some(FaultType::Crash | FaultType::Pause));
        let Some(fault) = session.fault(block.index) else { continue };
        let is_on_target = match (&fault.target, hit) {
            _ if needs_restart && (ui.allows("restart") || matches!(hit, Hit::Link { .. })) => false,
            (Target::Link(link), Hit::Link { .. }) => is_hit(&link.from) && is_hit(&link.to),
            (Target::Link(link), _) => is_hit(&link.from) || is_hit(&link.to),
            (Target::Node(name), _) => is_hit(name),
            (Target::Nodes(names), _) => names.iter().any(is_hit),
            (Target::Groups(groups), _) => groups.iter().flatten().any(is_hit),
            (Target::None, Hit::Node(name)) => is_client(run, name),
            _ => false,
        };
        if is_on_target {
            offers.push(Offer {
                kind: "heal".to_owned(),
                group: Group::Repair,
                icon: "i-heal",
                label: translate("lesson-heal", &[]),
                detail: run.fault_descriptions().into_iter().nth(block.index).unwrap_or_default(),
                edit: Some(RunMsg::HealFault(block.index)),
            });
        }
    }
}

/// Adds a server's own actions, and those on the whole cluster, such as adding a server.
fn add_action_offers(run: &Run, ui: &Ui, hit: &Hit, offers: &mut Vec<Offer>) {
    let is_server = nodes_of(run, hit).any(|node| !node.client);
    let Some(algorithm) = params::algorithm_of(&run.catalog, &run.scenario) else { return };
    for decl in algorithm.actions.iter().filter(|decl| is_available(run, &decl.kind)) {
        let featured = find_featured(run, &decl.kind);
        let has_no_owner = featured.map_or(ui.lesson.is_some(), |action| action.offered_by.is_empty());
        let is_on_cluster = match decl.node {
            // Adding a server activates a node that is absent so far, so there must be one left.
            NodeUse::New => {
                run.frame.nodes.iter().any(|node| !node.is_present() && identity(&node.name) == node.name)
            }
            NodeUse::Required => false,
            _ => has_no_owner && !is_kubectl_kind(&decl.kind),
        };
        let on_cluster = || RunMsg::PerformAction(Action { kind: decl.kind.clone(), ..Action::default() });
        let on_node = if let Hit::Node(name) = hit { node_action(run, decl, name) } else { None };
        let Some(edit) = on_node.or_else(|| (is_server && is_on_cluster).then(on_cluster)) else { continue };
        offers.push(Offer {
            kind: decl.kind.clone(),
            group: if featured.is_some() { Group::Featured } else { Group::Action },
            icon: if decl.node == NodeUse::New { "i-plus" } else { "i-bolt" },
            label: decl.label.clone(),
            detail: String::new(),
            edit: Some(edit),
        });
    }
}

/// Returns the message that performs an operator action on a node, such as removing it, if the node offers it.
pub fn node_action(run: &Run, decl: &ActionDecl, name: &str) -> Option<RunMsg> {
    let role = find_node(run, name)?.role.as_str();
    let is_offered = match decl.node {
        NodeUse::Required => accepts_role(&run.scenario, &decl.kind, role),
        _ => find_featured(run, &decl.kind).is_some_and(|action| action.offered_by.contains(&role)),
    };
    let node = (decl.node == NodeUse::Required).then(|| name.to_owned());
    is_offered.then(|| RunMsg::PerformAction(Action { kind: decl.kind.clone(), node, ..Action::default() }))
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;

    use super::*;
    use crate::session::intent::mode::UrlOptions;
    use crate::session::simulation::Session;
    use crate::session::simulation::panels::PanelOptions;

    fn raft() -> Run {
        Run::with_session(Session::open(default_scenario("leader_election", "raft")).expect("valid"))
    }

    fn offered(run: &Run, hit: &Hit, group: Group) -> Vec<String> {
        let offers = offers(run, &Ui::new(UrlOptions::parse("", false)), hit);
        offers.into_iter().filter(|offer| offer.group == group).map(|offer| offer.kind).collect()
    }

    /// Chooses an item, and plays on until it has taken effect.
    fn choose(run: &mut Run, hit: &Hit, kind: &str) {
        let offers = offers(run, &Ui::new(UrlOptions::parse("", false)), hit);
        let offer = offers.into_iter().find(|offer| offer.kind == kind).expect("offered");
        run.update(offer.edit.expect("complete"));
        let session = run.session.as_mut().expect("open");
        session.seek_eagerly(session.now() + 10_000_000, f64::INFINITY, || 0.0);
        run.frame = session.frame();
        run.panels = session.panels(PanelOptions::default()).into();
    }

    #[test]
    fn a_crashed_node_offers_a_restart_instead_of_another_crash() {
        let (mut run, n1) = (raft(), Hit::Node("n1".to_owned()));
        assert_eq!(offered(&run, &n1, Group::Common), ["crash", POWER_CUT, "pause", "slow", BYZANTINE]);
        assert!(offered(&run, &n1, Group::Repair).is_empty());
        assert!(offered(&run, &n1, Group::Action).contains(&"remove_node".to_owned()));
        choose(&mut run, &n1, "crash");
        assert_eq!(offered(&run, &n1, Group::Repair), ["restart"]);
        assert!(offered(&run, &n1, Group::Common).is_empty());
    }

    #[test]
    fn only_the_link_that_is_cut_offers_to_heal() {
        let link = |from: &str, to: &str| Hit::Link { from: from.to_owned(), to: to.to_owned() };
        let mut run = raft();
        assert_eq!(offered(&run, &link("n1", "n2"), Group::Common), ["cut", "loss", "latency"]);
        choose(&mut run, &link("n1", "n2"), "cut");
        assert_eq!(offered(&run, &link("n2", "n1"), Group::Repair), ["heal"]);
        assert!(offered(&run, &link("n1", "n3"), Group::Repair).is_empty());
    }

    #[test]
    fn the_label_of_a_slowdown_states_the_factor_that_it_injects() {
        let offers = offers(&raft(), &Ui::new(UrlOptions::parse("", false)), &Hit::Node("n1".to_owned()));
        let offer = offers.into_iter().find(|offer| offer.kind == "slow").expect("offered");
        let Some(RunMsg::InjectFault(fault)) = offer.edit else { panic!("not a fault") };
        let factor = fault.params.get("factor").and_then(Value::as_f64).expect("explicit");
        assert!(factor > 8.0);
        assert_eq!(offer.detail, translate("effect-slow", &[("factor", format_count(factor as u64))]));
    }

    #[test]
    fn only_a_client_offers_faults_of_the_traffic() {
        let run = raft();
        assert!(offered(&run, &Hit::Node("c1".to_owned()), Group::Featured).contains(&"hot_key".to_owned()));
        assert!(offered(&run, &Hit::Node("n1".to_owned()), Group::Featured).is_empty());
    }
}
