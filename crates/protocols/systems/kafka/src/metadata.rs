//! The cluster metadata that the controllers maintain: broker registrations, and each partition's leader and
//! ISR.

use std::sync::Arc;

/// A partition's registration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Partition {
    /// Brokers that have a replica, the preferred leader first.
    pub replicas: Vec<u32>,
    /// The in-sync replicas.
    pub isr: Vec<u32>,
    /// Eligible leader replicas: they left the ISR when it fell below the minimum, and have all that is committed.
    pub elr: Vec<u32>,
    /// The last known leader, while the partition has none.
    pub last: Option<u32>,
    /// The current leader.
    pub leader: Option<u32>,
    /// The leader epoch, which increases whenever the leader changes.
    pub leader_epoch: u32,
    /// The partition epoch, which increases with every change.
    pub epoch: u32,
    /// The number of unclean elections, whose winners may lack committed records.
    pub unclean: u32,
}

/// A broker's registration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Registration {
    /// The broker epoch, which is the offset of the registration record.
    pub epoch: u64,
    /// The incarnation of the broker's process.
    pub life: u32,
    /// Whether the broker is fenced, so that it cannot lead or join an ISR.
    pub fenced: bool,
    /// Whether the broker registered with an empty disk.
    pub blank: bool,
}

/// A record of the metadata log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// Marks the start of a new active controller's epoch.
    LeaderChange,
    /// Registers a broker: index, incarnation, and whether its disk is empty.
    Register(u32, u32, bool),
    /// Fences a broker whose session has expired.
    Fence(u32),
    /// Unfences a broker that has caught up.
    Unfence(u32),
    /// Sets a partition's new state.
    Partition(u32, Arc<Partition>),
}

/// A record with the epoch of the controller that wrote it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The controller epoch.
    pub epoch: u32,
    /// The metadata change.
    pub record: Record,
}

/// The metadata that results from applying a prefix of the log.
#[derive(Clone, Debug, Default)]
pub struct Image {
    /// The brokers.
    pub brokers: Vec<Registration>,
    /// The main topic's partitions, then the offsets partition, then any transaction log and result
    /// partitions.
    pub partitions: Vec<Arc<Partition>>,
    /// The offset of the next record to apply.
    pub next: u64,
}

impl Image {
    /// The initial metadata, with `copies` replicas of each partition placed round-robin on the brokers.
    #[must_use]
    pub fn new(brokers: u32, partitions: u32, copies: u32) -> Self {
        let partition = |number: u32| {
            let replicas: Vec<u32> = (0..copies.min(brokers)).map(|at| (number + at) % brokers).collect();
            let (isr, leader) = (replicas.clone(), replicas.first().copied());
            Arc::new(Partition { replicas, isr, leader, ..Partition::default() })
        };
        Self {
            brokers: vec![Registration::default(); brokers as usize],
            partitions: (0..partitions).map(partition).collect(),
            next: 0,
        }
    }

    /// Applies the next record.
    pub fn apply(&mut self, record: &Record) {
        match record {
            Record::LeaderChange => {}
            Record::Register(broker, life, blank) => {
                let (epoch, life, blank) = (self.next, *life, *blank);
                self.brokers[*broker as usize] = Registration { epoch, life, fenced: true, blank };
            }
            Record::Fence(broker) => self.brokers[*broker as usize].fenced = true,
            Record::Unfence(broker) => self.brokers[*broker as usize].fenced = false,
            Record::Partition(number, partition) => self.partitions[*number as usize] = Arc::clone(partition),
        }
        self.next += 1;
    }
}

/// The rules for changing a partition's leader and ISR (`PartitionChangeBuilder`).
#[derive(Clone, Copy, Debug)]
pub struct Rules {
    /// min.insync.replicas.
    pub min: usize,
    /// Whether eligible leader replicas (ELR) are enabled.
    pub elr: bool,
    /// unclean.leader.election.enable.
    pub unclean: bool,
}

impl Rules {
    /// Computes a partition's new state for the ISR `target`, or `None` if nothing changes.
    ///
    /// Only brokers that satisfy `may` can lead, and an unclean election also requires `may_lag`. `crashed`
    /// is a broker that may have lost unflushed records, so it leaves the ELR.
    #[must_use]
    pub fn change(
        &self,
        old: &Partition,
        target: Vec<u32>,
        crashed: Option<u32>,
        may: impl Fn(u32) -> bool,
        may_lag: impl Fn(u32) -> bool,
    ) -> Option<Partition> {
        let (mut isr, mut elr) = (target, old.elr.clone());
        if self.elr {
            let below = isr.len() < self.min.min(old.replicas.len());
            let all = old.isr.iter().filter(|member| !old.elr.contains(member));
            elr.extend(all);
            elr.retain(|member| below && !isr.contains(member) && Some(*member) != crashed);
        }
        let valid =
            |broker: &u32| (isr.contains(broker) || isr.is_empty() && elr.contains(broker)) && may(*broker);
        let could = |broker: &u32| may(*broker) && may_lag(*broker);
        let last = old.last.filter(|last| self.elr && isr.is_empty() && elr.is_empty() && could(last));
        let stays = old.leader.filter(valid);
        let clean = stays.or_else(|| old.replicas.iter().copied().find(valid));
        let any = || old.replicas.iter().copied().find(|broker| self.unclean && could(broker));
        let leader = clean.or(last).or_else(any);
        let changes = leader != old.leader;
        let unclean = changes && clean.is_none() && leader.is_some();
        if let Some(leader) = leader.filter(|leader| changes && (unclean || elr.contains(leader))) {
            isr = vec![leader];
            elr.retain(|member| !unclean && *member != leader);
        }
        if isr.is_empty() && !self.elr {
            isr.clone_from(&old.isr);
        }
        let last = match leader {
            None if self.elr && changes => old.last.or(old.leader),
            None => old.last,
            Some(_) => None,
        };
        let new = Partition {
            replicas: old.replicas.clone(),
            isr,
            elr,
            last,
            leader,
            leader_epoch: old.leader_epoch + u32::from(changes),
            epoch: old.epoch,
            unclean: old.unclean + u32::from(unclean),
        };
        (new != *old).then(|| Partition { epoch: old.epoch + 1, ..new })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(isr: &[u32], leader: Option<u32>) -> Partition {
        Partition { replicas: vec![0, 1, 2], isr: isr.to_vec(), leader, ..Partition::default() }
    }

    #[test]
    fn a_leader_comes_from_the_isr_then_from_those_that_left_it_too_late() {
        let rules = Rules { min: 2, elr: true, unclean: false };
        let next =
            rules.change(&of(&[0, 1, 2], Some(0)), vec![1, 2], None, |b| b != 0, |_| true).expect("changes");
        assert_eq!((next.leader, next.leader_epoch, next.elr.len()), (Some(1), 1, 0));
        let next = rules.change(&next, vec![1], None, |b| b == 1, |_| true).expect("changes");
        assert_eq!((&next.isr[..], &next.elr[..], next.leader_epoch), (&[1][..], &[2][..], 1));
        let gone = rules.change(&next, vec![], None, |_| false, |_| true).expect("changes");
        assert_eq!((gone.leader, &gone.elr[..], gone.last), (None, &[2, 1][..], Some(1)));
        let back = rules.change(&gone, vec![], None, |b| b == 2, |_| true).expect("changes");
        assert_eq!(
            (back.leader, &back.isr[..], &back.elr[..], back.unclean),
            (Some(2), &[2][..], &[1][..], 0)
        );
        let crashed = rules.change(&back, vec![], Some(2), |b| b == 1, |_| true).expect("changes");
        assert_eq!((crashed.leader, crashed.unclean), (Some(1), 0));
    }

    #[test]
    fn without_any_of_them_the_last_leader_is_waited_for_unless_any_will_do() {
        let alone = of(&[0], Some(0));
        for (elr, isr) in [(true, &[][..]), (false, &[0][..])] {
            let rules = Rules { min: 1, elr, unclean: false };
            let gone = rules.change(&alone, vec![], Some(0), |_| false, |_| true).expect("changes");
            assert_eq!((gone.leader, &gone.isr[..]), (None, isr));
            assert_eq!(rules.change(&gone, gone.isr.clone(), None, |b| b == 1, |_| true), None);
            let back = rules.change(&gone, gone.isr.clone(), None, |b| b == 0, |_| true).expect("changes");
            assert_eq!((back.leader, back.unclean), (Some(0), u32::from(elr)));
            let any = Rules { unclean: true, ..rules };
            let other = any.change(&gone, gone.isr.clone(), None, |b| b == 1, |_| true).expect("changes");
            assert_eq!((other.leader, &other.isr[..], other.unclean), (Some(1), &[1][..], 1));
        }
    }
}
