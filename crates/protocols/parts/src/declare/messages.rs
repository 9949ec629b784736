//! Messages with their looks: a variant, its number, its digest and its row in the legend are one line.

use netsplit_sim::declare::{MessageKind, Role, Shape};

use super::chained;

/// How a kind of message looks.
#[must_use]
pub const fn looks(name: &'static str, role: Role, shape: Shape) -> MessageKind {
    MessageKind { label: name, role, shape }
}

/// How many rows some tables of messages have together.
#[must_use]
pub const fn rows(tables: &[&[MessageKind]]) -> usize {
    let (mut sum, mut table) = (0, 0);
    while table < tables.len() {
        (sum, table) = (sum + tables[table].len(), table + 1);
    }
    sum
}

/// Tables of messages, one after the other: the clients' kinds, then those of each part, then the system's own.
///
/// # Panics
/// When it is compiled, where `N` is not their length together.
#[must_use]
pub const fn joined<const N: usize>(tables: &[&[MessageKind]]) -> [MessageKind; N] {
    chained(tables)
}

/// Declares what nodes say to each other: an enum, and for each variant its hue ([`Role`]) and shape ([`Shape`]). A variant's
/// name is the protocol's own for the message; where that has a space, it follows as a text. `KINDS` is the table for every
/// face.
///
/// A variant whose last part is a message of its own has that one's kinds: `[Paxos]` instead of hue and shape. All that it
/// takes are `Paxos::KINDS` and `Paxos::place`. Where a message's look hangs on its content, a second enum without content
/// declares the looks, and `place` picks one of them.
///
/// The digest is that of the whole content. Where a message has a size of its own, or a digest that older runs have, the list
/// ends in `by hand`: then `impl Message` is written beside it, with `place` for `Message::kind`.
///
/// ```
/// use netsplit_sim::node::{Message, NodeId};
///
/// netsplit_parts::messages! {
///     /// Between servers.
///     pub enum Bully {
///         /// To every higher node: is anybody up?
///         Election: VoteRequest Diamond,
///         /// Whom this node follows.
///         Follows(Option<NodeId>): Append TickSquare "Whom I follow",
///     }
/// }
///
/// netsplit_parts::messages! {
///     /// Between all nodes.
///     pub enum Service {
///         /// Please.
///         Ask: Client Circle,
///         /// Among servers, with the number of their vote.
///         Vote(u64, Bully): [Bully],
///         /// Done.
///         Done: Client HollowCircle,
///     }
/// }
///
/// assert_eq!((Bully::Follows(None).kind(), Bully::KINDS[1].label), (1, "Whom I follow"));
/// assert_ne!(Bully::Follows(None).digest(), Bully::Follows(Some(NodeId(0))).digest());
/// assert_eq!((Service::Vote(7, Bully::Follows(None)).kind(), Service::KINDS[2].label), (2, "Whom I follow"));
/// assert_eq!((Service::Done.kind(), Service::KINDS[3].label), (3, "Done"));
/// ```
#[macro_export]
macro_rules! messages {
    ($(#[$about:meta])* $vis:vis enum $name:ident { $($rows:tt)* }) => {
        $crate::messages! { $(#[$about])* #[derive(PartialEq, Eq, Hash)] $vis enum $name { $($rows)* } by hand }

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
            $kind:ident
            $(($($part:ty),* $(,)?))?
            $({$($(#[$field_doc:meta])* $field:ident: $type:ty),* $(,)?})?
            : $([$inner:ty])? $($role:ident $shape:ident $($label:literal)?)?
        ),* $(,)?
    } by hand) => {
        $(#[$about])*
        #[derive(Clone, Debug)]
        $vis enum $name {
            $($(#[$doc])* $kind $(($($part),*))? $({$($(#[$field_doc])* $field: $type),*})?,)*
        }

        impl $name {
            /// The kinds of each variant.
            const TABLES: &'static [&'static [::netsplit_sim::declare::MessageKind]] =
                &[$($crate::messages!(@kinds $kind $([$inner])? $($role $shape $($label)?)?)),*];

            /// How each kind looks, in order.
            pub const KINDS: &'static [::netsplit_sim::declare::MessageKind] =
                &$crate::declare::joined::<{ $crate::declare::rows($name::TABLES) }>($name::TABLES);

            /// Its place in [`Self::KINDS`].
            #[must_use]
            pub fn place(&self) -> u8 {
                enum Place { $($kind),* }
                /// Place of each variant's first kind.
                const FIRST: [u8; $name::TABLES.len()] = $crate::declare::firsts($name::TABLES);
                $($(if let Self::$kind(.., inner) = self {
                    return FIRST[Place::$kind as usize] + <$inner>::place(inner);
                })?)*
                FIRST[match self { $(Self::$kind { .. } => Place::$kind as usize,)* }]
            }
        }
    };
    (@kinds $kind:ident [$inner:ty]) => { <$inner>::KINDS };
    (@kinds $kind:ident $role:ident $shape:ident) => {
        $crate::messages!(@kinds $kind $role $shape (stringify!($kind)))
    };
    (@kinds $kind:ident $role:ident $shape:ident $label:expr) => {
        &[$crate::declare::looks(
            $label,
            ::netsplit_sim::declare::Role::$role,
            ::netsplit_sim::declare::Shape::$shape,
        )]
    };
}

/// The place of each table's first row, once they are joined.
#[must_use]
pub const fn firsts<const N: usize>(tables: &[&[MessageKind]]) -> [u8; N] {
    let mut all = [0; N];
    let mut table = 1;
    while table < N {
        all[table] = all[table - 1] + tables[table - 1].len() as u8;
        table += 1;
    }
    all
}
