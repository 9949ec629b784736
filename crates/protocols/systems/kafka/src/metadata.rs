//! What the controllers decide: which brokers there are, who leads each partition, and who is in sync with it.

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
    /// Who led last, where nobody does.
    pub last: Option<u32>,
    /// Who leads.
    pub leader: Option<u32>,
    /// Rises with each leader.
    pub leader_epoch: u32,
    /// Rises with each change.
    pub epoch: u32,
    /// How many leaders were appointed who may lack what was committed.
    pub unclean: u32,
}

/// A broker's registration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Registration {
    /// The place of the record that registered it.
    pub epoch: u64,
    /// Its life.
    pub life: u32,
    /// It gets no partition to lead.
    pub fenced: bool,
    /// It registered with an empty disk.
    pub blank: bool,
}

/// A record of the metadata log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// A controller is active from here on.
    LeaderChange,
    /// A broker has started, in this life; whether its disk is a new one.
    Register(u32, u32, bool),
    /// A broker is taken for dead.
    Fence(u32),
    /// A broker works.
    Unfence(u32),
    /// A partition is like this from now on.
    Partition(u32, Arc<Partition>),
}

/// A record with the epoch of the controller that wrote it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// Epoch.
    pub epoch: u32,
    /// Record.
    pub record: Record,
}

/// All that the records up to some place come to.
#[derive(Clone, Debug, Default)]
pub struct Image {
    /// The brokers.
    pub brokers: Vec<Registration>,
    /// The partitions; the last one is that of the group's offsets.
    pub partitions: Vec<Arc<Partition>>,
    /// The place of the next record.
    pub next: u64,
}

impl Image {
    /// A cluster as it was set up: partitions are striped over the brokers, `copies` of each.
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

    /// Takes in the next record.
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

/// What decides how a partition changes (`PartitionChangeBuilder`).
#[derive(Clone, Copy, Debug)]
pub struct Rules {
    /// min.insync.replicas.
    pub min: usize,
    /// Eligible leader replicas are kept.
    pub elr: bool,
    /// unclean.leader.election.enable.
    pub unclean: bool,
}

impl Rules {
    /// What a partition becomes when this is to be its ISR, and only brokers that `may` can lead; nothing where nothing changes.
    /// `crashed` has lost what was not on its disk. An unclean election considers only brokers that `may_lag`.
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
