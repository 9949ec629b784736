//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::script::Script;
use netsplit_parts::capabilities::{Capabilities, FirstDifference, StartAction, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_parts::on_demand;
use netsplit_sim::declare::{ActionKind, ActionParam, ActionParamKind};
use netsplit_sim::time::{MILLISECOND, SECOND};

use crate::narration::NARRATOR;
use crate::script::{SET_ROWS, SETUP, STATEMENT, Sql};

pub(crate) const ACTIONS: &[ActionKind] = &[
    ActionKind::on_roles(STATEMENT, &["session"]).with_params(&[ActionParam::new(
        "statement",
        "isolation-statement",
        ActionParamKind::Text(2000),
    )]),
    ActionKind::on_system(SET_ROWS).with_params(&[ActionParam::new(
        "rows",
        "isolation-rows",
        ActionParamKind::Text(2000),
    )]),
    ActionKind::on_system(SETUP).with_params(&[ActionParam::new(
        "sql",
        "isolation-setup",
        ActionParamKind::Text(8000),
    )]),
];

/// The capabilities of all algorithms of this system.
pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    narrator: Some(narrator_on_demand!(NARRATOR)),
    accepts_clients: false,
    accepts_operations: false,
    plays_in_real_time: true,
    checks_every_property: true,
    script: Some(|| on_demand!(env!("CARGO_CRATE_NAME"), &Sql as &dyn Script)),
    start_actions: &[
        StartAction::new(SECOND, STATEMENT, "s1", "BEGIN"),
        StartAction::new(2 * SECOND, STATEMENT, "s1", "UPDATE t SET value = 70 WHERE id = 1"),
        StartAction::new(3 * SECOND, STATEMENT, "s2", "SELECT * FROM t"),
        StartAction::new(4 * SECOND, STATEMENT, "s2", "UPDATE t SET value = value + 5"),
        StartAction::new(5250 * MILLISECOND, STATEMENT, "s1", "COMMIT"),
    ],
    key_settings: "product level sessions",
    first_difference: FirstDifference::Param("level"),
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .with_states(
        "role-isolation-database role-isolation-active role-isolation-idle role-isolation-in-transaction",
    )
    .with_facts(
        "isolation-open-transactions isolation-locks isolation-finished isolation-queued isolation-last-read",
    )
    .with_values("PostgreSQL MySQL A B C");
