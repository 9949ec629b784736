//! Map propagation between OSDs, and an OSD's initial state.

use std::sync::Arc;

use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use super::group::{Part, Pg};
use super::lead::{Lead, Step};
use super::map::Maps;
use super::message::Ceph;
use super::osd::Then;
use super::pg::{Held, History, Version};
use super::store::Write;
use super::{Member, Osd, Timer};
use netsplit_parts::host::Envelope;

const PHASE: Purpose = Purpose::named("ceph.phase");

impl Osd {
    /// Sends the maps to a node whose epoch is older, at most once per epoch.
    pub(super) fn share(&mut self, to: NodeId, theirs: u32, ctx: &mut Ctx<'_, Member>) {
        let epoch = self.maps.epoch();
        let told = self.told.get_or_insert_with(to.0, || 0);
        if theirs.max(*told) < epoch {
            *told = epoch;
            ctx.send(to, Envelope::Server(Ceph::Map(self.maps.clone())));
        }
    }

    /// Applies newer maps. Every epoch is examined, because any of them may have started a new interval.
    pub(super) fn learn(&mut self, maps: &Maps, ctx: &mut Ctx<'_, Member>) {
        let known = self.maps.epoch();
        if maps.epoch() <= known {
            return;
        }
        let mut changed: Vec<u32> = Vec::new();
        for map in maps.after(known) {
            for id in 0..self.plan.config.pgs {
                let (up, acting) = (map.up(id), map.acting(id));
                let mine = up.contains(&self.me) || acting.contains(&self.me);
                if !mine && !self.groups.contains_key(&id) {
                    continue;
                }
                let pg = self.groups.get_or_insert_with(id, || Pg::new(Held::default()));
                if pg.up != up || pg.acting != acting {
                    (pg.up, pg.acting, pg.since) = (up, acting, map.epoch);
                    if !changed.contains(&id) {
                        changed.push(id);
                    }
                }
            }
        }
        self.maps = maps.clone();
        self.disk.write(Write::Maps(maps.clone()), ctx);
        self.after(Then::Nothing, ctx);
        let state = maps.last().osds[self.me as usize];
        let up = state.up && state.life == ctx.incarnation();
        if !up && !self.booting {
            ctx.notable(|| Text::new("ceph-wrongly-down").with("epoch", maps.epoch()));
            self.beats.clear();
            self.doubted = true;
        }
        let returns = std::mem::replace(&mut self.booting, !up);
        if up {
            (self.doubted, self.boot_sent) = (false, None);
            if returns {
                changed = self.groups.keys().copied().collect();
            }
            self.withdraw(&changed);
            changed.into_iter().for_each(|id| self.begin(id, ctx));
            self.look_again(ctx);
            self.admit(ctx);
        } else {
            self.groups.iter_mut().for_each(|(_, pg)| pg.part = Part::Stray);
            self.repairs.clear();
            self.guests.clear();
        }
        for (from, message) in std::mem::take(&mut self.early) {
            self.hear(from, message, ctx);
        }
    }

    /// Sets up the OSD as a member of an existing cluster in which every PG is clean.
    pub(super) fn create(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.booting = false;
        let (maps, plan) = (self.maps.clone(), Arc::clone(&self.plan));
        for id in 0..plan.config.pgs {
            let up = maps.last().up(id);
            if !up.contains(&self.me) {
                continue;
            }
            let objects: Map<u64, (Version, u64)> = plan.stored(id);
            let base = Version { epoch: 1, number: objects.len() as u64 };
            let history = History { started: 1, clean: 1 };
            let held =
                Held { exists: true, base, objects, whole: true, started: 1, history, ..Held::default() };
            self.disk.write(Write::Group(id, Arc::new(held.clone())), ctx);
            let span = plan.config.lease();
            let part = if up.first() == Some(&self.me) {
                ctx.set_timer(ctx.draw(PHASE, u64::from(id)) % (span / 2).max(1), Timer::Lease(id, 1));
                let step = if up.len() < plan.config.required_copies() as usize {
                    Step::Peered
                } else {
                    Step::Active
                };
                Part::Primary(Box::new(Lead {
                    step,
                    ..Lead::created(&held, &up[1..], plan.config.log, span)
                }))
            } else {
                Part::Replica
            };
            let since = 1;
            self.groups
                .insert(id, Pg { since, acting: up.clone(), up, part, readable: span, ..Pg::new(held) });
        }
        self.disk.write(Write::Maps(maps), ctx);
        self.after(Then::Nothing, ctx);
    }
}
