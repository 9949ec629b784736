//! The [`roles!`](crate::roles) macro, which combines several kinds of node, such as servers and routers,
//! into one type.

use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView};

/// One kind of node in a system whose combined node type is `N`.
///
/// The methods mirror those of [`Node`], but take the context of `N`. Only the first four are required.
pub trait Role<N: Node> {
    /// Handles a message; see [`Node::receive`].
    fn receive(&mut self, from: NodeId, message: N::Message, ctx: &mut Ctx<'_, N>);
    /// Handles a timer; see [`Node::timer`].
    fn timer(&mut self, timer: N::Timer, ctx: &mut Ctx<'_, N>);
    /// Hashes the node's state; see [`Node::digest`].
    fn digest(&self) -> u64;
    /// Describes the node for display; see [`Node::observe`].
    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView;
    /// Starts or restarts the node; see [`Node::start`].
    fn start(&mut self, _disk: &N::Disk, _ctx: &mut Ctx<'_, N>) {}
    /// Loads the state that is on disk; see [`Node::recall`].
    fn recall(&mut self, _disk: &N::Disk) -> bool {
        false
    }
    /// Receives the disk without its page cache; see [`Node::note_durable`].
    fn note_durable(&mut self, _durable: &N::Disk) {}
    /// Copies what the scene still needs from the state before a crash; see [`Node::keep_display_state`].
    fn keep_display_state(&mut self, _crashed: &Self)
    where
        Self: Sized,
    {
    }
    /// Handles a completed disk sync; see [`Node::synced`].
    fn synced(&mut self, _ticket: u64, _ctx: &mut Ctx<'_, N>) {}
    /// Returns the CPU time that a message needs; see [`Node::demand`].
    fn demand(&self, _from: NodeId, _message: &N::Message) -> Nanos {
        0
    }
    /// Returns the CPU time of a query; see [`Node::query_time`].
    fn query_time(&self, _message: &N::Message) -> Option<Nanos> {
        None
    }
    /// Handles a message that did not fit in the node's queue; see [`Node::overflow`].
    fn overflow(&mut self, _from: NodeId, _message: N::Message, _ctx: &mut Ctx<'_, N>) {}
    /// Handles a reset connection; see [`Node::connection_lost`].
    fn connection_lost(&mut self, _peer: NodeId, _ctx: &mut Ctx<'_, N>) {}
    /// Handles an action by the user; see [`Node::act`].
    fn act(&mut self, _action: &Action, _ctx: &mut Ctx<'_, N>) -> bool {
        false
    }
    /// Estimates the heap bytes that a clone allocates; see [`Node::heap_bytes`].
    fn heap_bytes(&self) -> usize {
        // The same default as `Node::heap_bytes`.
        2_048
    }
}

impl<N: Node, R: Role<N> + ?Sized> Role<N> for Box<R> {
    fn receive(&mut self, from: NodeId, message: N::Message, ctx: &mut Ctx<'_, N>) {
        (**self).receive(from, message, ctx);
    }
    fn timer(&mut self, timer: N::Timer, ctx: &mut Ctx<'_, N>) {
        (**self).timer(timer, ctx);
    }
    fn digest(&self) -> u64 {
        (**self).digest()
    }
    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        (**self).observe(status, detail)
    }
    fn start(&mut self, disk: &N::Disk, ctx: &mut Ctx<'_, N>) {
        (**self).start(disk, ctx);
    }
    fn recall(&mut self, disk: &N::Disk) -> bool {
        (**self).recall(disk)
    }
    fn note_durable(&mut self, durable: &N::Disk) {
        (**self).note_durable(durable);
    }
    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, N>) {
        (**self).synced(ticket, ctx);
    }
    fn demand(&self, from: NodeId, message: &N::Message) -> Nanos {
        (**self).demand(from, message)
    }
    fn query_time(&self, message: &N::Message) -> Option<Nanos> {
        (**self).query_time(message)
    }
    fn overflow(&mut self, from: NodeId, message: N::Message, ctx: &mut Ctx<'_, N>) {
        (**self).overflow(from, message, ctx);
    }
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, N>) {
        (**self).connection_lost(peer, ctx);
    }
    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, N>) -> bool {
        (**self).act(action, ctx)
    }
    fn heap_bytes(&self) -> usize {
        (**self).heap_bytes()
    }
}

/// Declares an enum with one variant per kind of node, and implements [`Node`] for it by dispatching to each
/// kind's [`Role`].
///
/// All kinds share the message, timer, disk and watch types. The name before each variant becomes an
/// accessor, so `member.worker()` below returns `Option<&Worker>`. Mark a kind `boxed` if it is much larger
/// than the others. List the kinds in [`Algorithm::roles`](crate::record::Algorithm::roles) as well.
///
/// ```text
/// roles! {
///     /// A node of the lock service.
///     pub enum Member(message: Envelope<Lease>, timer: Timer, disk: Disk, watch: Watch) {
///         /// Runs the clients' jobs.
///         worker: Worker(Worker),
///         /// Stores the shared document.
///         store: Store(Store) boxed,
///     }
/// }
/// ```
#[macro_export]
macro_rules! roles {
    ($(#[$about:meta])* $vis:vis enum $name:ident(
        message: $message:ty, timer: $timer:ty, disk: $disk:ty, watch: $watch:ty $(,)?
    ) {
        $($(#[$doc:meta])* $getter:ident: $role:ident($type:ty) $($boxed:ident)?),* $(,)?
    }) => {
        $(#[$about])*
        #[derive(Clone, Debug)]
        $vis enum $name {
            $($(#[$doc])* $role($crate::roles!(@field_type $type $(, $boxed)?)),)*
        }

        impl $name {
            $(
                /// Returns the inner node if it is of this kind.
                pub fn $getter(&self) -> Option<&$type> {
                    match self {
                        Self::$role(node) => Some(node),
                        #[allow(unreachable_patterns, reason = "a system may have one kind")]
                        _ => None,
                    }
                }
            )*
        }

        impl ::netsplit_sim::node::Node for $name {
            type Message = $message;
            type Timer = $timer;
            type Disk = $disk;
            type Watch = $watch;

            fn start(&mut self, disk: &$disk, ctx: &mut ::netsplit_sim::node::Ctx<'_, Self>) {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::start(node, disk, ctx),)* }
            }
            fn note_durable(&mut self, durable: &$disk) {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::note_durable(node, durable),)* }
            }
            fn keep_display_state(&mut self, crashed: Self) {
                match self {
                    $(Self::$role(node) => if let Some(crashed) = crashed.$getter() {
                        <$type as $crate::declare::Role<Self>>::keep_display_state(node, crashed);
                    })*
                }
            }
            fn recall(&mut self, disk: &$disk) -> bool {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::recall(node, disk),)* }
            }
            fn receive(
                &mut self,
                from: ::netsplit_sim::NodeId,
                message: $message,
                ctx: &mut ::netsplit_sim::node::Ctx<'_, Self>,
            ) {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::receive(node, from, message, ctx),)* }
            }
            fn timer(&mut self, timer: $timer, ctx: &mut ::netsplit_sim::node::Ctx<'_, Self>) {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::timer(node, timer, ctx),)* }
            }
            fn synced(&mut self, ticket: u64, ctx: &mut ::netsplit_sim::node::Ctx<'_, Self>) {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::synced(node, ticket, ctx),)* }
            }
            fn demand(&self, from: ::netsplit_sim::NodeId, message: &$message) -> ::netsplit_sim::time::Nanos {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::demand(node, from, message),)* }
            }
            fn query_time(&self, message: &$message) -> Option<::netsplit_sim::time::Nanos> {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::query_time(node, message),)* }
            }
            fn overflow(
                &mut self,
                from: ::netsplit_sim::NodeId,
                message: $message,
                ctx: &mut ::netsplit_sim::node::Ctx<'_, Self>,
            ) {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::overflow(node, from, message, ctx),)* }
            }
            fn connection_lost(
                &mut self,
                peer: ::netsplit_sim::NodeId,
                ctx: &mut ::netsplit_sim::node::Ctx<'_, Self>,
            ) {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::connection_lost(node, peer, ctx),)* }
            }
            fn act(
                &mut self,
                action: &::netsplit_sim::node::Action,
                ctx: &mut ::netsplit_sim::node::Ctx<'_, Self>,
            ) -> bool {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::act(node, action, ctx),)* }
            }
            fn digest(&self) -> u64 {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::digest(node),)* }
            }
            fn heap_bytes(&self) -> usize {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::heap_bytes(node),)* }
            }
            fn observe(
                &self,
                status: &::netsplit_sim::node::NodeStatus,
                detail: ::netsplit_sim::view::Detail,
            ) -> ::netsplit_sim::view::NodeView {
                match self { $(Self::$role(node) => $crate::declare::Role::<Self>::observe(node, status, detail),)* }
            }
        }
    };
    (@field_type $type:ty) => { $type };
    (@field_type $type:ty, boxed) => { Box<$type> };
}
