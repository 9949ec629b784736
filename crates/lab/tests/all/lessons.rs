//! Every lesson and challenge can be completed with its solutions, and wrong attempts do not count.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::scenario::document::View;
use netsplit_lab::scenario::{Scenario, from_value, read};
use netsplit_lab::teach::lesson;
use netsplit_lab::teach::lesson::{Goal, Lesson, Solution, scenario_at_step, solve, tools, validate_lesson};
use netsplit_lab::teach::story::Lookahead;
use netsplit_lab::{Experiment, gallery};
use serde_json::{Value, json};

fn lessons() -> Vec<(&'static str, Scenario, Lesson)> {
    let catalogue = owned_catalog();
    let one = |entry: &netsplit_lab::GalleryEntry| {
        let scenario = read(entry.json, &catalogue).unwrap_or_else(|why| panic!("{}: {why}", entry.id));
        let lesson = lesson::from_scenario(&scenario).unwrap_or_else(|| panic!("{}: no lesson", entry.id));
        (entry.id, scenario, lesson)
    };
    gallery::lessons().iter().map(one).collect()
}

#[test]
fn every_step_is_done_as_its_solution_says() {
    let mut wrong = Vec::new();
    for (id, file, lesson) in lessons() {
        assert_eq!(id.starts_with("challenge-"), lesson.after.is_some(), "{id}");
        assert_eq!(id.starts_with("lesson-"), lesson.number.is_some(), "{id}");
        for (at, step) in validate_lesson(&file, &lesson).into_iter().enumerate() {
            println!("{id} {}: {step:?}", at + 1);
            wrong.extend(step.troubles.into_iter().map(|trouble| format!("{id} {}: {trouble}", at + 1)));
            let said = &lesson.steps[at];
            let silent = said.goal.is_none() && said.question.is_none();
            wrong.extend(silent.then(|| format!("{id} {}: there is nothing to do", at + 1)));
            wrong.extend(said.takeaway.is_empty().then(|| format!("{id} {}: nothing to keep", at + 1)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_course_has_each_number_once() {
    let mut numbers: Vec<u32> = lessons().iter().filter_map(|(.., lesson)| lesson.number).collect();
    numbers.sort_unstable();
    let known = numbers.len();
    numbers.dedup();
    assert_eq!(numbers.len(), known);
}

/// Does in a step what somebody might try there; whether that reaches the goal, and why it does not count.
fn tried(file: &Scenario, lesson: &Lesson, step: usize, done: &Value) -> (bool, Option<String>) {
    let goal: &Goal = lesson.steps[step].goal.as_ref().expect("there is something to do");
    let mut x =
        Experiment::open(&scenario_at_step(file, lesson, step).expect("it is reached")).expect("it runs");
    x.seek_to_opening();
    let begun = x.document().clone();
    let done: Solution = from_value(done).expect("deeds");
    let (x, reached) = solve(x, goal, &done).expect("it can be done");
    let deeds = lesson::learner_edits(&begun, x.document());
    assert!(deeds != lesson::LearnerEdits::default(), "nothing was done");
    (reached.is_some(), deeds.rule_violation(&tools(lesson, step).0, goal))
}

/// What was tried leaves the step open: the goal is not reached, or what was done does not count, and these words say why.
fn leaves_open(all: &[(&'static str, Scenario, Lesson)], tries: &[(&str, usize, Value, &str)]) {
    let mut wrong = Vec::new();
    for (id, step, done, why) in tries {
        let Some((_, file, lesson)) = all.iter().find(|(known, ..)| known == id) else { continue };
        let (reached, objection) = tried(file, lesson, step - 1, done);
        let open = match *why {
            "" => !reached && objection.is_none(),
            why => objection.as_ref().is_some_and(|said| said.contains(why)),
        };
        wrong.extend((!open).then(|| format!("{id} {step}: reached: {reached}, {objection:?}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn fault(at: &str, kind: &str, node: &str) -> Value {
    json!({"at": at, "kind": kind, "node": node})
}

fn cut(at: &str, link: &str) -> Value {
    json!({"at": at, "kind": "cut", "link": link})
}

fn part(at: &str, nodes: &[&str]) -> Value {
    json!({"at": at, "kind": "partition", "groups": [nodes]})
}

/// What nearly solves a challenge, and does not count.
#[test]
fn a_near_miss_does_not_count() {
    let balancer = |algorithm: &str| {
        let params = json!({"service": {"kind": "uniform", "min": "12ms", "max": "18ms"}});
        json!({"system": {"pattern": "load_balancing", "algorithm": algorithm, "nodes": 6, "params": params}})
    };
    let misses = [
        // The leader is on the larger side.
        ("challenge-two-leaders", json!({"faults": [part("0s", &["n4", "n5"])]}), ""),
        (
            "challenge-two-leaders",
            json!({"faults": [fault("0s", "crash", "n5"), part("0s", &["n1", "n2"])]}),
            "2 faults",
        ),
        ("challenge-one-slow-server", balancer("least_connections"), ""),
        (
            "challenge-one-slow-server",
            json!({"actions": [{"at": "0s", "kind": "decommission", "node": "b4"}]}),
            "decommission",
        ),
        // One of four is not enough: the clients of the three others go on asking.
        ("challenge-off-and-on-again", json!({"faults": [fault("0s", "restart", "b1")]}), ""),
        // What was said to be saved is on its way to the followers.
        ("challenge-lose-a-write", json!({"faults": [fault("0s", "crash", "n1")]}), ""),
        (
            "challenge-lose-a-write",
            json!({"faults": [cut("0s", "n1<>n2"), cut("0s", "n1<>n3"), fault("1s", "crash", "n1")]}),
            "3 faults",
        ),
        // A crash does not move the keys, and neither does half a move.
        ("challenge-nobody-notices", json!({"faults": [fault("0s", "crash", "n2")]}), ""),
        // Both followers hear the leader.
        ("challenge-one-wire", json!({"faults": [cut("0s", "n2<>n3")]}), ""),
        // n2 still has it.
        (
            "challenge-three-copies",
            json!({"faults": [fault("0s", "crash", "n3"), fault("4s", "crash", "n1"), fault("6s", "restart", "n3")]}),
            "",
        ),
        // The two that are left are not more than half; or they still hear the leader.
        ("challenge-heal-this-cluster", json!({"faults": [fault("0s", "crash", "n1")]}), ""),
        (
            "challenge-heal-this-cluster",
            json!({"faults": [fault("0s", "restart", "n4"), fault("0s", "restart", "n5")]}),
            "",
        ),
        // The news of the first sale was faster.
        ("challenge-last-ticket", json!({"faults": [cut("1500ms", "n1<>n2")], "heal": "5s"}), ""),
        // n5 has heard of the deletion.
        ("challenge-deleted-returns", json!({"faults": [part("5s", &["n5"])], "heal": "8s"}), ""),
        // n1 has not looked at its clock yet, and does so when it wakes up.
        ("challenge-lost-lock", json!({"faults": [fault("0s", "pause", "n1")], "heal": "15s"}), ""),
        // Both ways are slower.
        (
            "challenge-fool-a-clock",
            json!({"faults": [{"at": "0s", "kind": "latency", "link": "n1<>n2"}]}),
            "",
        ),
    ];
    let misses: Vec<_> = misses.into_iter().map(|(id, done, why)| (id, 1, done, why)).collect();
    let all = lessons();
    for (id, ..) in all.iter().filter(|(id, ..)| id.starts_with("challenge-")) {
        assert!(misses.iter().any(|(known, ..)| known == id), "{id} has no near miss");
    }
    leaves_open(&all, &misses);
}

/// In each step of a lesson where hands have something to do, what they may try first leaves it open.
#[test]
fn the_wrong_thing_leaves_a_step_open() {
    let faults = |all: &[Value]| json!({ "faults": all });
    let one = |fault: Value| json!({"faults": [fault]});
    let act = |kind: &str, node: &str| json!({"actions": [{"at": "0s", "kind": kind, "node": node}]});
    let with = |pattern: &str, algorithm: &str, nodes: u32, params: Value| json!({"system": {"pattern": pattern, "algorithm": algorithm, "nodes": nodes, "params": params}});
    let service = json!({"service": {"kind": "uniform", "min": "40ms", "max": "60ms"}});
    let tries = [
        // c1 asks n1.
        ("lesson-three-words", 2, one(fault("0s", "crash", "n2")), ""),
        ("lesson-three-words", 3, one(fault("0s", "crash", "n1")), ""),
        ("lesson-three-words", 4, one(cut("0s", "n1<>c1")), ""),
        ("lesson-three-words", 5, one(fault("0s", "crash", "n2")), ""),
        ("lesson-latency", 4, one(json!({"at": "0s", "kind": "traffic_spike", "factor": 1.5})), ""),
        ("lesson-latency", 5, one(json!({"at": "0s", "kind": "traffic_spike"})), ""),
        ("lesson-latency", 6, one(json!({"at": "0s", "kind": "traffic_spike"})), ""),
        (
            "lesson-load-balancing",
            1,
            one(json!({"at": "0s", "kind": "slow", "node": "b2", "factor": 1.2})),
            "",
        ),
        ("lesson-load-balancing", 3, with("load_balancing", "random", 4, service), ""),
        ("lesson-load-balancing", 5, act("decommission", "b1"), ""),
        ("lesson-sharding", 2, one(fault("0s", "crash", "n1")), "Crash"),
        ("lesson-sharding", 3, act("decommission", "n1"), "decommission"),
        ("lesson-sharding", 4, one(fault("0s", "crash", "n3")), ""),
        ("lesson-sharding", 5, act("add_node", "n5"), ""),
        ("lesson-write-vanishes", 2, one(cut("0s", "n2<>n3")), ""),
        ("lesson-write-vanishes", 4, one(cut("0s", "n2<>n3")), ""),
        (
            "lesson-write-vanishes",
            5,
            with("replication", "single_leader", 3, json!({"heartbeat": "100ms"})),
            "",
        ),
        ("lesson-leader-crashes", 1, one(fault("0s", "crash", "n2")), ""),
        ("lesson-leader-crashes", 3, one(fault("0s", "crash", "n5")), ""),
        ("lesson-leader-crashes", 4, faults(&[fault("0s", "crash", "n1"), fault("0s", "crash", "n2")]), ""),
        ("lesson-leader-crashes", 5, one(fault("0s", "crash", "n2")), ""),
        ("lesson-two-leaders", 1, faults(&[fault("0s", "crash", "n3"), fault("0s", "crash", "n4")]), ""),
        ("lesson-two-leaders", 2, one(part("0s", &["n4", "n5"])), ""),
        ("lesson-two-leaders", 4, one(fault("0s", "crash", "n1")), ""),
        ("lesson-two-leaders", 5, one(part("0s", &["n1", "n2"])), ""),
        // Clients wait, but it is they who are cut off.
        ("lesson-two-leaders", 5, one(part("0s", &["c1", "c2", "c3", "c4"])), ""),
        ("lesson-cap", 2, one(part("0s", &["n4", "n5"])), ""),
        // The news has been everywhere by then.
        ("lesson-cap", 3, one(part("6s", &["n1", "n2", "c1"])), ""),
        ("lesson-cap", 4, one(part("0s", &["n4"])), ""),
        ("lesson-last-writer", 2, one(part("4500ms", &["n1", "c1"])), ""),
        ("lesson-last-writer", 3, one(part("0s", &["n2"])), ""),
        ("lesson-last-writer", 4, one(fault("0s", "clock_offset", "n2")), ""),
        (
            "lesson-last-writer",
            5,
            with("replication", "multi_leader", 2, json!({"conflicts": "precedence"})),
            "",
        ),
        (
            "lesson-clocks",
            2,
            one(json!({"at": "0s", "kind": "clock_offset", "node": "n2", "offset": "1ms"})),
            "",
        ),
        ("lesson-clocks", 5, one(fault("0s", "pause", "n1")), "Pause"),
        // By then n2 has taken over.
        ("lesson-what-happened", 5, json!({"heal": "5s"}), ""),
        ("lesson-on-call", 1, one(fault("0s", "restart", "n4")), ""),
        ("lesson-on-call", 2, one(fault("0s", "crash", "n2")), ""),
        ("lesson-on-call", 3, act("decommission", "b1"), ""),
        ("lesson-on-call", 4, one(fault("0s", "clock_offset", "n1")), "Clock offset"),
        ("lesson-on-call", 5, one(fault("0s", "restart", "n1")), ""),
    ];
    let all = lessons();
    for (id, _, lesson) in all.iter().filter(|(id, ..)| id.starts_with("lesson-")) {
        for (at, step) in lesson.steps.iter().enumerate() {
            let hands = step.goal.as_ref().is_some_and(|goal| goal.solution != Solution::default());
            let tried = tries.iter().any(|(known, step, ..)| known == id && *step == at + 1);
            assert!(tried == hands, "{id} {}: what may somebody try first?", at + 1);
        }
    }
    leaves_open(&all, &tries);
}

/// However the five are cut so that no group has three, it counts.
#[test]
fn every_cut_without_a_majority_counts() {
    let all = lessons();
    let (_, file, lesson) = all.iter().find(|(id, ..)| *id == "lesson-two-leaders").expect("a lesson");
    for (first, second) in [(["n1", "n5"], "n4"), (["n2", "n3"], "n1"), (["n3", "n5"], "n2")] {
        let cuts = json!({"faults": [part("0s", &first), part("1s", &[second])]});
        assert_eq!(tried(file, lesson, 4, &cuts), (true, None), "{first:?} | {second}");
    }
}

/// Whoever has done what a step asks for sees what comes of it, and does not watch for long; nor does whoever has done nothing.
#[test]
fn no_step_is_watched_for_long() {
    let mut wrong = Vec::new();
    for (id, file, lesson) in lessons() {
        for (at, goal) in
            lesson.steps.iter().enumerate().filter_map(|(at, step)| Some((at, step.goal.as_ref()?)))
        {
            let mut x = Experiment::open(&scenario_at_step(&file, &lesson, at).expect("it is reached"))
                .expect("it runs");
            x.seek_to_opening();
            let from = x.now();
            let watched = |x: &Experiment, to: u64| {
                let run = Scenario { view: View::default(), ..x.document().clone() };
                let mut ahead = Lookahead::new(&run).expect("valid").with_goal(from, &goal.when);
                while !ahead.advance(20_000) {}
                ahead.plan().viewing_seconds(from, to)
            };
            let idle = watched(&x, u64::MAX);
            let (x, came) = solve(x, goal, &goal.solution).expect("it can be done");
            let done = watched(&x, came.expect("reached"));
            println!("{id} {}: {done:.1} s, and {idle:.1} s for nothing", at + 1);
            if done > 11.0 || idle > 26.0 {
                wrong.push(format!("{id} {}: {done:.1} s, {idle:.1} s", at + 1));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A write that clients take for saved can be seen: that it is in one place, and that it is gone.
#[test]
fn a_lost_write_can_be_seen() {
    let all = lessons();
    let (_, file, lesson) = all.iter().find(|(id, ..)| *id == "lesson-write-vanishes").expect("a lesson");
    let told = |step: usize| {
        let run = scenario_at_step(file, lesson, step).expect("it is reached");
        let mut x = Experiment::open(&run).expect("it runs");
        x.seek_to_opening();
        let node = x.frame().nodes[0].clone();
        (node.name_in_words, node.told.map(|told| *told))
    };
    assert_eq!(told(1).1, None, "all is copied");
    let (words, alone) = told(3);
    let alone = alone.expect("n1 has writes that nobody else has");
    assert!(alone.alone > 10 && alone.lost == 0 && words.contains("only here"), "{words}: {alone:?}");
    let goal = lesson.steps[3].goal.as_ref().expect("a goal");
    let mut x =
        Experiment::open(&scenario_at_step(file, lesson, 3).expect("it is reached")).expect("it runs");
    x.seek_to_opening();
    let (x, _) = solve(x, goal, &goal.solution).expect("it can be done");
    let after = x.frame().nodes[0].clone();
    let lost = after.told.expect("they are gone");
    assert!(lost.alone == 0 && lost.lost >= alone.alone && lost.gone.len() == 4, "{lost:?}");
    assert!(after.name_in_words.contains("saved writes lost"), "{}", after.name_in_words);
}

/// The numbers of a text; those of nodes (n1) and of clocks (02:40) are none.
fn numbers(text: &str) -> Vec<f64> {
    let words =
        text.split(|c: char| c.is_whitespace() || "\"()".contains(c)).filter(|word| !word.contains(':'));
    let digits = words.filter(|word| word.starts_with(|c: char| c.is_ascii_digit()));
    let bare = digits.map(|word| word.trim_end_matches(|c: char| !c.is_ascii_digit()).replace(',', ""));
    bare.filter_map(|word| word.parse().ok()).collect()
}

/// Gathers the texts of a lesson's file, and the numbers of everything else in it.
fn gather(value: &Value, said: bool, texts: &mut Vec<String>, known: &mut Vec<f64>) {
    const TEXTS: [&str; 7] = ["title", "notes", "text", "why", "hints", "takeaway", "topics"];
    match value {
        Value::Object(fields) => {
            fields
                .iter()
                .for_each(|(name, value)| gather(value, TEXTS.contains(&name.as_str()), texts, known));
        }
        Value::Array(all) => all.iter().for_each(|value| gather(value, said, texts, known)),
        Value::String(text) if said => texts.push(text.clone()),
        // "125ms", "term 8"
        Value::String(text) => {
            let bare = text.split(' ').map(|word| word.trim_end_matches(char::is_alphabetic));
            known.extend(bare.filter_map(|word| word.parse::<f64>().ok()));
        }
        value => known.extend(value.as_f64()),
    }
}

/// A number in a text is one of its run, or worked out from those.
#[test]
fn every_number_comes_from_the_run() {
    let worked_out = [
        ("lesson-three-words", 64.0_f64, 64.0),
        // There and back; a request every 20 ms; a spike makes it three times as many, and 25 a second too many.
        ("lesson-latency", 250.0, 2.0 * 125.0),
        ("lesson-latency", 75.0, 3.0 * 25.0),
        ("lesson-latency", 100.0, 2.0 * 1000.0 / 20.0),
        // Remainders of 13.
        ("lesson-sharding", 13.0, 3.0 * 4.0 + 1.0),
        ("lesson-sharding", 3.0, 13.0 % 5.0),
        // 5 ms there, 45 ms back, and what is in the middle of them.
        ("lesson-clocks", 50.0, 5.0 + 45.0),
        ("lesson-clocks", 25.0, (5.0 + 45.0) / 2.0),
        ("lesson-clocks", 20.0, (5.0 + 45.0) / 2.0 - 5.0),
        // Work of 200 ms, and a jump of a second.
        ("lesson-clocks", 800.0, 1000.0 - 200.0),
        ("lesson-clocks", 1200.0, 1000.0 + 200.0),
    ];
    let mut wrong = Vec::new();
    for entry in gallery::lessons() {
        let document: Value = serde_json::from_str(entry.json).expect("it is JSON");
        let (mut texts, mut known) = (Vec::new(), vec![0.0, 100.0, 200.0]);
        gather(&document, false, &mut texts, &mut known);
        let shares: Vec<f64> = known.iter().map(|number| number * 100.0).collect();
        let own = worked_out.iter().filter(|(id, ..)| *id == entry.id);
        let right = own.filter(|(_, number, found)| (number - found).abs() < 1e-9);
        known.extend(right.map(|(_, number, _)| *number));
        for text in &texts {
            let strange = numbers(text)
                .into_iter()
                .filter(|number| !known.contains(number) && !shares.contains(number));
            wrong.extend(strange.map(|number| format!("{}: {number} in \"{text}\"", entry.id)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// What texts say in words is so: a fifth server moves a fifth of the keys, or four fifths; a slow way back looks like a wrong
/// clock; and a question to the other end of the world takes there and back.
#[test]
fn what_is_said_in_words_is_so() {
    let between = |metric: &str, least: f64, most: f64| json!([{"metric": metric, "above": least}, {"metric": metric, "below": most}]);
    let said = [
        ("lesson-sharding", 2, between("moved_share", 0.75, 0.85)),
        ("lesson-sharding", 3, between("moved_share", 0.17, 0.25)),
        ("lesson-clocks", 4, between("apart", 19.9, 20.1)),
        ("lesson-latency", 1, json!([{"metric": "ok", "above": 2}, {"answered": 1, "within": "252ms"}])),
    ];
    let all = lessons();
    for (id, step, when) in said {
        let Some((_, file, lesson)) = all.iter().find(|(known, ..)| *known == id) else { continue };
        let mut goal = lesson.steps[step - 1].goal.clone().expect("a goal");
        goal.when = from_value(&when).expect("conditions");
        let mut x = Experiment::open(&scenario_at_step(file, lesson, step - 1).expect("it is reached"))
            .expect("it runs");
        x.seek_to_opening();
        let (_, reached) = solve(x, &goal, &goal.solution).expect("it can be done");
        assert!(reached.is_some(), "{id} {step}");
    }
}
