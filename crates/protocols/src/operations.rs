//! The kinds of object that clients operate on, and which of them the systems offer.

pub use netsplit_parts::operations::*;

use crate::systems::SYSTEMS;

/// Whether any system offers objects of this model, ignoring the model's parameters.
///
/// This is a `const fn` so that the page can leave out the checkers that no system needs.
pub const fn is_offered(model: Model) -> bool {
    let mut system = 0;
    while system < SYSTEMS.len() {
        let mut record = 0;
        while record < SYSTEMS[system].len() {
            let objects = SYSTEMS[system][record].operations;
            let mut object = 0;
            while object < objects.len() {
                if variant_index(objects[object].model) == variant_index(model) {
                    return true;
                }
                object += 1;
            }
            record += 1;
        }
        system += 1;
    }
    false
}

/// Stands in for `mem::discriminant`, whose result cannot be compared in a `const fn`.
const fn variant_index(model: Model) -> u8 {
    match model {
        Model::Work => 0,
        Model::Registers => 1,
        Model::Queue => 2,
        Model::Log => 3,
        Model::Set => 4,
        Model::Counter => 5,
        Model::Lock => 6,
        Model::Accounts(_) => 7,
        Model::Lists => 8,
        Model::Replicated(_) => 9,
        Model::Topic => 10,
        Model::Index => 11,
        Model::UniqueIds => 12,
        Model::Transactions => 13,
    }
}
