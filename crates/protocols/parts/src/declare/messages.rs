//! The [`messages!`](crate::messages) macro, and helpers for building tables of message kinds at compile
//! time.

use netsplit_sim::declare::MessageKind;

use super::concat;

/// Returns the total number of kinds in `tables`.
pub const fn kind_count(tables: &[&[MessageKind]]) -> usize {
    let mut count = 0;
    let mut table = 0;
    while table < tables.len() {
        count += tables[table].len();
        table += 1;
    }
    count
}

/// Concatenates tables of message kinds. The usual order is the clients' kinds, those of each hosted part,
/// then the system's own.
///
/// # Panics
/// If `N` differs from [`kind_count`] or is 0. In a constant, this is a compile error.
pub const fn concat_kinds<const N: usize>(tables: &[&[MessageKind]]) -> [MessageKind; N] {
    concat(tables)
}

/// Declares a message enum together with the appearance of each variant, and implements `Message` for it.
///
/// Each variant is followed by a colon, a color ([`Role`]) and a [`Shape`]. Name variants as the protocol
/// does. If the display name contains a space, add it as a string. End a heartbeat's line with `(heartbeat)`.
///
/// The macro generates `KINDS`, the table for [`Algorithm::messages`](crate::record::Algorithm::messages),
/// and `place()`, which returns a message's index in that table. The digest hashes the whole message.
///
/// - **Nested messages.** If a tuple variant's last field is itself a message, write `[Inner]` instead of a
///   color and a shape. The variant then has all the kinds of `Inner`, which must provide `KINDS` and
///   `place()`.
/// - **Custom size or digest.** Put `by hand` after the closing brace and implement `Message` yourself,
///   returning `place()` from `kind()`. This also keeps a system's trace hashes when its enum changes.
/// - **Appearance that depends on content.** Declare the kinds in a second enum without fields, and write a
///   `place()` that selects one, as [`Raft`](crate::raft::Raft) does.
///
/// ```
/// use netsplit_sim::node::{Message, NodeId};
///
/// netsplit_parts::messages! {
///     /// Messages between servers.
///     pub enum Bully {
///         /// Asks whether a higher node is up.
///         Election: VoteRequest Diamond,
///         /// Names the sender's leader.
///         Follows(Option<NodeId>): Append TickSquare "Current leader",
///     }
/// }
///
/// netsplit_parts::messages! {
///     /// All messages of the system.
///     pub enum Service {
///         /// A request.
///         Ask: Client Circle,
///         /// A message of the election with this number.
///         Vote(u64, Bully): [Bully],
///         /// A reply.
///         Done: Client HollowCircle,
///     }
/// }
///
/// assert_eq!((Bully::Follows(None).kind(), Bully::KINDS[1].label), (1, "Current leader"));
/// assert_ne!(Bully::Follows(None).digest(), Bully::Follows(Some(NodeId(0))).digest());
/// assert_eq!((Service::Vote(7, Bully::Follows(None)).kind(), Service::KINDS[2].label), (2, "Current leader"));
/// assert_eq!((Service::Done.kind(), Service::KINDS[3].label), (3, "Done"));
/// ```
#[macro_export]
macro_rules! messages {
    ($(#[$about:meta])* $vis:vis enum $name:ident { $($variants:tt)* }) => {
        $crate::messages! { $(#[$about])* #[derive(PartialEq, Eq, Hash)] $vis enum $name { $($variants)* } by hand }

        impl ::netsplit_sim::node::Message for $name {
            fn kind(&self) -> u8 {
                self.place()
            }
            fn digest(&self) -> u64 {
                ::netsplit_sim::digest::hashed(self)
            }
        }
    };
    ($(#[$about:meta])* $vis:vis enum $name:ident {
        $(
            $(#[$doc:meta])*
            $variant:ident
            $(($($part:ty),* $(,)?))?
            $({$($(#[$field_doc:meta])* $field:ident: $type:ty),* $(,)?})?
            : $([$nested_type:ty])? $($role:ident $shape:ident $($label:literal)? $(($purpose:ident))?)?
        ),* $(,)?
    } by hand) => {
        $(#[$about])*
        #[derive(Clone, Debug)]
        $vis enum $name {
            $($(#[$doc])* $variant $(($($part),*))? $({$($(#[$field_doc])* $field: $type),*})?,)*
        }

        impl $name {
            /// The kinds of each variant.
            const TABLES: &'static [&'static [::netsplit_sim::declare::MessageKind]] =
                &[$($crate::messages!(@kinds $variant $([$nested_type])? $($role $shape $($label)? $(; $purpose)?)?)),*];

            /// The name and appearance of each kind of message.
            pub const KINDS: &'static [::netsplit_sim::declare::MessageKind] =
                &$crate::declare::concat_kinds::<{ $crate::declare::kind_count($name::TABLES) }>($name::TABLES);

            /// Returns this message's index in [`Self::KINDS`].
            pub fn place(&self) -> u8 {
                // A fieldless copy of the enum, whose discriminants number the variants.
                enum Variant { $($variant),* }
                /// The index of each variant's first kind.
                const FIRST: [u8; $name::TABLES.len()] = $crate::declare::kind_offsets($name::TABLES);
                // This expands only for a variant that wraps another message enum. `Raft(RaftMessage)` gives:
                //   if let Self::Raft(.., inner) = self { return FIRST[Variant::Raft as usize] + inner.place(); }
                $($(if let Self::$variant(.., inner) = self {
                    return FIRST[Variant::$variant as usize] + <$nested_type>::place(inner);
                })?)*
                FIRST[match self { $(Self::$variant { .. } => Variant::$variant as usize,)* }]
            }
        }
    };
    (@kinds $variant:ident [$nested_type:ty]) => { <$nested_type>::KINDS };
    (@kinds $variant:ident $role:ident $shape:ident $(; $purpose:ident)?) => {
        $crate::messages!(@kinds $variant $role $shape (stringify!($variant)) $(; $purpose)?)
    };
    (@kinds $variant:ident $role:ident $shape:ident $label:expr $(; $purpose:ident)?) => {
        &[::netsplit_sim::declare::MessageKind::new(
            $label,
            ::netsplit_sim::declare::Role::$role,
            ::netsplit_sim::declare::Shape::$shape,
        )$(.$purpose())?]
    };
}

/// Returns the index at which each table starts in the result of [`concat_kinds`].
pub const fn kind_offsets<const N: usize>(tables: &[&[MessageKind]]) -> [u8; N] {
    let mut offsets = [0; N];
    let mut table = 1;
    while table < N {
        offsets[table] = offsets[table - 1] + tables[table - 1].len() as u8;
        table += 1;
    }
    offsets
}
