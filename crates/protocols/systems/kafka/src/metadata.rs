//! The cluster metadata that the controllers maintain: broker registrations, and each partition's leader and
//! ISR.

use std::sync::Arc;

/// A partition's registration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Partition {
    /// Brokers that have a replica, the preferred leader first.
    pub(crate) replicas: Vec<u32>,
    /// The in-sync replicas.
    pub(crate) isr: Vec<u32>,
    /// Eligible leader replicas: they left the ISR when it fell below the minimum, and have all that is committed.
    pub(crate) elr: Vec<u32>,
    /// The last known leader, while the partition has none.
    pub(crate) last: Option<u32>,
    pub(crate) leader: Option<u32>,
    /// The leader epoch, which increases whenever the leader changes.
    pub(crate) leader_epoch: u32,
    /// The partition epoch, which increases with every change.
    pub(crate) epoch: u32,
    /// The number of unclean elections, whose winners may lack committed records.
    pub(crate) unclean: u32,
}

/// A broker's registration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Registration {
    /// The broker epoch, which is the offset of the registration record.
    pub epoch: u64,
    /// The incarnation of the broker's process.
    pub incarnation: u32,
    /// Whether the broker is fenced, so that it cannot lead or join an ISR.
    pub fenced: bool,
    /// Whether the broker registered with an empty disk.
    pub has_empty_disk: bool,
}

/// A record of the metadata log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Record {
    /// Marks the start of a new active controller's epoch.
    LeaderChange,
    /// Registers a broker: index, incarnation, and whether its disk is empty.
    RegisterBroker(u32, u32, bool),
    /// Fences a broker whose session has expired.
    FenceBroker(u32),
    /// Unfences a broker that has caught up.
    UnfenceBroker(u32),
    /// Sets a partition's new state.
    Partition(u32, Arc<Partition>),
}

/// A record with the epoch of the controller that wrote it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub(crate) epoch: u32,
    pub(crate) record: Record,
}

/// The metadata that results from applying a prefix of the log.
#[derive(Clone, Debug, Default)]
pub(crate) struct Image {
    pub brokers: Vec<Registration>,
    /// The main topic's partitions, then the offsets partition, then any transaction log and result
    /// partitions.
    pub partitions: Vec<Arc<Partition>>,
    /// The offset of the next record to apply.
    pub next: u64,
}

impl Image {
    /// The initial metadata, with `replication` replicas of each partition placed round-robin on the brokers.
    pub(crate) fn new(brokers: u32, partitions: u32, replication: u32) -> Self {
        let partition = |number: u32| {
            let replicas: Vec<u32> =
                (0..replication.min(brokers)).map(|index| (number + index) % brokers).collect();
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
    pub(crate) fn apply(&mut self, record: &Record) {
        match record {
            Record::LeaderChange => {}
            Record::RegisterBroker(broker, incarnation, is_disk_empty) => {
                let (epoch, incarnation, is_disk_empty) = (self.next, *incarnation, *is_disk_empty);
                self.brokers[*broker as usize] =
                    Registration { epoch, incarnation, fenced: true, has_empty_disk: is_disk_empty };
            }
            Record::FenceBroker(broker) => self.brokers[*broker as usize].fenced = true,
            Record::UnfenceBroker(broker) => self.brokers[*broker as usize].fenced = false,
            Record::Partition(number, partition) => self.partitions[*number as usize] = Arc::clone(partition),
        }
        self.next += 1;
    }
}

/// The rules for changing a partition's leader and ISR (`PartitionChangeBuilder`).
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rules {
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
    /// Only brokers that satisfy `can_lead` can lead, and an unclean election also requires
    /// `can_lead_unclean`. `crashed` is a broker that may have lost unflushed records, so it leaves the ELR.
    pub(crate) fn change(
        &self,
        old: &Partition,
        target: Vec<u32>,
        crashed: Option<u32>,
        can_lead: impl Fn(u32) -> bool,
        can_lead_unclean: impl Fn(u32) -> bool,
    ) -> Option<Partition> {
        let (mut isr, mut elr) = (target, old.elr.clone());
        if self.elr {
            let is_below_minimum = isr.len() < self.min.min(old.replicas.len());
            let former_isr = old.isr.iter().filter(|member| !old.elr.contains(member));
            elr.extend(former_isr);
            elr.retain(|member| is_below_minimum && !isr.contains(member) && Some(*member) != crashed);
        }
        let is_clean_candidate = |broker: &u32| {
            (isr.contains(broker) || isr.is_empty() && elr.contains(broker)) && can_lead(*broker)
        };
        let is_unclean_candidate = |broker: &u32| can_lead(*broker) && can_lead_unclean(*broker);
        let last_known_leader = old.last.filter(|last_known_leader| {
            self.elr && isr.is_empty() && elr.is_empty() && is_unclean_candidate(last_known_leader)
        });
        let current_leader = old.leader.filter(is_clean_candidate);
        let clean_leader = current_leader.or_else(|| old.replicas.iter().copied().find(is_clean_candidate));
        let unclean_leader =
            || old.replicas.iter().copied().find(|broker| self.unclean && is_unclean_candidate(broker));
        let leader = clean_leader.or(last_known_leader).or_else(unclean_leader);
        let leader_changes = leader != old.leader;
        let is_unclean = leader_changes && clean_leader.is_none() && leader.is_some();
        if let Some(leader) = leader.filter(|leader| leader_changes && (is_unclean || elr.contains(leader))) {
            isr = vec![leader];
            elr.retain(|member| !is_unclean && *member != leader);
        }
        if isr.is_empty() && !self.elr {
            isr.clone_from(&old.isr);
        }
        let last_known_leader = match leader {
            None if self.elr && leader_changes => old.last.or(old.leader),
            None => old.last,
            Some(_) => None,
        };
        let new = Partition {
            replicas: old.replicas.clone(),
            isr,
            elr,
            last: last_known_leader,
            leader,
            leader_epoch: old.leader_epoch + u32::from(leader_changes),
            epoch: old.epoch,
            unclean: old.unclean + u32::from(is_unclean),
        };
        (new != *old).then(|| Partition { epoch: old.epoch + 1, ..new })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn partition_with(isr: &[u32], leader: Option<u32>) -> Partition {
        Partition { replicas: vec![0, 1, 2], isr: isr.to_vec(), leader, ..Partition::default() }
    }

    #[test]
    fn elects_from_the_isr_first_and_then_from_the_elr() {
        let rules = Rules { min: 2, elr: true, unclean: false };
        let next = rules
            .change(&partition_with(&[0, 1, 2], Some(0)), vec![1, 2], None, |b| b != 0, |_| true)
            .expect("changes");
        assert_eq!((next.leader, next.leader_epoch, next.elr.len()), (Some(1), 1, 0));
        let next = rules.change(&next, vec![1], None, |b| b == 1, |_| true).expect("changes");
        assert_eq!((&next.isr[..], &next.elr[..], next.leader_epoch), (&[1][..], &[2][..], 1));
        let leaderless = rules.change(&next, vec![], None, |_| false, |_| true).expect("changes");
        assert_eq!((leaderless.leader, &leaderless.elr[..], leaderless.last), (None, &[2, 1][..], Some(1)));
        let recovered = rules.change(&leaderless, vec![], None, |b| b == 2, |_| true).expect("changes");
        assert_eq!(
            (recovered.leader, &recovered.isr[..], &recovered.elr[..], recovered.unclean),
            (Some(2), &[2][..], &[1][..], 0)
        );
        let crashed = rules.change(&recovered, vec![], Some(2), |b| b == 1, |_| true).expect("changes");
        assert_eq!((crashed.leader, crashed.unclean), (Some(1), 0));
    }

    #[test]
    fn without_isr_and_elr_waits_for_the_last_leader_unless_unclean_election_is_on() {
        let alone = partition_with(&[0], Some(0));
        for (elr, isr) in [(true, &[][..]), (false, &[0][..])] {
            let rules = Rules { min: 1, elr, unclean: false };
            let leaderless = rules.change(&alone, vec![], Some(0), |_| false, |_| true).expect("changes");
            assert_eq!((leaderless.leader, &leaderless.isr[..]), (None, isr));
            assert_eq!(rules.change(&leaderless, leaderless.isr.clone(), None, |b| b == 1, |_| true), None);
            let recovered = rules
                .change(&leaderless, leaderless.isr.clone(), None, |b| b == 0, |_| true)
                .expect("changes");
            assert_eq!((recovered.leader, recovered.unclean), (Some(0), u32::from(elr)));
            let any = Rules { unclean: true, ..rules };
            let other =
                any.change(&leaderless, leaderless.isr.clone(), None, |b| b == 1, |_| true).expect("changes");
            assert_eq!((other.leader, &other.isr[..], other.unclean), (Some(1), &[1][..], 1));
        }
    }
}
