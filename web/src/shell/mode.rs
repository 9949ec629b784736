//! What the address says about how the page presents itself; nothing of it enters a run.
//!
//! Everything, a first screen, a story and an embed are faces of one page and one run. `app::visit` says which actions
//! open the workbench; `static/css/faces.css` hides the rest. A face must work where storage throws, and fetches nothing
//! after loading except systems, when a person asks for them.

use netsplit_lab::scenario::address::parameter;
use netsplit_lab::scenario::json::number;
use netsplit_lab::text::language;

use super::ui::Tab;

/// Which of its faces the page shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Face {
    /// Everything.
    #[default]
    Full,
    /// The first screen of a pattern, and what somebody sees who has never been here: one cluster, one number and one thing
    /// to do.
    First,
    /// A part of another page.
    Embed,
    /// A story is told: the stage, what is about to happen, and time.
    Story,
}

/// Each pattern with the scenario of its first screen, a line each. What the screen offers is in that document
/// (`netsplit_lab::first`). A first visit plays the first one: `cargo xtask build` makes its picture for the time until the
/// program is there, and leaves its system with the page.
const STARTS: &str = include_str!("../../starts.txt");

fn starts() -> impl Iterator<Item = (&'static str, &'static str)> {
    STARTS.lines().filter_map(|line| line.split_once(' '))
}

/// The pattern and the scenario that a first visit plays.
pub fn welcome() -> (&'static str, &'static str) {
    starts().next().unwrap_or_default()
}

/// The scenario with the first screen of a pattern; empty where it has none.
pub fn start(pattern: &str) -> &'static str {
    starts().find(|(of, _)| *of == pattern).map_or("", |(_, id)| id)
}

/// How high an embed of this width is at its best (px): title, stage, verdict, and the transport where it is shown.
pub fn height(width: f64, controls: bool) -> f64 {
    let around = if controls { 134.0 } else { 80.0 };
    around + (width * 0.45).clamp(200.0, 520.0).round()
}

/// What the address asks for.
#[derive(Clone, Debug, PartialEq)]
pub struct Wishes {
    /// It is a part of another page.
    pub embed: bool,
    /// A first visit is welcomed.
    pub first: bool,
    /// And so is everybody who asks for it.
    pub anew: bool,
    /// Light or dark; without it an earlier visit decides, the page around this one, or the system.
    pub light: Option<bool>,
    /// The system decides, whatever is around.
    pub system: bool,
    /// The transport is shown; play always is.
    pub controls: bool,
    /// The panel that can be opened in an embed.
    pub panel: Option<Tab>,
    /// Faults can be made.
    pub editable: bool,
    /// It plays at once.
    pub autoplay: bool,
    /// Speed in place of the scenario's.
    pub speed: Option<f64>,
    /// The run's own pace in place of the scenario's speed.
    pub own: bool,
    /// What was not understood.
    pub strange: Vec<&'static str>,
}

impl Wishes {
    /// Reads an address, from its `?` or `#` on; `small` in a frame that has no room for the whole page.
    pub fn read(address: &str, small: bool) -> Self {
        let mut strange = Vec::new();
        let mut one_of = |name: &'static str, values: &[&str]| {
            let value = parameter(address, name)?;
            let at = values.iter().position(|known| *known == value);
            if at.is_none() {
                strange.push(name);
            }
            at
        };
        let mut switch =
            |name: &'static str, otherwise: bool| one_of(name, &["0", "1"]).map_or(otherwise, |at| at == 1);
        let embed = switch("embed", small);
        let (first, controls, editable) =
            (switch("first", true), switch("controls", true), switch("editable", true));
        let autoplay = switch("autoplay", !embed);
        let theme = one_of("theme", &["dark", "light", "auto"]);
        let light = theme.filter(|at| *at < 2).map(|at| at == 1);
        let panel = one_of("panels", &["metrics", "inspector", "events", "space-time", "none"]);
        let panel = panel.and_then(|at| Tab::ALL.get(at)).map(|(tab, _)| *tab);
        let lang = parameter(address, "lang").map(|asked| format!("{asked}-"));
        if lang.is_some_and(|asked| !asked.starts_with(&format!("{}-", language()))) {
            strange.push("lang");
        }
        let asked = parameter(address, "speed");
        let speed = asked.as_deref().and_then(number).filter(|speed| *speed > 0.0);
        let own = asked.as_deref() == Some("auto");
        if asked.is_some() && speed.is_none() && !own {
            strange.push("speed");
        }
        Self {
            embed,
            first,
            anew: parameter(address, "first").as_deref() == Some("1"),
            light,
            system: theme == Some(2),
            controls,
            panel,
            editable,
            autoplay,
            speed,
            own,
            strange,
        }
    }

    /// Whether a story has the page to itself, which would have this face: not for who has asked for the workbench.
    pub fn tells(&self, face: Face, workbench: bool) -> bool {
        face == Face::Full && self.first && self.editable && !workbench
    }

    /// The face: `opens` where the address asks for a run of its own, `known` for somebody who has been here.
    pub fn face(&self, opens: bool, known: bool) -> Face {
        match (self.embed, opens || known && !self.anew || !self.first) {
            (true, _) => Face::Embed,
            (false, false) => Face::First,
            (false, true) => Face::Full,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_without_wishes_is_the_page_as_it_is() {
        let wishes = Wishes::read("", false);
        assert!(wishes.controls && wishes.editable && wishes.autoplay && !wishes.embed);
        assert_eq!((wishes.light, wishes.speed, wishes.panel), (None, None, None));
        assert_eq!(wishes.face(false, true), Face::Full);
        assert_eq!(wishes.face(true, false), Face::Full);
        assert_eq!(wishes.face(false, false), Face::First);
        assert_eq!(Wishes::read("?first=0", false).face(false, false), Face::Full);
        assert_eq!(Wishes::read("?first=1", false).face(false, true), Face::First);
    }

    #[test]
    fn an_embed_waits_to_be_asked() {
        let wishes = Wishes::read("?embed=1&theme=light&speed=0.5&panels=events&editable=0", false);
        assert!(!wishes.autoplay && !wishes.editable);
        assert_eq!((wishes.light, wishes.speed, wishes.panel), (Some(true), Some(0.5), Some(Tab::Events)));
        assert_eq!(wishes.face(false, false), Face::Embed);
        assert!(Wishes::read("?embed=1&autoplay=1", false).autoplay);
        let own = Wishes::read("?speed=auto", false);
        assert!(own.own && own.speed.is_none() && own.strange.is_empty());
        assert!(Wishes::read("#embed=1&theme=light", false).embed, "after the hash as well");
    }

    #[test]
    fn a_story_has_the_page_to_itself_until_somebody_wants_the_workbench() {
        let tells = |address: &str, workbench: bool| {
            let wishes = Wishes::read(address, false);
            wishes.tells(wishes.face(true, true), workbench)
        };
        assert!(tells("?scenario=x", false) && !tells("?scenario=x", true));
        assert!(!tells("?first=0", false) && !tells("?embed=1", false) && !tells("?editable=0", false));
    }

    #[test]
    fn a_small_frame_is_an_embed_unless_the_address_says_otherwise() {
        assert_eq!(Wishes::read("#s=1.abc", true).face(true, true), Face::Embed);
        assert_eq!(Wishes::read("?embed=0#s=1.abc", true).face(true, true), Face::Full);
    }

    #[test]
    fn a_language_that_the_page_does_not_speak_is_strange() {
        let strange = |address: &str| Wishes::read(address, false).strange;
        assert!(strange("?lang=en").is_empty() && strange("#lang=en-GB").is_empty());
        assert_eq!([strange("?lang=xx"), strange("?lang=eng")], [["lang"], ["lang"]]);
    }

    #[test]
    fn what_is_not_understood_is_named_and_does_nothing() {
        let wishes = Wishes::read("?theme=pink&speed=-1&controls=maybe&panels=none&utm_source=x", false);
        assert_eq!(wishes.strange, ["controls", "theme", "speed"]);
        assert_eq!(Wishes { strange: Vec::new(), ..wishes }, Wishes::read("", false));
    }
}
