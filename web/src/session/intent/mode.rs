//! The page's modes, and the URL options that control presentation. None of them affects the simulation.
//!
//! All modes show the same run. The home page has its own elements, and the other modes share
//! theirs. `app::guards` decides which actions switch from the home page to the workbench.
//!
//! Every mode must work if browser storage throws, as it does in a sandboxed iframe. After loading, a mode
//! fetches nothing except the systems that the user asks for.

use netsplit_lab::i18n::text::language;
use netsplit_lab::scenario::json::parse_number;
use netsplit_lab::scenario::url_params::parameter;

use super::overlay::Tab;

/// The layout of the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mode {
    /// The full interface with all panels.
    #[default]
    Workbench,
    /// The home page, where one cluster runs with one metric and one suggested action.
    Welcome,
    /// A compact view inside another page's iframe.
    Embed,
    /// A narrated run, with only the stage, the narration and the timeline.
    Story,
}

/// The presentation options in the URL. Each field's comment starts with its parameter.
#[derive(Clone, Debug, PartialEq)]
pub struct UrlOptions {
    /// `embed=1`: use [`Mode::Embed`].
    pub embed: bool,
    /// `first=0` clears this, which skips the home page and story mode.
    pub allow_welcome: bool,
    /// `story=0` clears this, which hides the captions in an embed and in presentation mode. See also `story_link`.
    pub show_captions: bool,
    /// `theme=light` or `theme=dark`. If unset, the saved choice, the host page or the system decides.
    pub light_theme: Option<bool>,
    /// `theme=auto`: follow the system instead of the host page.
    pub system_theme: bool,
    /// `controls=0` clears this, which hides all playback controls except the play button.
    pub show_controls: bool,
    /// `panels`: the tab of the details that readers can open in an embed. Elsewhere, it starts open.
    pub panel: Option<Tab>,
    /// `editable=0` clears this, which disables fault injection.
    pub editable: bool,
    /// `settings=1`: an embed shows the key settings instead of its title.
    pub show_settings: bool,
    /// `autoplay`: start playing right away. On by default, except in an embed.
    pub autoplay: bool,
    /// `speed=NUMBER`: overrides the scenario's playback speed.
    pub speed: Option<f64>,
    /// `speed=auto`: use automatic speed, even if the scenario sets one.
    pub auto_speed: bool,
    /// The names of the parameters whose values are invalid.
    pub invalid_params: Vec<&'static str>,
}

impl UrlOptions {
    /// Parses the query and fragment of a URL. `in_small_iframe` makes embed mode the default.
    pub fn parse(url: &str, in_small_iframe: bool) -> Self {
        let mut invalid_params = Vec::new();
        // Returns the index of the parameter's value in `allowed`.
        let mut one_of = |name: &'static str, allowed: &[&str]| {
            let value = parameter(url, name)?;
            let index = allowed.iter().position(|candidate| *candidate == value);
            if index.is_none() {
                invalid_params.push(name);
            }
            index
        };
        let mut flag =
            |name: &'static str, default: bool| one_of(name, &["0", "1"]).map_or(default, |index| index == 1);
        let embed = flag("embed", in_small_iframe);
        let allow_welcome = flag("first", true);
        let show_captions = flag("story", true);
        let show_controls = flag("controls", true);
        let editable = flag("editable", true);
        let show_settings = flag("settings", false);
        // This call only reports an invalid value. `navigation::request` applies the parameter to the story.
        flag("predict", false);
        let autoplay = flag("autoplay", !embed);
        let themes = ["light", "dark", "auto"];
        let theme = one_of("theme", &themes).map(|index| themes[index]);
        let system_theme = theme == Some("auto");
        let light_theme = match theme {
            Some("light") => Some(true),
            Some("dark") => Some(false),
            _ => None,
        };
        let tabs = [Tab::Metrics, Tab::Inspector, Tab::Events, Tab::SpaceTime];
        let panel_index = one_of("panels", &["metrics", "inspector", "events", "space-time", "none"]);
        let panel = panel_index.and_then(|index| tabs.get(index).copied());

        // The language is already loaded at this point, so a mismatch means that the requested one is not
        // available. The trailing hyphens make "en-GB" match "en", but not "eng".
        let requested_language = parameter(url, "lang").map(|code| format!("{code}-"));
        if requested_language.is_some_and(|code| !code.starts_with(&format!("{}-", language()))) {
            invalid_params.push("lang");
        }

        let speed_text = parameter(url, "speed");
        let speed = speed_text.as_deref().and_then(parse_number).filter(|speed| *speed > 0.0);
        let auto_speed = speed_text.as_deref() == Some("auto");
        if speed_text.is_some() && speed.is_none() && !auto_speed {
            invalid_params.push("speed");
        }
        Self {
            embed,
            allow_welcome,
            show_captions,
            light_theme,
            system_theme,
            show_controls,
            panel,
            editable,
            show_settings,
            autoplay,
            speed,
            auto_speed,
            invalid_params,
        }
    }

    /// Chooses the mode in which the page starts. `opens_run` says whether the URL or the history asks for a run.
    pub fn initial_mode(&self, opens_run: bool) -> Mode {
        if self.embed {
            Mode::Embed
        } else if self.allow_welcome && !opens_run {
            Mode::Welcome
        } else {
            Mode::Workbench
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(url: &str) -> UrlOptions {
        UrlOptions::parse(url, false)
    }

    #[test]
    fn empty_query_gives_default_options() {
        let options = parse("");
        assert!(options.show_controls && options.editable && options.autoplay && !options.embed);
        assert_eq!((options.light_theme, options.speed, options.panel), (None, None, None));
        assert_eq!(options.initial_mode(true), Mode::Workbench);
        assert_eq!(options.initial_mode(false), Mode::Welcome);
        assert_eq!(parse("?first=0").initial_mode(false), Mode::Workbench);
        assert_eq!(parse("?first=1").initial_mode(false), Mode::Welcome);
    }

    #[test]
    fn embed_options_are_parsed_and_autoplay_is_off_by_default() {
        let options = parse("?embed=1&theme=light&speed=0.5&panels=events&editable=0");
        assert!(!options.autoplay && !options.editable);
        assert_eq!(
            (options.light_theme, options.speed, options.panel),
            (Some(true), Some(0.5), Some(Tab::Events))
        );
        assert_eq!(options.initial_mode(false), Mode::Embed);
        assert!(parse("?embed=1&autoplay=1").autoplay);
        let auto = parse("?speed=auto");
        assert!(auto.auto_speed && auto.speed.is_none() && auto.invalid_params.is_empty());
        assert!(parse("#embed=1&theme=light").embed, "options also work in the fragment");
    }

    #[test]
    fn small_iframe_defaults_to_embed_mode() {
        let mode_in_small_iframe = |url: &str| UrlOptions::parse(url, true).initial_mode(true);
        assert_eq!(mode_in_small_iframe("#s=1.abc"), Mode::Embed);
        assert_eq!(mode_in_small_iframe("?embed=0#s=1.abc"), Mode::Workbench);
    }

    #[test]
    fn unavailable_language_is_invalid() {
        let invalid_params = |url: &str| parse(url).invalid_params;
        assert!(invalid_params("?lang=en").is_empty() && invalid_params("#lang=en-GB").is_empty());
        assert_eq!([invalid_params("?lang=xx"), invalid_params("?lang=eng")], [["lang"], ["lang"]]);
    }

    #[test]
    fn invalid_values_are_reported_and_ignored() {
        let options = parse("?theme=pink&speed=-1&controls=maybe&panels=none&utm_source=x");
        assert_eq!(options.invalid_params, ["controls", "theme", "speed"]);
        assert_eq!(UrlOptions { invalid_params: Vec::new(), ..options }, parse(""));
    }
}
