//! Map propagation between OSDs, and an OSD's initial state.

use std::sync::Arc;

use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use super::group::{Pg, PgRole};
use super::map::Maps;
use super::message::Ceph;
use super::osd::AfterSync;
use super::pg::{History, PgCopy, Version};
use super::primary::{PeeringState, PrimaryState};
use super::store::Write;
use super::{Member, Osd, Timer};
use netsplit_parts::host::Envelope;

const PHASE: Purpose = Purpose::named("ceph.phase");

impl Osd {
    /// Sends the maps to a node whose epoch is older, at most once per epoch.
    pub(super) fn share_map(&mut self, to: NodeId, peer_epoch: u32, ctx: &mut Ctx<'_, Member>) {
        let epoch = self.maps.epoch();
        let shared_epoch = self.shared_epochs.get_or_insert_with(to.0, || 0);
        if peer_epoch.max(*shared_epoch) < epoch {
            *shared_epoch = epoch;
            ctx.send(to, Envelope::Server(Ceph::Map(self.maps.clone())));
        }
    }

    /// Applies newer maps. Every epoch is examined, because any of them may have started a new interval.
    pub(super) fn handle_osd_map(&mut self, maps: &Maps, ctx: &mut Ctx<'_, Member>) {
        let old_epoch = self.maps.epoch();
        if maps.epoch() <= old_epoch {
            return;
        }
        let mut changed: Vec<u32> = Vec::new();
        for map in maps.after(old_epoch) {
            for pg_id in 0..self.plan.config.pgs {
                let (up, acting) = (map.up(pg_id), map.acting(pg_id));
                let is_member = up.contains(&self.me) || acting.contains(&self.me);
                if !is_member && !self.groups.contains_key(&pg_id) {
                    continue;
                }
                let pg = self.groups.get_or_insert_with(pg_id, || Pg::new(PgCopy::default()));
                if pg.up != up || pg.acting != acting {
                    (pg.up, pg.acting, pg.interval_start) = (up, acting, map.epoch);
                    if !changed.contains(&pg_id) {
                        changed.push(pg_id);
                    }
                }
            }
        }
        self.maps = maps.clone();
        self.disk.write(Write::Maps(maps.clone()), ctx);
        self.after_sync(AfterSync::Nothing, ctx);
        let state = maps.last().osds[self.me as usize];
        let up = state.up && state.incarnation == ctx.incarnation();
        if !up && !self.booting {
            ctx.notable(|| Text::new("ceph-wrongly-down").with("epoch", maps.epoch()));
            self.heartbeats.clear();
            self.was_wrongly_marked_down = true;
        }
        let was_booting = self.booting;
        self.booting = !up;
        if up {
            (self.was_wrongly_marked_down, self.boot_sent) = (false, None);
            if was_booting {
                changed = self.groups.keys().copied().collect();
            }
            self.cancel_reservations(&changed);
            changed.into_iter().for_each(|pg_id| self.start_peering_interval(pg_id, ctx));
            self.recheck_peering(ctx);
            self.grant_reservations(ctx);
        } else {
            self.groups.iter_mut().for_each(|(_, pg)| pg.role = PgRole::Stray);
            self.local_reservations.clear();
            self.remote_reservations.clear();
        }
        for (from, message) in std::mem::take(&mut self.waiting_for_map) {
            self.dispatch(from, message, ctx);
        }
    }

    /// Sets up the OSD as a member of an existing cluster in which every PG is clean.
    pub(super) fn init_clean_cluster(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.booting = false;
        let (maps, plan) = (self.maps.clone(), Arc::clone(&self.plan));
        for pg_id in 0..plan.config.pgs {
            let up = maps.last().up(pg_id);
            if !up.contains(&self.me) {
                continue;
            }
            let objects: Map<u64, (Version, u64)> = plan.initial_objects(pg_id);
            let base = Version { epoch: 1, number: objects.len() as u64 };
            let history = History { started: 1, clean: 1 };
            let copy = PgCopy {
                exists: true,
                base,
                objects,
                complete: true,
                started: 1,
                history,
                ..PgCopy::default()
            };
            self.disk.write(Write::PlacementGroup(pg_id, Arc::new(copy.clone())), ctx);
            let lease = plan.config.read_lease();
            let role = if up.first() == Some(&self.me) {
                ctx.set_timer(ctx.draw(PHASE, u64::from(pg_id)) % (lease / 2).max(1), Timer::Lease(pg_id, 1));
                let step = if up.len() < plan.config.required_copies() as usize {
                    PeeringState::Peered
                } else {
                    PeeringState::Active
                };
                PgRole::Primary(Box::new(PrimaryState {
                    step,
                    ..PrimaryState::created(&copy, &up[1..], plan.config.log, lease)
                }))
            } else {
                PgRole::Replica
            };
            let since = 1;
            self.groups.insert(
                pg_id,
                Pg { interval_start: since, acting: up.clone(), up, role, readable: lease, ..Pg::new(copy) },
            );
        }
        self.disk.write(Write::Maps(maps), ctx);
        self.after_sync(AfterSync::Nothing, ctx);
    }
}
