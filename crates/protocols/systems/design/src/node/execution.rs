//! [`Execution`]: one request's way through a [`Program`]. It sends nothing itself, but tells its service what to do.
//!
//! A parallel group ends as soon as its result is certain, like `Promise.all` and `Promise.any`. Its other branches
//! go on in the background. A group with something to roll back waits for all of them, so that no compensation
//! overtakes its step.

use std::collections::VecDeque;
use std::ops::Range;

use netsplit_sim::small::Map;

use super::program::{Fill, Program, Scope};
use crate::spec::Verb;

/// Identifies a running item within its request.
pub(super) type FrameId = u32;

/// The frame of the endpoint.
pub(super) const ROOT: FrameId = 0;

#[derive(Clone, Copy, Debug)]
pub(super) enum Command {
    /// Make a step's call, and pass its result to [`Execution::end_round`].
    Call { frame: FrameId, step: usize, key: u64 },
    /// Store this version in the cache that missed.
    Fill(Fill, u64),
    /// Give up on filling that cache.
    Release(Fill),
    /// Return the connections of the transaction with this frame.
    EndTransaction(FrameId),
    /// Some calls are no longer [awaited](Execution::is_awaited).
    Detach,
    /// The endpoint's steps have succeeded or failed, and may have left a cache unfilled.
    Finish(bool, Option<Fill>),
}

#[derive(Clone, Copy, Debug)]
enum Todo {
    StartRound(FrameId),
    Command(Command),
}

/// The branches of a parallel group's current round. An optional branch that fails is not counted.
#[derive(Clone, Copy, Debug, Default)]
struct Branches {
    running: u32,
    succeeded: u32,
    failed: u32,
}

/// A running item.
#[derive(Clone, Debug)]
struct Frame {
    item: usize,
    /// The frame that waits for it.
    parent: Option<FrameId>,
    scope: Scope,
    /// The key and the seed outside of it.
    outer: (u64, u64),
    /// The repetitions that have not started.
    rounds: Range<u32>,
    /// The position of a sequence's next child.
    next_child: usize,
    branches: Branches,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Execution {
    frames: Map<FrameId, Frame>,
    frame_count: FrameId,
    todo: VecDeque<Todo>,
    is_aborted: bool,
}

impl Execution {
    pub(super) fn start(&mut self, program: &Program, root: usize, scope: Scope) {
        self.spawn(program, root, None, scope, 0..1);
    }

    pub(super) fn is_finished(&self) -> bool {
        self.frames.is_empty()
    }

    /// Returns true if the request's answer waits for a frame.
    pub(super) fn is_awaited(&self, id: FrameId) -> bool {
        std::iter::successors(Some(id), |id| self.frames.get(id)?.parent).last() == Some(ROOT)
    }

    /// Returns the step that the request has been waiting in for longest.
    pub(super) fn awaited_step(&self, program: &Program) -> Option<usize> {
        self.frames
            .iter()
            .find_map(|(id, frame)| program.items[frame.item].step.filter(|_| self.is_awaited(*id)))
    }

    /// Returns the innermost transaction around a frame. As on a thread of their own, parallel branches and steps in
    /// the background are outside it.
    pub(super) fn transaction_of(&self, program: &Program, id: FrameId) -> Option<FrameId> {
        let item = |id: &FrameId| Some(&program.items[self.frames.get(id)?.item]);
        std::iter::successors(Some(id), |id| self.frames.get(id)?.parent)
            .take_while(|id| item(id).is_some_and(|item| item.verb != Verb::Parallel))
            .find(|id| item(id).is_some_and(|item| item.config.transaction))
    }

    pub(super) fn scope_mut(&mut self, id: FrameId) -> &mut Scope {
        &mut self.frame(id).scope
    }

    /// Runs until the service has something to do, or until every frame waits for a call.
    pub(super) fn next_command(&mut self, program: &Program) -> Option<Command> {
        loop {
            match self.todo.pop_front()? {
                Todo::StartRound(id) => self.start_round(program, id),
                Todo::Command(command) => return Some(command),
            }
        }
    }

    fn frame(&mut self, id: FrameId) -> &mut Frame {
        self.frames.get_mut(&id).expect("a frame exists until it ends")
    }

    fn command(&mut self, command: Command) {
        self.todo.push_back(Todo::Command(command));
    }

    fn spawn(
        &mut self,
        program: &Program,
        item: usize,
        parent: Option<FrameId>,
        mut scope: Scope,
        rounds: Range<u32>,
    ) {
        if program.items[item].fills_cache() {
            scope.fetched = None;
        }
        let (outer, branches) = ((scope.key, scope.seed), Branches::default());
        self.frames
            .insert(self.frame_count, Frame { item, parent, scope, outer, rounds, next_child: 0, branches });
        self.todo.push_back(Todo::StartRound(self.frame_count));
        self.frame_count += 1;
    }

    fn start_round(&mut self, program: &Program, id: FrameId) {
        let frame = self.frame(id);
        (frame.scope.key, frame.scope.seed) = program.vary(frame.outer, frame.item, frame.rounds.start);
        frame.rounds.start += 1;
        (frame.next_child, frame.branches) = (0, Branches::default());
        let (item, key) = (&program.items[frame.item], frame.scope.key);
        match item.step {
            Some(step) => self.command(Command::Call { frame: id, step, key }),
            None if item.verb == Verb::Parallel => self.fork(program, id),
            None => self.continue_sequence(program, id),
        }
    }

    /// Starts a sequence's next items, up to one that it has to wait for.
    fn continue_sequence(&mut self, program: &Program, id: FrameId) {
        loop {
            let frame = self.frame(id);
            let Some(&child) = program.items[frame.item].children.get(frame.next_child) else {
                return self.end_round(program, id, true);
            };
            frame.next_child += 1;
            let (item, scope) = (&program.items[child], frame.scope);
            match program.rounds(child, &scope) {
                0 => {}
                rounds if item.config.background => {
                    let fill = frame.scope.fill.take_if(|_| program.takes_fill(child));
                    self.spawn(program, child, None, Scope { fill, ..scope }, 0..rounds);
                }
                rounds => return self.spawn(program, child, Some(id), scope, 0..rounds),
            }
        }
    }

    /// Starts a branch for each repetition of each item in a parallel group.
    fn fork(&mut self, program: &Program, id: FrameId) {
        let Frame { item, scope, .. } = *self.frame(id);
        for &child in &program.items[item].children {
            let item = &program.items[child];
            for round in 0..program.rounds(child, &scope) {
                let (frame, parent) = (self.frame(id), (!item.config.background).then_some(id));
                frame.branches.running += u32::from(parent.is_some());
                let fill = frame.scope.fill.take_if(|_| program.takes_fill(child));
                self.spawn(program, child, parent, Scope { fill, ..scope }, round..round + 1);
            }
        }
        self.join(program, id);
    }

    /// Ends a parallel group's round if its result is certain.
    fn join(&mut self, program: &Program, id: FrameId) {
        let Frame { item, branches: Branches { running, succeeded, failed }, .. } = *self.frame(id);
        let (item, all) = (&program.items[item], running + succeeded + failed);
        let needed = if item.config.wait_for == 0 { all } else { item.config.wait_for.min(all) };
        if running > 0 {
            if item.has_rollback || (succeeded < needed && needed <= succeeded + running) {
                return;
            }
            self.frames.retain(|_, frame| {
                frame.parent.take_if(|parent| *parent == id);
                true
            });
            self.command(Command::Detach);
        }
        self.end_round(program, id, succeeded >= needed);
    }

    /// Fails a step without its call. From now on, no step that the request waits for is optional.
    pub(super) fn abort(&mut self, program: &Program, id: FrameId) {
        self.is_aborted = true;
        self.end_round(program, id, false);
    }

    /// Goes on after a step's call or a group's round. A failure ends the repetitions, unless the item is optional.
    pub(super) fn end_round(&mut self, program: &Program, id: FrameId, succeeded: bool) {
        let must_succeed = self.is_aborted && self.is_awaited(id);
        let item = &program.items[self.frame(id).item];
        if item.config.transaction {
            self.command(Command::EndTransaction(id));
        }
        let frame = self.frame(id);
        let can_continue = succeeded || !(item.is_required || must_succeed);
        if can_continue && !frame.rounds.is_empty() {
            return self.todo.push_back(Todo::StartRound(id));
        }
        let (parent, (key, seed)) = (frame.parent, frame.outer);
        let mut scope = Scope { key, seed, had_error: !succeeded, ..frame.scope };
        self.frames.remove(&id);
        if let Some(fill) = scope.fill.take_if(|_| succeeded && item.fills_cache()) {
            self.command(Command::Fill(fill, scope.fetched.unwrap_or(0)));
        }
        if id == ROOT {
            return self.command(Command::Finish(succeeded, scope.fill));
        }
        if let Some(parent) =
            parent.filter(|parent| program.items[self.frame(*parent).item].verb == Verb::Sequence)
        {
            self.frame(parent).scope = scope;
            return if can_continue {
                self.continue_sequence(program, parent)
            } else {
                self.end_round(program, parent, false)
            };
        }
        scope.fill.into_iter().for_each(|fill| self.command(Command::Release(fill)));
        if let Some(parent) = parent {
            let group = self.frame(parent);
            group.branches.running -= 1;
            group.branches.succeeded += u32::from(succeeded);
            group.branches.failed += u32::from(!can_continue);
            if scope.looked_up == group.scope.looked_up {
                group.scope.fetched = group.scope.fetched.or(scope.fetched);
            }
            self.join(program, parent);
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.frames.len() * size_of::<(FrameId, Frame)>()
    }
}
