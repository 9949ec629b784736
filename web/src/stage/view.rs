//! The stage's frame: canvas, nodes' buttons, legend, palette, the armed tool's bar; and the verdict under it.

use crate::app::{Msg, Refs};
use crate::model::crowd::{self, Group};
use crate::model::face::Face;
use crate::model::run::{Run, RunDeed, refusal};
use crate::model::scene::{Phase, Pointer, Scene, StageDeed};
use crate::model::tool::{Aim, Hit, MEMBERS, PALETTE, POWER_CUT, icon as icon_of, offered, spared, useless};
use crate::model::ui::{Dialog, PageDeed, Selection, Ui};
use crate::model::{format, setup};
use crate::stage::draw::{Stage, spoken_for};
use crate::stage::layout::is_mass;
use crate::stage::{roam, theme};
use netsplit_lab::text::{counted, plain, say};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::compare;
use super::controls::{a_span, field, switch, typed, wrong};
use super::dom::{El, el, fragment};
use super::icons::{glyph, icon, picture};
use super::term::worded;
use super::{top, transport};
use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::scenario::catalogue::{ActionDecl, NodeUse, ParamDecl, TargetKind};
use netsplit_lab::scenario::{Action, Duration};
use netsplit_lab::{Frame, lesson};

/// Nodes that always have a button; of more, those around the one where the arrows are have one as well.
const BUTTONS: usize = 256;
/// With more than so many, Tab stops at one of them.
const CROWD: usize = 60;

/// The stage.
pub fn stage(run: &Run, ui: &Ui, scene: &Scene, refs: &Refs, on: &Callback<Msg>) -> El {
    let aim = scene.aim.as_ref();
    let (down, moved, up) = pointer(refs, on);
    let behind = run.session.as_ref().and_then(|session| session.playback.behind());
    let goal = run.session.as_ref().and_then(|session| session.goal);
    let saying = if spoken_for(&run.frame).is_some() { "sr" } else { "saying" };
    let slow = |text: String| el("p").class("slow").set("role", "status").with(text);
    el("div")
        .class(if aim.is_some() { "stage aim" } else { "stage" })
        .set("role", "group")
        .set("aria-label", describe(&run.frame))
        .on_pointer(down, moved, up)
        .with(el("canvas").at(&refs.canvas).set("aria-hidden", true))
        .with(el("canvas").class("above").at(&refs.above).set("aria-hidden", true))
        .with(nodes(run, ui, scene, (&run.frame, &scene.stage), on))
        .with(run.frame.line.as_ref().map(|line| el("p").class(saying).with(line)))
        .with(behind.map(|share| slow(say("stage-behind", &[("speed", format::speed(share))]))))
        .with(goal.map(|goal| slow(say("stage-goal", &[("time", format::instant(goal))]))))
        .with(
            run.trouble
                .as_ref()
                .map(|trouble| el("p").class("saying err").set("role", "alert").with(refusal(trouble).text)),
        )
}

/// What has a row of its own above the stage: the legend, or the armed tool, and how one looks at it.
pub fn bar(run: &Run, ui: &Ui, scene: &Scene, on: &Callback<Msg>) -> El {
    let first = match &scene.aim {
        Some(aim) => {
            let kind = aim.decl.kind.as_str();
            let idle = useless(&run.scenario, kind).map(|why| el("span").class("c-warn").with(why));
            let spared = || spared(kind, &run.frame).map(|who| el("span").class("muted").with(who));
            aim_bar(aim, &run.frame, idle.or_else(spared), on)
        }
        None => legend(run, ui, scene),
    };
    el("div").class(if scene.aim.is_some() { "bar aims" } else { "bar" }).with(first).with(look(ui, on))
}

type PointerHeard = Callback<PointerEvent>;

/// What pointers do on the stage and on its nodes.
fn pointer(refs: &Refs, on: &Callback<Msg>) -> (PointerHeard, PointerHeard, PointerHeard) {
    let canvas = refs.canvas.clone();
    let tell = {
        let on = on.clone();
        move |phase: Phase, event: &PointerEvent| {
            let rect = canvas.cast::<Element>().map(|canvas| canvas.get_bounding_client_rect());
            let (left, top) = rect.map_or((0.0, 0.0), |rect| (rect.left(), rect.top()));
            let (x, y) = (f64::from(event.client_x()) - left, f64::from(event.client_y()) - top);
            on.emit(
                StageDeed::Pointer(Pointer {
                    phase,
                    id: event.pointer_id(),
                    x,
                    y,
                    touch: event.pointer_type() == "touch",
                })
                .into(),
            );
        }
    };
    let down = {
        let tell = tell.clone();
        Callback::from(move |event: PointerEvent| {
            let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
            let Some(target) = target.filter(|target| target.tag_name() == "CANVAS") else { return };
            if event.button() == 0 {
                let _ = target.set_pointer_capture(event.pointer_id());
                tell(Phase::Down, &event);
            }
        })
    };
    let moved = {
        let tell = tell.clone();
        Callback::from(move |event: PointerEvent| {
            if event.buttons() & 1 == 1 {
                tell(Phase::Move, &event);
            }
        })
    };
    let up = Callback::from(move |event: PointerEvent| {
        let phase = if event.type_() == "pointercancel" { Phase::Cancel } else { Phase::Up };
        tell(phase, &event);
    });
    (down, moved, up)
}

/// How the stage is looked at.
fn look(ui: &Ui, on: &Callback<Msg>) -> El {
    let tool = |id: &str, label: &'static str, title: &'static str, msg: Msg| {
        let button =
            el("button").class("btn sq sm").set("aria-label", plain(label)).set("title", plain(title));
        button.sends(on, msg).with(icon(id, "i16"))
    };
    let full = ui.full;
    let wide =
        tool("i-fit", "stage-full", "stage-full", PageDeed::Full(!full).into()).set("aria-pressed", full);
    el("div")
        .class("look")
        .set("role", "group")
        .set("aria-label", plain("stage-view"))
        .with((ui.face == Face::Full).then(|| compare::button(on)))
        .with(tool("i-minus", "stage-zoom-out", "stage-zoom-out-key", StageDeed::Magnify(Some(false)).into()))
        .with(tool("i-plus", "stage-zoom-in", "stage-zoom-in-key", StageDeed::Magnify(Some(true)).into()))
        .with(tool("i-tidy", "stage-tidy", "stage-tidy-key", StageDeed::Magnify(None).into()))
        .with(wide)
}

/// What a stage shows, in words.
pub(super) fn describe(frame: &Frame) -> String {
    let (nodes, clients) = (top::servers(frame), top::clients(frame));
    let args = [("nodes", counted("count-nodes", nodes)), ("clients", counted("count-clients", clients))];
    let words = say("stage-is", &args);
    if frame.partitions.is_empty() { words } else { format!("{words}, {}", plain("label-partitioned")) }
}

/// The nodes' buttons: of the run that is shown, or of the one beside it, with its picture and its stage.
pub(super) fn nodes(
    run: &Run,
    ui: &Ui,
    scene: &Scene,
    (frame, stage): (&Frame, &Stage),
    on: &Callback<Msg>,
) -> El {
    let present = || frame.nodes.iter().enumerate().filter(|(_, node)| node.status != "absent");
    let crowd = present().nth(CROWD).is_some();
    let roamed = present().find(|(_, node)| node.id == scene.roamed).or(present().next()).map(|(at, _)| at);
    let many = roamed.filter(|_| present().nth(BUTTONS).is_some());
    let beside = !std::ptr::eq(frame, &run.frame);
    let near = many.map_or_else(Vec::new, |at| roam::around(&stage.layout, at));
    // What is selected is so in both, by its name.
    let selected = match ui.selection {
        Selection::Node(id) => run.frame.nodes.iter().find(|node| node.id == id),
        _ => None,
    };
    let mut list = el("div").class(if crowd { "nodes crowd" } else { "nodes" });
    for (order, (at, node)) in present().enumerate() {
        if order >= BUTTONS && !near.contains(&at) {
            continue;
        }
        let picked = scene.aim.as_ref().is_some_and(|aim| aim.picked.contains(&node.name));
        let mut words = node.name_in_words.clone();
        if beside {
            words = format!("{words}, {}", plain("compare-run"));
        }
        let button = el("button")
            .key(node.id.to_string())
            .set("data-node", u64::from(node.id))
            .set("data-name", &node.name)
            .set("aria-label", words)
            .set("tabindex", stop(!crowd || roamed == Some(at)))
            .set("aria-pressed", picked || selected.is_some_and(|selected| selected.name == node.name))
            .sends(on, StageDeed::Hit(Some(Hit::Node(node.name.clone()))));
        list = list.with(button);
    }
    list
}

/// The kinds of message that are on the stage.
fn legend(run: &Run, ui: &Ui, scene: &Scene) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let entry = |(at, kind): (usize, &netsplit_lab::Legend)| {
        let same = |other: &&netsplit_lab::Legend| other.role == kind.role && other.shape == kind.shape;
        // Kinds that look the same share an entry; its title names them all.
        if session.legend[..at].iter().any(|other| same(&other)) {
            return None;
        }
        let alike = || session.legend.iter().enumerate().filter(|(_, kind)| same(kind));
        if !alike().any(|(at, _)| scene.shows(Some(at))) {
            return None;
        }
        let all: Vec<&str> = alike().map(|(_, kind)| kind.label.as_str()).collect();
        Some(
            // Whoever has the focus in it keeps it when others come and go.
            el("li")
                .key(format!("{} {}", kind.role, kind.shape))
                .set("title", all.join(", "))
                .with(glyph(&kind.role, &kind.shape))
                .with(worded(&kind.label)),
        )
    };
    // Of a crowd: how many are what. Where everybody is the same that says nothing.
    let crowd = run.frame.nodes.len() > CROWD;
    let groups = if crowd { crowd::groups(&run.frame) } else { Vec::new() };
    let shards = hues_are_shards(&run.scenario);
    let group = |group: &Group| {
        let dot = el("circle").set("r", if group.dot == "faint" { "2.2" } else { "5" });
        let look = if group.dot.is_empty() { "full" } else { group.dot.as_str() };
        let drawing =
            picture("-7 -7 14 14", format!("dot {look} {}", theme::hue(group.hue, shards))).with(dot);
        let count = el("b").with(format::count(group.count));
        el("li").key(format!("{} {look}", group.state)).with(drawing).with(worded(&group.state)).with(count)
    };
    let many = groups.len() > 1;
    el("ul")
        .class("legend")
        .maybe("tabindex", ui.slim.then_some("0"))
        .set("aria-label", plain("label-legend"))
        .each(groups.iter().filter(|_| many).map(group))
        .each(session.legend.iter().enumerate().filter(|_| !is_mass(&run.frame)).filter_map(entry))
        .with(
            scene
                .shows(None)
                .then(|| el("li").key(String::new()).with(glyph("fault", "cross")).with(plain("stage-lost"))),
        )
}

/// Tab stops at one of many; the arrows reach the others.
fn stop(here: bool) -> &'static str {
    if here { "0" } else { "-1" }
}

/// The tools.
pub fn palette(run: &Run, ui: &Ui, scene: &Scene, on: &Callback<Msg>) -> El {
    let armed = scene.aim.as_ref().map(|aim| aim.decl.kind.as_str());
    // A lesson has its tools one after the other.
    let taught = ui.lesson.as_ref().map(|play| lesson::tools(&play.lesson, play.step));
    let may = |kind: &str| {
        let kind = if kind == POWER_CUT { "crash" } else { kind };
        taught.as_ref().is_none_or(|(all, _)| all.contains(&kind))
    };
    let faults: Vec<_> = offered(&run.catalogue).collect();
    let new = |kind: &str| taught.as_ref().is_some_and(|(_, new)| new.contains(&kind));
    let tip = |label: String, key: &'static str| {
        let name = el("b").with(label).with(el("kbd").with(key));
        el("span").class("tip").set("aria-hidden", true).with(name)
    };
    let sep = || el("span").class("sep");
    let tool = |(at, (kind, id, key)): (usize, &(&'static str, &'static str, &'static str))| {
        let decl = faults.iter().find(|decl| decl.kind == *kind).filter(|_| may(kind))?;
        let idle = useless(&run.scenario, kind);
        let button = el("button")
            .class(match idle {
                Some(_) => "tool idle",
                None if new(kind) => "tool new",
                None => "tool",
            })
            .set("data-tool", *kind)
            .set("aria-pressed", armed == Some(*kind))
            .set("aria-keyshortcuts", *key)
            .set("tabindex", stop(armed == Some(*kind)))
            .sends(on, StageDeed::Arm(Some((*kind).to_owned())))
            .with(icon(id, "i20"))
            .with(&decl.label)
            .maybe("aria-description", idle.as_ref())
            .with(new(kind).then(|| el("em").set("aria-hidden", true).with(say("lesson-new", &[]))))
            .with(tip(decl.label.clone(), key).with(idle.as_ref().unwrap_or(&decl.help)));
        Some(fragment().with((taught.is_none() && matches!(at, 5 | 9)).then(sep)).with(button))
    };
    let select = el("button")
        .class("tool")
        .set("aria-pressed", armed.is_none())
        .set("tabindex", stop(armed.is_none()))
        .sends(on, StageDeed::Arm(None))
        .with(icon("i-select", "i20"))
        .with(plain("stage-select"))
        .with(tip(say("stage-select", &[]), "V").with(plain("stage-select-about")));
    let known = |kind: &str| MEMBERS.contains(&kind) || PALETTE.iter().any(|(known, ..)| *known == kind);
    let other = armed.is_some_and(|kind| !known(kind));
    let more = el("button")
        .class("tool")
        .set("aria-haspopup", "dialog")
        .set("aria-pressed", other)
        .set("tabindex", stop(other))
        .sends(on, PageDeed::Dialog(Some(Dialog::Faults)))
        .with(icon("i-more", "i20"))
        .with(plain("stage-more"));
    let members: Vec<El> = members(run, scene, on, &may);
    // What the palette has no place for otherwise.
    let others = taught.iter().flat_map(|(all, _)| all).filter_map(|kind| {
        let placed = PALETTE.iter().any(|(known, ..)| known == kind) || MEMBERS.contains(kind);
        let (id, name, msg) = match *kind {
            "heal" => ("i-heal", say("lesson-heal", &[]), Msg::from(RunDeed::HealAll)),
            kind => {
                let decl = run.tool(kind).filter(|_| !placed)?;
                (icon_of(kind), decl.label, Msg::from(StageDeed::Arm(Some(kind.to_owned()))))
            }
        };
        let button = el("button")
            .class(if new(kind) { "tool new" } else { "tool" })
            .set("data-tool", (*kind).to_owned());
        Some(button.set("aria-pressed", armed == Some(kind)).sends(on, msg).with(icon(id, "i20")).with(name))
    });
    let others: Vec<El> = others.collect();
    let later = PALETTE.iter().filter(|(kind, ..)| !may(kind)).count();
    let later = (later > 0).then(|| {
        let words = say("lesson-more-later", &[("count", later.to_string())]);
        el("span").class("tool later").with(icon("i-lock", "i20")).with(words)
    });
    el("div")
        .class(if members.is_empty() { "palette" } else { "palette long" })
        .set("role", "toolbar")
        .set("aria-label", plain("stage-tools"))
        .with(select)
        .with(steps(run, ui, on))
        .with(sep())
        .each(PALETTE.iter().enumerate().filter_map(tool))
        .with(sep())
        .each(members)
        .each(others)
        .with(if taught.is_some() { later } else { Some(more) })
}

/// Servers that come and go, where the algorithm's own protocol has it.
fn members(run: &Run, scene: &Scene, on: &Callback<Msg>, may: &dyn Fn(&str) -> bool) -> Vec<El> {
    let Some(algorithm) = setup::algorithm(&run.catalogue, &run.scenario) else { return Vec::new() };
    let actions = algorithm
        .actions
        .iter()
        .filter(|action| MEMBERS.contains(&action.kind.as_str()) && may(&action.kind));
    let tool = |action: &ActionDecl| {
        let adds = action.node == NodeUse::New;
        let armed = scene.aim.as_ref().is_some_and(|aim| aim.decl.kind == action.kind);
        let none = adds && run.frame.nodes.iter().all(|node| node.status != "absent");
        let msg = match adds {
            true => Msg::from(RunDeed::Act(Action { kind: action.kind.clone(), ..Action::default() })),
            false => Msg::from(StageDeed::Arm(Some(action.kind.clone()))),
        };
        // The tool has room for one word of its name: the one that says what it does, or else the first.
        let word = plain(if adds { "tool-add" } else { "tool-remove" });
        let named = action.label.to_lowercase().contains(&word.to_lowercase());
        let word = if named { word } else { action.label.split(' ').next().unwrap_or_default() }.to_owned();
        el("button")
            .class("tool")
            .set("data-tool", &action.kind)
            .set("aria-label", &action.label)
            .set("title", &action.label)
            .set("aria-pressed", armed)
            .set("tabindex", stop(armed))
            .flag("disabled", none)
            .sends(on, msg)
            .with(icon(if adds { "i-plus" } else { "i-minus" }, "i20"))
            .with(word)
    };
    actions.map(tool).collect()
}

/// Undo and redo, where the transport has no room for them: once something was done.
fn steps(run: &Run, ui: &Ui, on: &Callback<Msg>) -> El {
    if !ui.slim || !(run.history.can(true) || run.history.can(false)) {
        return fragment();
    }
    let step = |back: bool, word: &'static str| {
        transport::step(run, on, back, "tool").set("tabindex", stop(false)).with(word)
    };
    fragment().with(step(true, plain("button-undo"))).with(step(false, plain("button-redo")))
}

/// What the armed tool does, how much, and what to do next.
fn aim_bar(aim: &Aim, frame: &Frame, note: Option<El>, on: &Callback<Msg>) -> El {
    let clients = frame.nodes.iter().filter(|node| node.client).map(|node| &node.name);
    let enough = aim.untargeted() || (!aim.picked.is_empty() && aim.decl.target != TargetKind::Node);
    let hint = el("span")
        .set("role", "status")
        .with(el("b").with(&aim.decl.label))
        .with(": ")
        .with(aim.hint(clients));
    let keys =
        (aim.decl.target == TargetKind::Groups).then(|| el("span").class("keyhint").with(plain("aim-keys")));
    let lasts = || {
        let on = on.clone();
        let heard = Callback::from(move |event: Event| {
            let text = typed(&event);
            let odd =
                !text.trim().is_empty() && netsplit_lab::numbers::typed(&text).parse::<Duration>().is_err();
            wrong(&event, odd.then(a_span));
            on.emit(StageDeed::Lasts(text).into());
        });
        let now = aim.lasts.map(|lasts| lasts.to_string()).unwrap_or_default();
        let field = field(&format!("{} lasts", aim.decl.kind), now, heard);
        el("label")
            .with(plain("aim-lasts"))
            .with(field.class("box").set("placeholder", plain("label-until-healed")))
    };
    let away = el("button")
        .class("btn sm sq away-tool")
        .set("aria-label", plain("tool-away"))
        .sends(on, StageDeed::Arm(None))
        .with(icon("i-x", "i16"));
    el("div")
        .key(aim.decl.kind.clone())
        .class("aimbar")
        .set("role", "group")
        .set("aria-label", say("aim-name", &[("what", aim.decl.label.clone())]))
        .with(hint)
        .with(note)
        .with(keys)
        .each(aim.decl.params.iter().map(|decl| amount(aim, decl, on)))
        .with(aim.decl.has_duration.then(lasts))
        .with(enough.then(|| {
            el("button").class("btn solid sm").sends(on, StageDeed::Finish).with(plain("aim-apply"))
        }))
        .with(away)
}

fn amount(aim: &Aim, decl: &ParamDecl, on: &Callback<Msg>) -> El {
    let value = aim.amount(decl);
    let id = decl.id.clone();
    let label = el("label").with(&decl.label);
    if let Some(checked) = value.as_bool() {
        return label.with(switch(&decl.label, checked).sends(on, StageDeed::Amount(id, (!checked).into())));
    }
    let (text, unit) = setup::shown(decl, &value);
    let (owned, behind, on) = (decl.clone(), unit.clone(), on.clone());
    let onchange = Callback::from(move |event: Event| {
        let value = setup::typed(&owned, &typed(&event), &behind);
        wrong(&event, value.is_none().then(|| setup::possible(&owned)).as_deref());
        value.into_iter().for_each(|value| on.emit(StageDeed::Amount(id.clone(), value).into()));
    });
    label.with(field(&format!("{} {}", aim.decl.kind, decl.id), text, onchange).class("box")).with(unit)
}
