//! etcd's guarantees, and warnings about its settings.

use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::etcd::{Config, Consistency};
use netsplit_parts::record::Setup;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::view::{Arg, Text};

/// Returns the guarantees. A planted bug does not change them.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let linearizable = match Config::of(settings).reads {
        Consistency::Linearizable => LINEARIZABLE,
        Consistency::Serializable => {
            Promise { promised: false, sentence: "linearizable-serializable", ..LINEARIZABLE }
        }
    };
    vec![
        linearizable,
        Promise::new("watch_gapless", Aspect::Consistency, &[Condition::NoDiskLost]),
        Promise::not_promised("one_holder", Aspect::Consistency),
        DURABLE,
        LIVE,
    ]
}

/// Settings with which etcd refuses to start (`Config.Validate` in `server/embed/config.go`).
pub(super) fn warnings(setup: &Setup) -> Vec<Text> {
    let Config { heartbeat, election, .. } = Config::of(&setup.settings);
    if election >= 5 * heartbeat {
        return Vec::new();
    }
    let text = Text::new("etcd-warning-heartbeat").with("election", Arg::Time(election));
    vec![text.with("heartbeat", Arg::Time(heartbeat))]
}
