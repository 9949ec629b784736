//! Checks that the stories about RabbitMQ turn out as their notes say.

use netsplit_lab::Grade;
use netsplit_lab::check::promises;
use netsplit_lab::present::report;
use netsplit_lab::scenario::Scenario;
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_until, story};

#[test]
fn the_smallest_disk_of_rabbitmq_stops_publishers_as_long_as_its_story_says() {
    let id = "rabbitmq-full-disk";
    let scenario = story(id);
    let counts_at = |second: u64| {
        let experiment = run_until(&scenario, second);
        (results::counter(&experiment, "entered"), results::counter(&experiment, "done"))
    };
    let [one, three, five, nine, thirteen] = [1, 3, 5, 9, 13].map(counts_at);
    let [fifteen, eighteen, nineteen, later] = [15, 18, 19, 27].map(counts_at);
    println!("{one:?} {three:?} {five:?} {nine:?} {thirteen:?} {eighteen:?} {nineteen:?} {later:?}");
    // 50 messages arrive per second, and 25 are processed.
    assert!((98..=106).contains(&(three.0 - one.0)) && (49..=51).contains(&(three.1 - one.1)));
    assert_eq!((five.0, nine), (nine.0, (nine.0, nine.0)), "all is processed after 9 s");
    assert_eq!((five.0, nineteen.0), (thirteen.0, later.0), "nobody is served");
    assert!(eighteen.0 - fifteen.0 > 140);
    assert!(results::counter(&run_until(&alternative(id), 32), "entered") > 1_500);
}

#[test]
fn rabbitmq_loses_as_many_transient_messages_as_its_story_says() {
    let id = "rabbitmq-transient";
    let durable = |scenario: &Scenario| {
        let experiment = run_until(scenario, u64::MAX);
        let verdicts = report::all_verdicts(&experiment, promises::DEFAULT_STEP_BUDGET);
        let durable = verdicts.into_iter().find(|verdict| verdict.promise == "durable").expect("judged");
        (results::counter(&experiment, "lost"), durable.number, durable.verdict)
    };
    let (transient, persistent) = (durable(&story(id)), durable(&alternative(id)));
    println!("{transient:?}, {persistent:?}");
    assert_eq!(transient, (58, 58, Grade::NeverPromised));
    assert_eq!(persistent, (0, 0, Grade::Kept));
    assert!(story(id).notes.contains("58 confirmed messages are lost"));
}
