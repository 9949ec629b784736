//! Restart policies, health checks and startup order, as a user observes them.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::{documents, results, stories};
use serde_json::{Value, json};

/// Runs a host with actions at the given seconds. The action `reboot` is a power failure of 1 s.
fn run(params: Value, seconds: u64, script: &[(u64, &str)]) -> Experiment {
    let (mut actions, mut faults) = (Vec::new(), Vec::new());
    for &(at, kind) in script {
        let at = format!("{at}s");
        match kind {
            "reboot" => {
                faults.push(json!({"at": at, "for": "1s", "kind": "crash", "node": "host1", "host": true}))
            }
            _ => actions.push(json!({"at": at, "kind": kind, "node": "host1"})),
        }
    }
    let experiment = documents::run(&json!({
        "system": {"pattern": "operations", "algorithm": "docker", "params": params},
        "duration": format!("{seconds}s"), "workload": {"clients": 1, "think": "1s"},
        "actions": actions, "faults": faults,
    }));
    results::assert_no_broken_promise(&experiment);
    experiment
}

/// Returns the times, in milliseconds, of the log entries that contain `text`.
fn times(experiment: &Experiment, text: &str) -> Vec<u64> {
    let entries = experiment.event_log().entries(0, usize::MAX);
    entries
        .iter()
        .filter(|entry| entry.sentence.contains(text))
        .map(|entry| entry.time / MILLISECOND)
        .collect()
}

#[test]
fn each_policy_survives_its_own_set_of_events() {
    let cases: [(&[(u64, &str)], _); 6] = [
        (&[(1, "crash_web")], [false, true, true, true]),
        (&[(1, "reboot")], [false, true, true, true]),
        (&[(1, "restart_daemon")], [false, false, true, true]),
        (&[(1, "stop_web")], [false; 4]),
        (&[(1, "stop_web"), (2, "restart_daemon")], [false, false, true, false]),
        (&[(1, "stop_web"), (2, "reboot")], [false, false, true, false]),
    ];
    for (script, expected) in cases {
        let recovers = ["no", "on-failure", "always", "unless-stopped"].map(|policy| {
            let experiment = run(json!({"restart": policy}), 15, script);
            let serves = results::successes(&experiment, 13..15) > 0;
            assert_eq!(experiment.checks().remedy().is_none(), serves, "{policy}, {script:?}");
            serves
        });
        assert_eq!(recovers, expected, "{script:?}");
    }
}

#[test]
fn the_backoff_doubles_up_to_a_minute() {
    let experiment = run(json!({"restart": "always", "db_startup": "1h"}), 240, &[(1, "crash_db")]);
    let exits = times(&experiment, "will restart web");
    let delays: Vec<u64> =
        times(&experiment, "starts web").iter().zip(exits).map(|(start, exit)| start - exit).collect();
    assert_eq!(delays, [100, 200, 400, 800, 1600, 3200, 6400, 12_800, 25_600, 51_200, 60_000, 60_000]);
}

#[test]
fn a_stable_run_resets_the_backoff_but_not_the_retry_count() {
    let crashes = [1, 11, 22, 40].map(|at| (at, "crash_web"));
    let experiment = run(json!({"restart": "on-failure", "max_retries": 3}), 45, &crashes);
    assert_eq!(times(&experiment, "starts web"), [1100, 11_200, 22_100]);
}

#[test]
fn stopping_a_container_cancels_its_pending_restart() {
    let experiment = run(json!({"restart": "always"}), 10, &[(1, "crash_db"), (4, "stop_web")]);
    assert_eq!(times(&experiment, "starts web"), [1100, 1800, 2700]);
}

#[test]
fn default_checks_take_three_minutes_to_mark_a_hung_container() {
    let experiment = run(json!({"restart": "always"}), 200, &[(1, "hang_web")]);
    assert_eq!(times(&experiment, "marks web as unhealthy"), [180_000]);
    assert!(times(&experiment, "starts web").is_empty());
    assert_eq!(experiment.checks().remedy().expect("web is stuck").action, "restart_web");
}

#[test]
fn compose_gives_up_on_a_slow_dependency_unless_it_has_a_start_period() {
    let mut params =
        json!({"already_running": false, "depends_on": "service_healthy", "health_interval": "1s"});
    let experiment = run(params.clone(), 10, &[]);
    assert_eq!(times(&experiment, "aborts"), [3000]);
    assert!(times(&experiment, "starts web").is_empty());

    params["health_start_period"] = json!("10s");
    params["health_start_interval"] = json!("700ms");
    assert_eq!(times(&run(params, 10, &[]), "starts web"), [4500]);
}

#[test]
fn web_waits_for_a_successful_migration_but_only_under_compose() {
    let params = json!({
        "already_running": false, "restart": "always", "reconnect": true,
        "depends_on": "service_healthy", "health_interval": "5s", "migration": "2s",
    });
    let rebooted = run(params.clone(), 20, &[(10, "reboot")]);
    assert_eq!(times(&rebooted, "starts db"), [0, 13_000]);
    assert_eq!(times(&rebooted, "starts migrate"), [5000]);
    assert_eq!(times(&rebooted, "starts web"), [7000, 13_000]);
    assert!(times(&run(params, 20, &[(6, "crash_db")]), "starts web").is_empty());
}

#[test]
fn a_crash_during_live_restore_waits_for_the_daemon() {
    let params = json!({"restart": "on-failure", "live_restore": true});
    let experiment = run(params, 5, &[(1, "restart_daemon"), (2, "crash_web")]);
    assert_eq!(times(&experiment, "starts web"), [3000]);
    assert!(times(&experiment, "starts db").is_empty());
}

#[test]
fn the_stories_state_what_happens() {
    let fixed = |id| stories::seek_to_end(&stories::story(id).with_fix().expect("it has a replay"));
    let introduction = stories::seek_to_end(&stories::story("docker-introduction"));
    assert_eq!(times(&introduction, "starts web").len(), 5);
    assert_eq!(times(&introduction, "connections to web").last(), Some(&(2000 + 5600)));
    assert_eq!(times(&fixed("docker-unhealthy"), "connections to web").last(), Some(&(4000 + 21_500)));
    for id in ["docker-depends-on", "docker-daemon-restart"] {
        assert!(results::errors(&stories::seek_to_end(&stories::story(id))) > 0, "{id}");
        assert_eq!(results::errors(&fixed(id)), 0, "{id}");
    }
}

#[test]
fn actions_leave_bands_on_the_timeline() {
    let experiment =
        run(json!({"restart": "no"}), 8, &[(1, "hang_web"), (3, "crash_web"), (5, "compose_up")]);
    let bands = experiment.time_series().bands();
    let bands: Vec<_> = bands
        .iter()
        .map(|band| (band.label.as_str(), band.from / MILLISECOND, band.to / MILLISECOND))
        .collect();
    assert_eq!(bands, [("web is hung", 1000, 3000), ("web is down", 3000, 5000)]);
}

#[test]
fn requests_to_a_hung_container_stay_on_the_map() {
    let experiment = run(json!({}), 8, &[(1, "hang_web")]);
    let flows = stage_snapshot(&experiment, &experiment.frame(), None, &[]).scene.flows;
    assert_eq!(flows.iter().map(|flow| flow.tone).collect::<Vec<_>>(), [netsplit_sim::scene::Tone::Bad]);
}

#[test]
fn settings_accept_the_values_that_docker_does() {
    for (written, canonical) in [
        (json!({"restart": "on-failure:3"}), json!({"restart": "on_failure", "max_retries": 3})),
        (json!({"--restart": "on-failure:5000"}), json!({"restart": "on_failure", "max_retries": 5000})),
        (json!({"--restart": "always"}), json!({"restart": "always"})),
        (json!({"restart": false}), json!({"restart": "no"})),
        (
            json!({"health-retries": 0, "health-timeout": "5s"}),
            json!({"health_retries": 3, "health_timeout": "5s"}),
        ),
        (json!({"stop-timeout": -1}), json!({"stop_timeout": "24h"})),
        (json!({"stop-timeout": 5}), json!({"stop_timeout": "5s"})),
        (json!({"health-interval": "1ms"}), json!({"health_interval": "1ms"})),
        (json!({"health-interval": "0s"}), json!({"health_interval": "30s"})),
    ] {
        let [written, canonical] =
            [written, canonical].map(|params| run(params, 1, &[]).document().system.clone());
        assert_eq!(written, canonical);
    }
}
