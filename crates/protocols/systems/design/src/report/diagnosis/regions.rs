//! Reads the health checks of global balancers, and says what they mean for the traffic.

use netsplit_sim::view::Text;

use super::Finding;
use super::symptoms::Evidence;
use crate::node::Role;
use crate::spec::Category;

impl Evidence<'_> {
    /// Iterates over the regions that have failed their health checks, as `(global balancer, its step)`.
    pub(super) fn unhealthy_regions(&self) -> impl Iterator<Item = (usize, usize)> {
        let balancers = self.run.design().parts_in(Category::GlobalBalancer);
        let regions =
            balancers.flat_map(|part| (0..self.spec(part).steps.len()).map(move |step| (part, step)));
        regions.filter(|(part, step)| self.run.is_region_unhealthy(*part, *step))
    }

    /// Returns true if any running edge of a global balancer has a healthy region.
    fn has_healthy_region(&self, balancer: usize) -> bool {
        self.run.running_nodes(balancer).any(|node| { matches!(self.run.role(node), Role::GlobalBalancer(edge) if edge.regions.iter().any(|it| it.is_healthy)) })
    }

    /// Returns the sentence for a finding in a part that health checks pass through, if no region is left to take over.
    pub(super) fn describe_missing_failover(&self, finding: &Finding) -> Option<Text> {
        let part = finding.culprit()?;
        let entry = self.run.design().entry_point(part);
        let (balancer, _) = self.unhealthy_regions().find(|(balancer, step)| {
            self.target_of(*balancer, *step) == Some(entry) && !self.has_healthy_region(*balancer)
        })?;
        let text = Text::new("design-no-healthy-region").with("cause", finding.cause.id().to_owned());
        Some(text.with("router", self.title(balancer)).with("part", self.title(part)))
    }

    /// Returns the sentence for unhealthy regions in a window without symptoms.
    pub(super) fn describe_regions(&self) -> Option<Text> {
        self.unhealthy_regions().find_map(|(part, step)| {
            let waits = &self.sums(part).waits;
            let takes_over = |other: usize| waits[other] > 0 && !self.run.is_region_unhealthy(part, other);
            let text = if !self.has_healthy_region(part) {
                Text::new("design-regions-fail-open")
            } else if waits[step] == 0 && (0..waits.len()).any(takes_over) {
                Text::new("design-region-avoided").with("region", self.title(self.target_of(part, step)?))
            } else {
                return None;
            };
            Some(text.with("part", self.title(part)))
        })
    }
}
