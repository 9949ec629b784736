//! [`Player`]: a running figure.

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::catalogue::NodeUse;
use netsplit_scenario::figure::{CHART, DIAGRAM, Figure, MESSAGES};
use netsplit_scenario::{Mode, Problems, Scenario};
use netsplit_sim::fault::FaultType;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::block::describe;
use super::caption::{Line, LiveCaption};
use super::controls::Control;
use super::numbers::{self, Reading};
use super::pace::Pace;
use super::parcels::Parcels;
use super::plots;
use super::setup::{Choices, Edit, Setup, problem};
use crate::catalog::declarations::catalog;
use crate::catalog::defaults::step_interval;
use crate::i18n::text::translate;
use crate::present::frame::NodeStatus;
use crate::run::experiment::bookmark::{OPENING_LEAD, first_scheduled_time, saved_cursor};
use crate::run::experiment::{Experiment, Options};
use crate::teach::story::reading_seconds;

/// The search for ignored input stops after this many events.
const MAX_CHECKED_EVENTS: u64 = 200_000;
/// The most servers and clients. More do not fit into a figure.
const MAX_NODES: usize = 60;
/// A figure opens after this much simulated time, or after that many steps of a slow system.
const WARM_UP: Nanos = 2 * SECOND;
const WARM_STEPS: u64 = 4;
/// A replay begins this many message delays before the reader's last edit.
const LEAD_DELAYS: u64 = 2;
/// The times after the opening at which a simulated reader presses a button. They do not fall in step with periodic
/// requests or timers.
pub(super) const PRESS_DELAYS: [Nanos; 4] =
    [SECOND, 130 * MILLISECOND, 1_470 * MILLISECOND, 2_890 * MILLISECOND];
/// The last picture stays for this long before the run starts again (s).
const REST_SECONDS: f64 = 2.5;
/// A chart takes at most this long to fill (s).
const CHART_SECONDS: f64 = 20.0;
/// The checker's steps in one frame.
const CHECKER_STEPS: u64 = 20_000;
/// A still picture shows an effect this many message delays after it, when the other nodes have heard of it.
const SETTLING_DELAYS: u64 = 4;
/// The search for a still picture with harm in it divides the run into this many steps.
const HARM_STEPS: u64 = 100;
/// The search for a still picture with a message in it takes this many steps of that many seconds.
const STILL_STEPS: (usize, f64) = (100, 0.05);

/// Something that the reader does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    /// Presses the button with this index.
    Press(usize),
    /// Gives a control one of its options, both by index.
    Choose { control: usize, option: usize },
    /// Crashes or restarts the node with this number.
    Click(u32),
    /// Undoes every press and click.
    StartOver,
}

/// A figure's run, with what the reader has done to it.
pub struct Player {
    pub(super) setup: Setup,
    choices: Choices,
    pub(super) run: Experiment,
    pub(super) pace: Pace,
    pub(super) parcels: Parcels,
    live_caption: LiveCaption,
    /// The viewing time for which the run still stands at a story's moment, or at its end (s).
    rest_seconds: f64,
    /// The number of times that the run has jumped to another time.
    jumps: u32,
}

/// Opens the run for the reader's choices, at time 0.
fn open(setup: &Setup, choices: &Choices) -> Result<(Experiment, Pace, Parcels), Problems> {
    let run = Experiment::open(&setup.scenario(choices)?)?;
    let figure = &setup.figure;
    if run.simulation.core().nodes.iter().filter(|node| !node.absent).count() > MAX_NODES {
        let text = translate("figure-too-many-nodes", &[("max", MAX_NODES.to_string())]);
        return Err(Problems::one(problem("", &text)));
    }
    let chart_speed = figure.shows(CHART).then(|| (run.duration() as f64 / 1e9 / CHART_SECONDS).max(1.0));
    let texts: Vec<&str> = run.document().moments.iter().map(|moment| moment.text.as_str()).collect();
    let shows_all = figure.messages.as_deref().map_or(figure.shows(DIAGRAM), |which| which == MESSAGES[1]);
    let parcels = Parcels::new(&run, shows_all, &texts.join(" "));
    let pace = Pace::new(&run, chart_speed)?;
    Ok((run, pace, parcels))
}

impl Player {
    pub(super) fn new(setup: Setup) -> Result<Self, Problems> {
        let choices = setup.initial_choices();
        let (run, pace, parcels) = open(&setup, &choices)?;
        for (index, number) in setup.figure.numbers.iter().enumerate() {
            numbers::read(&run, number, &format!("figure.number[{index}]")).map_err(Problems::one)?;
        }
        if setup.figure.shows(CHART) {
            on_demand!(part::FIGURE_PLOTS, plots::find_chart(&run, &setup.figure)).map_err(Problems::one)?;
        }
        let live_caption = LiveCaption::default();
        let mut player =
            Self { setup, choices, run, pace, parcels, live_caption, rest_seconds: 0.0, jumps: 0 };
        player.jump(player.start_time());
        Ok(player)
    }

    /// The time at which the figure begins, and to which it returns from its end.
    pub(super) fn start_time(&self) -> Nanos {
        let scenario = self.run.document();
        if let Some((time, _)) = self.choices.edits.last() {
            return time.saturating_sub(LEAD_DELAYS * self.pace.delay);
        }
        // By then, the clients have waited for the first election and done something. A slow system has taken some steps.
        let warm = (scenario.workload.start.0 + WARM_UP).max(WARM_STEPS * step_interval(scenario));
        let scheduled = first_scheduled_time(scenario).map(|time| time.saturating_sub(OPENING_LEAD));
        let opening = saved_cursor(&self.run).or(self.pace.lookahead.opening_time());
        opening.unwrap_or(warm.min(scheduled.unwrap_or(u64::MAX)).min(self.run.duration() / 4))
    }

    fn jump(&mut self, time: u64) {
        // Measurements are cheapest at the frontier, so the run starts afresh instead of rewinding.
        if time < self.run.now()
            && let Ok(run) = Experiment::open(self.run.document())
        {
            self.run = run;
        }
        self.run.seek(time);
        while !self.run.run_checker(CHECKER_STEPS) {}
        self.live_caption = LiveCaption::default();
        self.rest_seconds = 0.0;
        self.jumps += 1;
        self.update_caption(0.0);
    }

    /// Plays `seconds` of viewing time. After its end, the run starts again.
    pub fn play(&mut self, seconds: f64) {
        if self.rest_seconds > 0.0 {
            self.rest_seconds -= seconds;
            return;
        } else if self.run.finished() {
            return self.jump(self.start_time());
        }
        let now = self.run.now();
        let next_moment = self.moment_times().find(|(_, time)| *time > now);
        let limit = next_moment.map_or(self.run.duration(), |(_, time)| time);
        self.pace.play(&mut self.run, &mut self.parcels, seconds, limit, self.live_caption.is_being_read());
        self.run.run_checker(CHECKER_STEPS);
        if self.pace.has_arrived() {
            // The caption must not lag behind at the moment that matters most.
            self.live_caption = LiveCaption::default();
        }
        self.update_caption(seconds);
        if self.is_at_moment() && self.run.now() > now {
            self.rest_seconds = reading_seconds(&self.caption().unwrap_or_default().text);
        } else if self.run.finished() {
            self.rest_seconds = REST_SECONDS;
        }
    }

    /// Prepares a picture for readers who cannot press a button. If nothing else happens in the run, this presses the first.
    pub fn pose(&mut self) {
        if self.pace.last_effect.is_none() && self.run.document().moments.is_empty() {
            self.run.seek(self.start_time() + PRESS_DELAYS[0]);
            // If the button is refused, the picture shows the run without it.
            self.take(Input::Press(0)).ok();
        }
        self.skip_to_telling_moment();
    }

    /// Jumps to the moment that says most as a still picture: a story's decisive one, the run's outcome, the first harm, the
    /// effect of the last fault, or else one with a message under way.
    pub fn skip_to_telling_moment(&mut self) {
        let scenario = self.run.document();
        let moments = || self.moment_times();
        let decisive =
            moments().find(|(index, _)| scenario.moments[*index].spotlight.decisive).or(moments().last());
        let effect = self.pace.last_effect.map(|time| time + SETTLING_DELAYS * self.pace.delay);
        let described = self.button_caption().map(|(time, _)| time);
        let effect = effect.max(described);
        let start = self.run.now();
        if let Some((_, time)) = decisive.filter(|_| !self.setup.figure.shows(CHART)) {
            return self.jump(time);
        } else if self.is_about_outcome() {
            return self.jump(self.run.duration());
        } else if let Some(time) = self.first_harm_from(effect.unwrap_or(start)).or(effect) {
            return self.jump(time);
        }
        self.jump(start);
        let (steps, seconds) = STILL_STEPS;
        let mut best = (0, self.run.now());
        for _ in 0..steps {
            self.pace.play(&mut self.run, &mut self.parcels, seconds, u64::MAX, false);
            let parcels = self.parcels.list(&self.run, self.pace.delay, 0.0);
            let clear = parcels.iter().filter(|parcel| (0.35..0.65).contains(&parcel.progress));
            let score = clear.map(|parcel| if parcel.value.is_empty() { 1 } else { 3 }).sum::<usize>().min(6);
            if score > best.0 {
                best = (score, self.run.now());
            }
        }
        self.jump(best.1);
    }

    /// Returns whether the end of the run says most: it has the whole chart, the result of every scripted operation, or the
    /// total effect of something that lasts.
    fn is_about_outcome(&self) -> bool {
        let scenario = self.run.document();
        let figure = self.figure();
        let takes_turns = scenario.workload.clients > 0 && scenario.workload.mode == Mode::Closed;
        let adds_up = (self.pace.last_effect.is_some() || !takes_turns)
            && scenario.faults.iter().all(|fault| fault.lasts.is_none());
        let has_only_numbers = !figure.numbers.is_empty() && !figure.has_caption(&self.setup.base);
        figure.shows(CHART) || !scenario.operations.is_empty() || (adds_up && has_only_numbers)
    }

    /// Moves the cursor on from `time` until one of the figure's numbers is bad news, and returns that time.
    fn first_harm_from(&mut self, time: u64) -> Option<u64> {
        self.jump(time);
        while self.numbers().iter().all(|number| !number.is_bad) {
            if self.run.finished() || self.figure().numbers.is_empty() {
                return None;
            }
            self.run.seek(self.run.now() + self.run.duration().div_ceil(HARM_STEPS));
            while !self.run.run_checker(CHECKER_STEPS) {}
        }
        Some(self.run.now())
    }

    /// Applies the reader's input. A new value of a control replays the last edit, so that the difference shows.
    ///
    /// # Errors
    /// Says why the input does not fit the reader's other choices. The figure then stays as it was.
    pub fn take(&mut self, input: Input) -> Result<(), String> {
        let mut choices = self.choices.clone();
        let now = self.run.now();
        match input {
            Input::Press(index) if index < self.setup.figure.buttons.len() => {
                choices.edits.push((now, Edit::Button(index)))
            }
            Input::Choose { control, option }
                if self.controls().get(control).is_some_and(|it| option < it.options.len()) =>
            {
                choices.options[control] = option;
            }
            Input::Click(node) if self.setup.figure.clickable => {
                let is_up =
                    self.run.frame().nodes.get(node as usize).is_some_and(|it| it.status() == NodeStatus::Up);
                let kind = if is_up { FaultType::Crash } else { FaultType::Restart };
                choices.edits.push((now, Edit::Node(kind, self.run.node_name(node))));
            }
            Input::StartOver => choices.edits.clear(),
            _ => return Ok(()),
        }
        // During a replay, the last edit is still ahead. A new one must not come before it.
        let latest = self.choices.edits.last().map_or(0, |(time, _)| *time);
        choices
            .edits
            .iter_mut()
            .skip(self.choices.edits.len())
            .for_each(|(time, _)| *time = latest.max(*time));
        (self.run, self.pace, self.parcels) = open(&self.setup, &choices)
            .map_err(|problems| problems.list.first().map(describe).unwrap_or_default())?;
        self.choices = choices;
        let continues = matches!(input, Input::Press(_) | Input::Click(_));
        self.jump(if continues { now } else { self.start_time() });
        self.jumps -= u32::from(continues);
        Ok(())
    }

    /// The index and the time of each of the story's moments that occurs.
    fn moment_times(&self) -> impl Iterator<Item = (usize, u64)> {
        self.pace.lookahead.moments().iter().enumerate().filter_map(|(index, time)| Some((index, time.at()?)))
    }

    /// The index of the story's moment whose caption is on screen.
    pub(super) fn moment(&self) -> Option<usize> {
        self.moment_times().take_while(|(_, time)| *time <= self.run.now()).last().map(|(index, _)| index)
    }

    pub(super) fn is_at_moment(&self) -> bool {
        self.moment_times().any(|(_, time)| time == self.run.now())
    }

    /// The caption of the button that was pressed last, and the time from which it is true. It describes only the author's
    /// own settings.
    fn button_caption(&self) -> Option<(u64, &str)> {
        let [(time, Edit::Button(index))] = &self.choices.edits[..] else { return None };
        let button = &self.setup.figure.buttons[*index];
        let is_true =
            !button.caption.is_empty() && self.choices.options == self.setup.initial_choices().options;
        is_true.then_some((time + 1 + button.after.0, &button.caption))
    }

    /// The caption that the author or the story supplies, unless it is the live caption's turn.
    fn written_caption(&self) -> Option<&str> {
        let scenario = self.run.document();
        let own = self.setup.figure.caption.as_ref().and_then(|it| it.as_str());
        match self.button_caption() {
            Some((time, text)) if self.run.now() >= time => Some(text),
            Some(_) if own.is_some() => own,
            _ if own.is_some() && self.choices.edits.is_empty() => own,
            _ if scenario.moments.is_empty() => None,
            _ => Some(self.moment().map_or(&scenario.title, |index| &scenario.moments[index].text)),
        }
    }

    pub(super) fn has_live_caption(&self) -> bool {
        self.setup.figure.has_caption(&self.setup.base) && self.written_caption().is_none()
    }

    fn update_caption(&mut self, seconds: f64) {
        if self.has_live_caption() {
            self.live_caption.update(&self.run, seconds);
        }
    }

    /// The caption at the cursor, if the figure has one.
    pub fn caption(&self) -> Option<Line> {
        let written = self.written_caption().map(|text| Line { text: text.to_owned(), ..Line::default() });
        let line = written.unwrap_or_else(|| self.live_caption.line.clone());
        self.setup.figure.has_caption(&self.setup.base).then_some(line)
    }

    /// The figure's numbers at the cursor. After a change of the system, those that it lacks are left out.
    pub fn numbers(&self) -> Vec<Reading> {
        self.setup
            .figure
            .numbers
            .iter()
            .filter_map(|number| numbers::read(&self.run, number, "").ok())
            .collect()
    }

    /// Warnings about the parts of the figure's scenario that its run does not follow. This simulates the run again.
    pub fn ignored_input(&self) -> Vec<String> {
        let Ok(mut run) = Experiment::open_with(&self.run.scenario, Options::LIGHTWEIGHT) else {
            return Vec::new();
        };
        run.advance(run.duration(), MAX_CHECKED_EVENTS);
        [run.diagnostics().ignored_input(), run.diagnostics().run_warnings()].concat()
    }

    /// The block's `figure` section.
    pub fn figure(&self) -> &Figure {
        &self.setup.figure
    }

    /// The controls, in the author's order.
    pub fn controls(&self) -> &[Control] {
        &self.setup.controls
    }

    /// The index of each control's current option.
    pub fn options(&self) -> &[usize] {
        &self.choices.options
    }

    /// Whether the reader has pressed a button or clicked a node.
    pub fn is_edited(&self) -> bool {
        !self.choices.edits.is_empty()
    }

    /// Whether a button has been pressed, and cannot be pressed again. An action can, unless it adds a node.
    pub fn is_used(&self, index: usize) -> bool {
        let button = &self.setup.figure.buttons[index];
        let system = &self.run.document().system;
        let action = button.action.as_ref().zip(catalog().algorithm(&system.pattern, &system.algorithm));
        let adds_node = action
            .and_then(|(action, system)| system.action(&action.kind))
            .is_some_and(|it| it.node == NodeUse::New);
        (button.fault.is_some() || adds_node)
            && self.choices.edits.iter().any(|(_, edit)| *edit == Edit::Button(index))
    }

    /// A number that changes whenever the run jumps to another time, so that a frontend can soften the cut.
    pub fn jumps(&self) -> u32 {
        self.jumps
    }

    /// The run at the cursor.
    pub fn run(&self) -> &Experiment {
        &self.run
    }

    /// The URL fragment that opens the run at the cursor in the workbench.
    pub fn link(&self) -> String {
        let scenario = self.run.scenario();
        crate::present::share::link(Scenario { expect: Vec::new(), ..scenario })
    }
}
