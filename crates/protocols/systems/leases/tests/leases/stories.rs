//! Checks that the stories about leases and fencing turn out as their notes say.

use netsplit_lab::Grade;
use netsplit_testkit::results;
use netsplit_testkit::stories::{run_and_check, story};

#[test]
fn only_fencing_stops_a_paused_holder() {
    for (id, stale, expected) in [
        ("late-client-none", 2, Grade::NeverPromised),
        ("late-client-check", 1, Grade::NeverPromised),
        ("late-client-fencing", 0, Grade::Kept),
    ] {
        let x = run_and_check(&story(id), 100);
        assert_eq!(
            (results::counter(&x, "stale"), x.checks().consistency().expect("something was promised").grade),
            (stale, expected),
            "{id}"
        );
        let log = x.event_log().page(None, 100_000, 0).rows;
        let is_logged = log.iter().any(|row| row.sentence.contains("token 33 is older than token 34"));
        assert_eq!(is_logged, stale == 0, "{id}");
    }
}
