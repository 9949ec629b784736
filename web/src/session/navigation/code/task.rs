//! [`Task`]: the exercise or the workload that the user writes code for.

use std::cell::OnceCell;
use std::rc::Rc;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::code::{TestPlan, Workload};
use netsplit_lab::scenario::url_params::parameter;
use netsplit_lab::scenario::{Code, Problems, Scenario, json};
use netsplit_lab::teach::exercise::{Exercise, Library};
use netsplit_lab::{Experiment, Options};
use serde_json::Value;

use super::CODE_FRAGMENT;
use crate::session::intent::files::BadLink;
use crate::session::intent::route::has_fragment;
use crate::session::loading::exercises;
use crate::session::navigation::address;
use crate::session::navigation::request::{OpenRequest, list_problems};
use crate::session::work::code::{code_in, set_last_run};
use crate::session::work::item::{Item, Kind};
use crate::session::work::kinds::WorkKind;
use crate::session::work::storage;

thread_local! {
    static LIBRARY: OnceCell<Option<Rc<Library>>> = const { OnceCell::new() };
}

/// Returns the built-in exercises and the workloads' descriptions, once they have loaded.
pub fn library() -> Option<Rc<Library>> {
    let text = exercises::text()?;
    LIBRARY.with(|library| library.get_or_init(|| Library::parse(text).ok().map(Rc::new)).clone())
}

fn stored_files() -> serde_json::Map<String, Value> {
    match json::parse(&storage::get(&WorkKind::ExerciseFiles.key("")).unwrap_or_default()) {
        Ok(Value::Object(files)) => files,
        _ => serde_json::Map::new(),
    }
}

/// Each task has its own saved code.
#[derive(Clone, Debug, PartialEq)]
pub enum Task {
    /// A built-in exercise, by its id.
    Exercise(String),
    /// An exercise from a lecturer's file, by its id.
    File(String),
    /// A workload with no goals.
    FreePlay(Workload),
}

impl Task {
    /// Lists the tasks that the user can choose.
    pub fn all() -> Vec<Self> {
        let library = library();
        let exercises = library.iter().flat_map(|library| &library.exercises);
        let mut tasks: Vec<Self> = exercises.map(|exercise| Self::Exercise(exercise.id.clone())).collect();
        tasks.extend(stored_files().keys().cloned().map(Self::File).filter(|task| task.exercise().is_some()));
        tasks.extend(Workload::ALL.map(Self::FreePlay));
        tasks
    }

    /// Returns the name that identifies the task in storage and in a scenario's `view.story`.
    pub fn key(&self) -> String {
        match self {
            Self::Exercise(id) => format!("exercise-{id}"),
            Self::File(id) => format!("file-{id}"),
            Self::FreePlay(workload) => format!("workload-{}", workload.name()),
        }
    }

    pub fn from_key(key: &str) -> Option<Self> {
        match key.split_once('-')? {
            ("exercise", id) => Some(Self::Exercise(id.to_owned())),
            ("file", id) => Some(Self::File(id.to_owned())),
            ("workload", name) => Workload::named(name).map(Self::FreePlay),
            _ => None,
        }
    }

    /// Returns the task that a run belongs to, or `None` if it is a run of a built-in system.
    pub fn of_scenario(scenario: &Scenario) -> Option<Self> {
        let workload = Workload::of_algorithm(&scenario.system.algorithm)?;
        Some(scenario.view.story.as_deref().and_then(Self::from_key).unwrap_or(Self::FreePlay(workload)))
    }

    /// Parses a lecturer's exercise, and keeps it for later visits.
    pub fn from_file(text: &str) -> Result<Self, Problems> {
        let id = Exercise::parse(text)?.id;
        let mut stored = stored_files();
        stored.insert(id.clone(), text.into());
        storage::set(WorkKind::ExerciseFiles, "", &json::compact(&stored.into()));
        Ok(Self::File(id))
    }

    /// Returns the task that was opened last, or else the first one.
    pub fn most_recent() -> Self {
        let last = storage::get(&WorkKind::LastTask.key("")).and_then(|key| Self::from_key(&key));
        last.filter(|task| task.starter().is_some()).unwrap_or_else(|| Self::all().remove(0))
    }

    /// Returns the query of the URL that opens the task.
    pub fn url(&self) -> String {
        match self {
            Self::Exercise(id) => format!("?exercise={id}"),
            Self::File(_) => String::new(),
            Self::FreePlay(workload) => format!("?workload={}", workload.name()),
        }
    }

    pub fn exercise(&self) -> Option<Exercise> {
        match self {
            Self::Exercise(id) => library()?.exercise(id).cloned(),
            Self::File(id) => Exercise::parse(stored_files().get(id)?.as_str()?).ok(),
            Self::FreePlay(_) => None,
        }
    }

    pub fn starter(&self) -> Option<Code> {
        let (name, source) = match self {
            Self::FreePlay(workload) => {
                (workload.name(), library()?.workload(workload.name())?.starter.clone())
            }
            Self::Exercise(id) | Self::File(id) => (id.as_str(), self.exercise()?.starter),
        };
        Some(Code::named(format!("{name}.js"), source))
    }

    /// Returns one of the task's runs with this code. Free play has only one.
    pub fn scenario(&self, run_index: usize, code: &Code) -> Option<Scenario> {
        let mut scenario = if let Self::FreePlay(workload) = self {
            let mut plan = TestPlan::new(*workload);
            // Maelstrom's default latency is zero, which would make the messages invisible.
            (plan.time_limit, plan.latency) = (20.0, 100.0);
            plan.scenario(code)
        } else {
            let exercise = self.exercise()?;
            Scenario { title: exercise.title, ..exercise.runs.get(run_index)?.scenario(code) }
        };
        scenario.view.story = Some(self.key());
        Some(scenario)
    }

    /// Returns the request that opens the task with the user's saved code.
    pub fn request(&self) -> Option<OpenRequest> {
        self.request_with(Item::load(&Kind::Code.key(&self.key())))
    }

    /// Returns the request that opens the task with the code in `item`, or else with the starter code.
    fn request_with(&self, item: Option<Item>) -> Option<OpenRequest> {
        let (key, starter) = (self.key(), self.starter()?);
        let code = item.as_ref().and_then(|item| code_in(item, "code")).unwrap_or_else(|| starter.clone());
        let mut scenario = self.scenario(0, &code)?;
        // Code that cannot run, for example because it is too long, must still open in the editor.
        if code != starter && Experiment::open_with(&scenario, Options::LIGHTWEIGHT).is_err() {
            scenario.system.code = Some(starter.clone().into());
            set_last_run(item?, &starter);
        }
        storage::set(WorkKind::LastTask, "", &key);
        Some(OpenRequest::Scenario(Box::new(scenario)))
    }
}

/// Opens saved code. If it came with a link to a lecturer's exercise that this browser lacks, it opens in free play.
fn request_from_item(item: Item) -> Option<OpenRequest> {
    let task = Task::from_key(item.text("task")).filter(|task| task.starter().is_some());
    let workload = Workload::of_algorithm(item.text("algorithm")).unwrap_or(Workload::Echo);
    task.unwrap_or(Task::FreePlay(workload)).request_with(Some(item))
}

/// Opens the task that `#code`, `exercise=ID`, `workload=NAME` or the address of saved code asks for.
pub fn request_from_url(url: &str) -> OpenRequest {
    if let Some(key) = address::requested_key(url) {
        return Item::load(&key).and_then(request_from_item).unwrap_or_else(|| address::unavailable(&key));
    }
    let (kind, name) = match parameter(url, "exercise") {
        Some(id) => ("exercise", id),
        None => ("workload", parameter(url, "workload").unwrap_or_default()),
    };
    let prefix = format!("{kind}-");
    let task = if has_fragment(url, CODE_FRAGMENT) {
        Some(Task::most_recent())
    } else {
        Task::from_key(&(prefix.clone() + &name))
    };
    task.and_then(|task| task.request()).unwrap_or_else(|| {
        let keys: Vec<String> = Task::all().iter().map(Task::key).collect();
        let choices: Vec<&str> = keys.iter().filter_map(|key| key.strip_prefix(&prefix)).collect();
        OpenRequest::Invalid(BadLink {
            title: translate("editor-bad-exercise", &[]),
            reason: translate("editor-unknown-task", &[("name", name), ("choices", choices.join(", "))]),
            problems: Vec::new(),
            requested_by_name: true,
        })
    })
}

/// Opens a lecturer's exercise that was fetched from a URL.
pub fn request_from_file(text: &str) -> OpenRequest {
    match Task::from_file(text) {
        Ok(task) => task.request().unwrap_or(OpenRequest::Empty),
        Err(problems) => OpenRequest::Invalid(BadLink {
            title: translate("editor-bad-exercise", &[]),
            reason: translate("editor-invalid-exercise", &[]),
            problems: list_problems(&problems),
            requested_by_name: true,
        }),
    }
}
