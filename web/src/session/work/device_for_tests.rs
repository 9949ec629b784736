//! A simulated browser for native tests. Each page load is a thread, so that it has its own thread-local state.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;

use super::store;

type Shared<T> = Arc<Mutex<T>>;
type Job = Box<dyn FnOnce() + Send>;

/// The storage that the tabs of one browser share.
#[derive(Default)]
pub(crate) struct Profile {
    pub(crate) texts: BTreeMap<String, String>,
    pub(crate) is_full: bool,
    pub(crate) is_persistent: bool,
    /// The writes of which the other tabs have not heard yet: the name, the old text and the new one.
    events: Vec<(String, Option<String>, Option<String>)>,
}

#[derive(Clone, Default)]
struct Page {
    profile: Shared<Profile>,
    session: Shared<BTreeMap<String, String>>,
    is_embedded: bool,
}

thread_local! {
    static PAGE: RefCell<Page> = RefCell::default();
}

/// One browser with two tabs. Tab 2 is an embed.
pub(crate) struct Browser {
    pub(crate) profile: Shared<Profile>,
    tabs: [(Page, mpsc::Sender<Job>); 3],
}

impl Browser {
    pub(crate) fn new() -> Self {
        let profile = Shared::<Profile>::default();
        let page = |is_embedded| Page { profile: profile.clone(), is_embedded, ..Page::default() };
        Self { tabs: [false, false, true].map(page).map(load), profile }
    }

    pub(crate) fn reload(&mut self, tab: usize) {
        self.tabs[tab] = load(self.tabs[tab].0.clone());
    }

    /// Runs `work` in a tab, and then tells the other tab about its writes.
    pub(crate) fn run<T: Send + 'static>(&self, tab: usize, work: impl FnOnce() -> T + Send + 'static) -> T {
        let (sender, receiver) = mpsc::channel();
        self.tabs[tab].1.send(Box::new(move || sender.send(work()).unwrap())).unwrap();
        let result = receiver.recv().expect("the tab has panicked");
        self.deliver_events(usize::from(tab == 0));
        result
    }

    fn deliver_events(&self, tab: usize) {
        let events = std::mem::take(&mut self.profile.lock().unwrap().events);
        for (name, old, new) in events {
            self.run(tab, move || store::reconcile(&name, old.as_deref(), new.as_deref()));
        }
    }
}

fn load(page: Page) -> (Page, mpsc::Sender<Job>) {
    let (sender, jobs) = mpsc::channel::<Job>();
    let own_page = page.clone();
    thread::spawn(move || {
        PAGE.set(own_page);
        jobs.into_iter().for_each(|job| job());
    });
    (page, sender)
}

/// Returns a function that draws a number below its argument.
pub(crate) fn dice(mut state: u64) -> impl FnMut(usize) -> usize {
    move |count| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % count
    }
}

/// Returns the seeds of a randomized test.
pub(crate) fn seeds() -> std::ops::Range<u64> {
    0..if std::env::var_os("NETSPLIT_SOAK").is_some() { 500 } else { 8 }
}

fn with_profile<T>(work: impl FnOnce(&mut Profile) -> T) -> T {
    PAGE.with_borrow(|page| work(&mut page.profile.lock().unwrap()))
}

pub(crate) fn is_embedded() -> bool {
    PAGE.with_borrow(|page| page.is_embedded)
}

pub(crate) fn now() -> u64 {
    static CLOCK: AtomicU64 = AtomicU64::new(1_000_000);
    CLOCK.fetch_add(1000, Ordering::Relaxed)
}

pub(super) fn encode_for_url(text: &str) -> String {
    text.to_owned()
}

pub(super) fn ask_to_persist() {
    with_profile(|profile| profile.is_persistent = true);
}

pub(super) fn has_late_refusal() -> bool {
    false
}

pub(super) fn read(name: &str) -> Option<String> {
    with_profile(|profile| profile.texts.get(name).cloned())
}

pub(super) fn write(name: &str, text: Option<&str>) -> Option<()> {
    with_profile(|profile| {
        let old = match text {
            Some(_) if profile.is_full => return None,
            Some(text) => profile.texts.insert(name.to_owned(), text.to_owned()),
            None => profile.texts.remove(name),
        };
        if old.as_deref() != text {
            profile.events.push((name.to_owned(), old, text.map(str::to_owned)));
        }
        Some(())
    })
}

pub(super) fn names() -> Vec<String> {
    with_profile(|profile| profile.texts.keys().cloned().collect())
}

pub(super) fn read_in_tab(name: &str) -> Option<String> {
    PAGE.with_borrow(|page| page.session.lock().unwrap().get(name).cloned())
}

pub(super) fn write_in_tab(name: &str, text: &str) {
    PAGE.with_borrow(|page| page.session.lock().unwrap().insert(name.to_owned(), text.to_owned()));
}
