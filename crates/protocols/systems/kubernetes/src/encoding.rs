//! Encodes commands and objects as lists of `u64`, the only form of data that the engine carries.

use std::slice::Iter;

use crate::spec::{
    Amount, Autoscaler, BudgetLimit, Container, ContainerRole, CpuBasis, DisruptionBudget, NamedPort, Object,
    PlacementKind, PlacementRule, PodTemplate, Policy, Probe, ScalingBehavior, ScalingPolicies, Service,
    StatefulUpdate, Strategy, Workload,
};

pub(crate) trait Encode: Sized {
    fn write(&self, output: &mut Vec<u64>);
    /// Returns `None` if the input is truncated or malformed.
    fn read(input: &mut Iter<'_, u64>) -> Option<Self>;
}

pub(crate) fn encode(value: &impl Encode) -> Vec<u64> {
    let mut output = Vec::new();
    value.write(&mut output);
    output
}

pub(crate) fn decode<T: Encode>(input: &[u64]) -> Option<T> {
    T::read(&mut input.iter())
}

/// Implements [`Encode`] for a struct, given all of its fields.
macro_rules! encode_struct {
    ($name:ty { $($field:ident),* $(,)? }) => {
        impl $crate::encoding::Encode for $name {
            fn write(&self, output: &mut Vec<u64>) {
                $($crate::encoding::Encode::write(&self.$field, output);)*
            }

            fn read(input: &mut std::slice::Iter<'_, u64>) -> Option<Self> {
                Some(Self { $($field: $crate::encoding::Encode::read(input)?),* })
            }
        }
    };
}

/// Implements [`Encode`] for an enum, given a tag and a pattern for each variant.
macro_rules! encode_enum {
    ($name:ty { $($tag:literal => $variant:ident $(($($item:ident),*))? $({ $($field:ident),* })?),* $(,)? }) => {
        impl $crate::encoding::Encode for $name {
            fn write(&self, output: &mut Vec<u64>) {
                match self {
                    $(Self::$variant $(($($item),*))? $({ $($field),* })? => {
                        output.push($tag);
                        $($($crate::encoding::Encode::write($item, output);)*)?
                        $($($crate::encoding::Encode::write($field, output);)*)?
                    })*
                }
            }

            fn read(input: &mut std::slice::Iter<'_, u64>) -> Option<Self> {
                match input.next()? {
                    $($tag => {
                        $($(let $item = $crate::encoding::Encode::read(input)?;)*)?
                        $($(let $field = $crate::encoding::Encode::read(input)?;)*)?
                        Some(Self::$variant $(($($item),*))? $({ $($field),* })?)
                    })*
                    _ => None,
                }
            }
        }
    };
}

pub(crate) use {encode_enum, encode_struct};

macro_rules! encode_integers {
    ($($name:ty),*) => {$(
        impl Encode for $name {
            fn write(&self, output: &mut Vec<u64>) {
                output.push(u64::from(*self));
            }

            fn read(input: &mut Iter<'_, u64>) -> Option<Self> {
                Self::try_from(*input.next()?).ok()
            }
        }
    )*};
}

encode_integers!(u8, u32, u64);

impl Encode for bool {
    fn write(&self, output: &mut Vec<u64>) {
        output.push(u64::from(*self));
    }

    fn read(input: &mut Iter<'_, u64>) -> Option<Self> {
        Some(*input.next()? != 0)
    }
}

impl Encode for String {
    fn write(&self, output: &mut Vec<u64>) {
        output.push(self.len() as u64);
        output.extend(self.bytes().map(u64::from));
    }

    fn read(input: &mut Iter<'_, u64>) -> Option<Self> {
        Self::from_utf8(Vec::read(input)?).ok()
    }
}

impl<T: Encode> Encode for Vec<T> {
    fn write(&self, output: &mut Vec<u64>) {
        output.push(self.len() as u64);
        self.iter().for_each(|item| item.write(output));
    }

    fn read(input: &mut Iter<'_, u64>) -> Option<Self> {
        (0..*input.next()?).map(|_| T::read(input)).collect()
    }
}

impl<T: Encode> Encode for Option<T> {
    fn write(&self, output: &mut Vec<u64>) {
        self.is_some().write(output);
        if let Some(value) = self {
            value.write(output);
        }
    }

    fn read(input: &mut Iter<'_, u64>) -> Option<Self> {
        Some(if bool::read(input)? { Some(T::read(input)?) } else { None })
    }
}

impl<T: Encode> Encode for Box<T> {
    fn write(&self, output: &mut Vec<u64>) {
        T::write(self, output);
    }

    fn read(input: &mut Iter<'_, u64>) -> Option<Self> {
        T::read(input).map(Self::new)
    }
}

impl Encode for [bool; 3] {
    fn write(&self, output: &mut Vec<u64>) {
        self.iter().for_each(|item| item.write(output));
    }

    fn read(input: &mut Iter<'_, u64>) -> Option<Self> {
        Some([bool::read(input)?, bool::read(input)?, bool::read(input)?])
    }
}

impl<A: Encode, B: Encode> Encode for (A, B) {
    fn write(&self, output: &mut Vec<u64>) {
        self.0.write(output);
        self.1.write(output);
    }

    fn read(input: &mut Iter<'_, u64>) -> Option<Self> {
        Some((A::read(input)?, B::read(input)?))
    }
}

encode_enum!(Object { 0 => Workload(spec), 1 => Service(spec), 2 => Autoscaler(spec), 3 => DisruptionBudget(spec) });
encode_enum!(Amount { 0 => Pods(pods), 1 => Percent(percent) });
encode_enum!(Strategy { 0 => RollingUpdate { max_surge, max_unavailable }, 1 => Recreate });
encode_enum!(BudgetLimit { 0 => MinAvailable(amount), 1 => MaxUnavailable(amount) });
encode_struct!(Workload {
    name,
    namespace,
    replicas,
    selector,
    template,
    change_cause,
    history_limit,
    policy
});
encode_enum!(Policy {
    0 => Deployment { strategy, min_ready, progress_deadline },
    1 => StatefulSet { is_parallel, update, min_ready },
});
encode_enum!(StatefulUpdate { 0 => Partition(ordinal), 1 => Unpartitioned, 2 => OnDelete });
encode_struct!(PodTemplate {
    labels,
    image,
    cpu_request,
    memory_request,
    startup_probe,
    liveness_probe,
    readiness_probe,
    pre_stop,
    grace_period,
    toleration,
    restarted_at,
    fingerprint,
    containers,
    placement,
    host_ports,
    probes_skip_queue,
    named_ports,
    undefined_probe_port
});
encode_struct!(NamedPort { name, protocol });
encode_struct!(Container { name, image, cpu_request, role });
encode_enum!(ContainerRole { 0 => Application, 1 => Sidecar, 2 => Init });
encode_struct!(PlacementRule { kind, is_zonal, selector, is_per_revision });
encode_enum!(PlacementKind { 0 => AntiAffinity, 1 => Affinity, 2 => Spread(max_skew) });
encode_struct!(Probe {
    checks_database,
    initial_delay,
    period,
    timeout,
    failure_threshold,
    success_threshold
});
encode_struct!(Service { name, namespace, selector, target_port, is_entry });
encode_struct!(Autoscaler {
    name,
    namespace,
    workload,
    min_replicas,
    max_replicas,
    target_utilization,
    scale_down_window,
    target_kind,
    cpu_basis,
    behavior
});
encode_enum!(CpuBasis { 0 => Pod, 1 => Container(name), 2 => Millicores(millicores) });
encode_struct!(ScalingBehavior { scale_up_window, up, down });
encode_struct!(ScalingPolicies { limits, selects_smallest });
encode_struct!(DisruptionBudget { name, namespace, labels, limit, selector, always_evicts_unhealthy });
