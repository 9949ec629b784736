//! [`Place`]: where a scorecard's text comes from, and where it is saved.

use std::cell::RefCell;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::{Scenario, json};
use netsplit_lab::teach::scorecard::{BUILT_IN_IDS, Change, FRAGMENT, Scorecard, Table};
use serde_json::json;

use crate::session::work::item::{Item, Kind};
use crate::session::work::store;

thread_local! {
    /// The path of the scorecard that was open last.
    static LATEST: RefCell<Option<String>> = const { RefCell::new(None) };
}

#[derive(Default)]
pub(super) struct Place {
    /// The part of the address after `#scorecard/`.
    pub path: String,
    /// The id of the item in Your work, once there is one.
    item: Option<String>,
}

impl Place {
    /// Returns the scorecard at a path with its text, or else the reason why there is none.
    pub(super) fn open(path: &str) -> (Self, Result<String, String>) {
        let path = if path.is_empty() { BUILT_IN_IDS[0] } else { path };
        let place = Self { path: path.to_owned(), item: None };
        if !path.starts_with("work/") {
            return (
                place,
                Scorecard::source_in_link(path).map_err(|_| translate("scorecard-page-broken-link", &[])),
            );
        }
        let address = format!("{FRAGMENT}/{path}");
        let Some(item) = store::list(Kind::Scorecard).into_iter().find(|item| item.address() == address)
        else {
            return (place, Err(translate("work-missing", &[])));
        };
        store::open(&item);
        (Self { item: Some(item.id.clone()), ..place }, Ok(titled_source(&item)))
    }

    /// Like [`Self::open`], for the scorecard to which a run is added: the latest one, or else that of the run's pattern,
    /// or else a new one.
    pub(super) fn open_for(run: &Scenario) -> (Self, Result<String, String>) {
        let built_in =
            BUILT_IN_IDS.contains(&run.system.pattern.as_str()).then(|| run.system.pattern.clone());
        let mut existing =
            LATEST.with_borrow(Clone::clone).into_iter().chain(built_in).map(|path| Self::open(&path));
        existing.find(|(_, source)| source.is_ok()).unwrap_or_else(|| {
            let base = json!({"duration": netsplit_lab::scenario::to_value(&run.duration)});
            let document = json!({"base": base, "rows": [Change::row(run)], "columns": [{}]});
            (Self::default(), Ok(json::pretty(&document)))
        })
    }

    /// Makes this the scorecard to which the workbench adds its runs.
    pub(super) fn remember(&self) {
        LATEST.set(Some(self.path.clone()));
    }

    pub(super) fn is_saved(&self) -> bool {
        self.item.is_some()
    }

    /// Saves the scorecard in Your work, and returns its address.
    pub(super) fn save(&mut self, source: &str, scorecard: &Scorecard, table: &Table) -> String {
        let id = self.item.take().unwrap_or_else(|| {
            let mut item = Item { kind: Kind::Scorecard, id: String::new(), fields: json!({}) };
            item.assign_new_id();
            item.id
        });
        let summary = Vec::from_iter(table.rows.iter().map(|row| row.name.as_str())).join(", ");
        let title = scorecard.document()["title"].as_str().unwrap_or_default();
        let fields =
            json!({"title": title, "default_title": table.title, "summary": summary, "source": source});
        let item = store::save(Kind::Scorecard, &id, &fields);
        let address = item.address();
        (self.path, self.item) = (address[FRAGMENT.len() + 1..].to_owned(), Some(item.id));
        address
    }
}

/// Returns an item's text with the item's title, which the user may have changed in the list.
fn titled_source(item: &Item) -> String {
    let (source, title) = (item.text("source"), item.text("title"));
    let renamed =
        Scorecard::parse(source).ok().filter(|it| it["title"].as_str().unwrap_or_default() != title);
    renamed.map_or_else(
        || source.to_owned(),
        |it| Change::Set(vec!["title".to_owned()], title.into()).apply(source, &it),
    )
}
