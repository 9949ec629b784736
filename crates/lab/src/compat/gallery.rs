//! Former names in [`crate::catalog::gallery`].

#[deprecated = "use `localize`"]
#[doc(hidden)]
pub fn retell(run: &mut netsplit_scenario::Scenario) {
    crate::catalog::gallery::localize(run)
}
