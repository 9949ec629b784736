//! What the address says about how the page presents itself; nothing of it enters a run.
//!
//! Everything, a first screen, a story and an embed are faces of one page and one run. `app::visit` says which actions
//! open the workbench; `static/css/faces.css` hides the rest. A face must work where storage throws, and fetches nothing
//! after loading except systems, when a person asks for them.

use netsplit_lab::scenario::address::parameter;
use netsplit_lab::scenario::json::number;
use netsplit_lab::text::language;

use super::model::Tab;

/// Which of its faces the page shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mode {
    /// Everything.
    #[default]
    Workbench,
    /// The first screen of a pattern, and what somebody sees who has never been here: one cluster, one number and one thing
    /// to do.
    Welcome,
    /// A part of another page.
    Embed,
    /// A story is told: the stage, what is about to happen, and time.
    Story,
}

/// What the address asks for.
#[derive(Clone, Debug, PartialEq)]
pub struct UrlOptions {
    /// It is a part of another page.
    pub embed: bool,
    /// A first visit is welcomed.
    pub allow_welcome: bool,
    /// And so is everybody who asks for it.
    pub force_welcome: bool,
    /// Light or dark; without it an earlier visit decides, the page around this one, or the system.
    pub light_theme: Option<bool>,
    /// The system decides, whatever is around.
    pub system_theme: bool,
    /// The transport is shown; play always is.
    pub show_controls: bool,
    /// The panel that can be opened in an embed.
    pub panel: Option<Tab>,
    /// Faults can be made.
    pub editable: bool,
    /// It plays at once.
    pub autoplay: bool,
    /// Speed in place of the scenario's.
    pub speed: Option<f64>,
    /// The run's own pace in place of the scenario's speed.
    pub auto_speed: bool,
    /// What was not understood.
    pub invalid_params: Vec<&'static str>,
}

impl UrlOptions {
    /// Reads an address, from its `?` or `#` on; `small` in a frame that has no room for the whole page.
    pub fn parse(address: &str, small: bool) -> Self {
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
            allow_welcome: first,
            force_welcome: parameter(address, "first").as_deref() == Some("1"),
            light_theme: light,
            system_theme: theme == Some(2),
            show_controls: controls,
            panel,
            editable,
            autoplay,
            speed,
            auto_speed: own,
            invalid_params: strange,
        }
    }

    /// Whether a story has the page to itself, which would have this face: not for who has asked for the workbench.
    pub fn allows_story_mode(&self, mode: Mode, workbench: bool) -> bool {
        mode == Mode::Workbench && self.allow_welcome && self.editable && !workbench
    }

    /// The face: `opens` where the address asks for a run of its own, `known` for somebody who has been here.
    pub fn initial_mode(&self, opens: bool, known: bool) -> Mode {
        match (self.embed, opens || known && !self.force_welcome || !self.allow_welcome) {
            (true, _) => Mode::Embed,
            (false, false) => Mode::Welcome,
            (false, true) => Mode::Workbench,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn empty_query_gives_default_options() {
        let options = UrlOptions::parse("", false);
        assert!(options.show_controls && options.editable && options.autoplay && !options.embed);
        assert_eq!((options.light_theme, options.speed, options.panel), (None, None, None));
        assert_eq!(options.initial_mode(false, true), Mode::Workbench);
        assert_eq!(options.initial_mode(true, false), Mode::Workbench);
        assert_eq!(options.initial_mode(false, false), Mode::Welcome);
        assert_eq!(UrlOptions::parse("?first=0", false).initial_mode(false, false), Mode::Workbench);
        assert_eq!(UrlOptions::parse("?first=1", false).initial_mode(false, true), Mode::Welcome);
    }

    #[test]
    fn an_embed_waits_to_be_asked() {
        let options = UrlOptions::parse("?embed=1&theme=light&speed=0.5&panels=events&editable=0", false);
        assert!(!options.autoplay && !options.editable);
        assert_eq!(
            (options.light_theme, options.speed, options.panel),
            (Some(true), Some(0.5), Some(Tab::Events))
        );
        assert_eq!(options.initial_mode(false, false), Mode::Embed);
        assert!(UrlOptions::parse("?embed=1&autoplay=1", false).autoplay);
        let own = UrlOptions::parse("?speed=auto", false);
        assert!(own.auto_speed && own.speed.is_none() && own.invalid_params.is_empty());
        assert!(UrlOptions::parse("#embed=1&theme=light", false).embed, "after the hash as well");
    }

    #[test]
    fn a_story_has_the_page_to_itself_until_somebody_wants_the_workbench() {
        let is_story = |address: &str, workbench: bool| {
            let options = UrlOptions::parse(address, false);
            options.allows_story_mode(options.initial_mode(true, true), workbench)
        };
        assert!(is_story("?scenario=x", false) && !is_story("?scenario=x", true));
        assert!(
            !is_story("?first=0", false) && !is_story("?embed=1", false) && !is_story("?editable=0", false)
        );
    }

    #[test]
    fn a_small_frame_is_an_embed_unless_the_address_says_otherwise() {
        assert_eq!(UrlOptions::parse("#s=1.abc", true).initial_mode(true, true), Mode::Embed);
        assert_eq!(UrlOptions::parse("?embed=0#s=1.abc", true).initial_mode(true, true), Mode::Workbench);
    }

    #[test]
    fn a_language_that_the_page_does_not_speak_is_strange() {
        let strange = |address: &str| UrlOptions::parse(address, false).invalid_params;
        assert!(strange("?lang=en").is_empty() && strange("#lang=en-GB").is_empty());
        assert_eq!([strange("?lang=xx"), strange("?lang=eng")], [["lang"], ["lang"]]);
    }

    #[test]
    fn what_is_not_understood_is_named_and_does_nothing() {
        let options =
            UrlOptions::parse("?theme=pink&speed=-1&controls=maybe&panels=none&utm_source=x", false);
        assert_eq!(options.invalid_params, ["controls", "theme", "speed"]);
        assert_eq!(UrlOptions { invalid_params: Vec::new(), ..options }, UrlOptions::parse("", false));
    }
}
