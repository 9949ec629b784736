//! Encodes commands and objects as lists of `u64`, the only form of data that the engine carries.

use std::slice::Iter;

use crate::spec::{
    Amount, Autoscaler, BudgetLimit, Deployment, DisruptionBudget, Object, PodTemplate, Probe, Service,
    StatefulSet, Strategy,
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

encode_enum!(Object {
    0 => Deployment(spec),
    1 => StatefulSet(spec),
    2 => Service(spec),
    3 => Autoscaler(spec),
    4 => DisruptionBudget(spec),
});
encode_enum!(Amount { 0 => Pods(pods), 1 => Percent(percent) });
encode_enum!(Strategy { 0 => RollingUpdate { max_surge, max_unavailable }, 1 => Recreate });
encode_enum!(BudgetLimit { 0 => MinAvailable(amount), 1 => MaxUnavailable(amount) });
encode_struct!(Deployment { name, replicas, template, strategy, min_ready, progress_deadline });
encode_struct!(StatefulSet { name, replicas, template, is_parallel });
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
    restarted_at
});
encode_struct!(Probe {
    checks_database,
    initial_delay,
    period,
    timeout,
    failure_threshold,
    success_threshold
});
encode_struct!(Service { name, selector });
encode_struct!(Autoscaler {
    name,
    workload,
    min_replicas,
    max_replicas,
    target_utilization,
    scale_down_window
});
encode_struct!(DisruptionBudget { name, selector, limit });
