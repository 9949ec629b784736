use crate::support::*;
use netsplit_traces::{Error, Import, Question, Source};
use serde_json::{Value, json};

fn answer(answers: Value) -> Result<Import, Error> {
    let model = traces(40, |trace| {
        trace.query("redis", "GET k", 0..2);
        if trace.number % 4 == 0 {
            trace.call(0, "stock", 10..20);
            trace.query("redis", "SET k", 30..32);
        }
    });
    model.import(&serde_json::from_value(answers).unwrap())
}

fn question<'a>(import: &'a Import, id: &str) -> &'a Question {
    import.questions.iter().find(|question| question.id == id).expect(id)
}

#[test]
fn an_answer_sets_its_dotted_names() {
    let import = answer(json!({"stock.timeout": "70ms"})).unwrap();
    let timeout = question(&import, "stock.timeout");
    assert_eq!((timeout.source, &timeout.guess), (Source::Answered, &json!("1s")));
    assert_eq!(timeout.names, ["shop.GET /.2.timeout"]);
    assert_eq!(import.scenario.design().unwrap().parts[1].leaf_steps()[1].params["timeout"], "70ms");
}

#[test]
fn guesses_follow_the_answers() {
    let import = answer(json!({"sampling": 400, "shop.nodes": 4})).unwrap();
    assert_eq!(question(&import, "users.rate").value, 2000);
    let workers = question(&import, "shop.workers");
    assert_eq!(workers.source, Source::Guessed);
    assert!((100..=104).contains(&workers.value.as_u64().unwrap()));
    assert_eq!(import.scenario.design().unwrap().parts[0].calls.as_deref(), Some("lb"));
}

#[test]
fn the_ttl_explains_the_hit_rate_at_the_traced_load() {
    // Each key is looked up every 20 s, and three hits follow each miss.
    let import = answer(json!({"keys": 100, "skew": 0, "users.rate": 900})).unwrap();
    assert_eq!(question(&import, "redis.ttl").value, "1m");
}

#[test]
fn wrong_answers_are_refused() {
    assert_eq!(answer(json!({"shop.wrkers": 1})), Err(Error::UnknownQuestion("shop.wrkers".to_owned())));
    for value in [json!(0), json!(1.5), json!("1s")] {
        assert_eq!(
            answer(json!({"shop.workers": value})),
            Err(Error::InvalidAnswer("shop.workers".to_owned()))
        );
    }
}

#[test]
fn the_guessed_cpu_leaves_room_for_more_workers() {
    for (workers, cores) in [(4, 64), (50, 200), (500, 1024)] {
        let import = answer(json!({"shop.workers": workers})).unwrap();
        let cpu = question(&import, "shop.cpu");
        assert_eq!((cpu.source, &cpu.value), (Source::Guessed, &json!(cores)));
    }
}

#[test]
fn the_objectives_allow_about_twice_the_traced_p99() {
    for (slow_ms, expected) in [(140, "p99 < 300ms"), (930, "p99 < 2s")] {
        let model = traces(100, |trace| match trace.number {
            0 => trace.spans[0]["duration"] = 9_000_000.into(),
            1..5 => trace.spans[0]["duration"] = (slow_ms * 1000).into(),
            _ => {}
        });
        let objectives = guessed(&model).scenario.all_objectives();
        assert_eq!(objectives.iter().map(ToString::to_string).collect::<Vec<_>>(), [expected, "errors < 1%"]);
    }
}
