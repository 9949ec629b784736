//! Floating-point functions that give bit-identical results on every target.
//!
//! The standard library's transcendental functions depend on the platform, so simulated code must use these
//! instead. They call a pinned version of `libm`.

/// Returns the natural logarithm of `x`.
pub fn ln(x: f64) -> f64 {
    libm::log(x)
}

/// An upper bound on the absolute difference between [`quick_ln`] and [`ln`].
pub(crate) const QUICK_LN_ERROR: f64 = 1.0 / (1u64 << 44) as f64;

/// Holds `(1 / m, ln m)` for the midpoint `m` of each of 128 equal subintervals of [1, 2).
static MIDPOINTS: [(f64, f64); 128] = {
    let mut table = [(0.0, 0.0); 128];
    let mut index = 0;
    while index < table.len() {
        let midpoint = 1.0 + (index as f64 + 0.5) / table.len() as f64;
        // Evaluate the Taylor series of ln x = 2 artanh((x - 1) / (x + 1)), which works in a constant.
        let z = (midpoint - 1.0) / (midpoint + 1.0);
        let mut sum = 0.0;
        let mut term = 20;
        while term > 0 {
            term -= 1;
            sum = sum * z * z + 1.0 / (2 * term + 1) as f64;
        }
        table[index] = (1.0 / midpoint, 2.0 * z * sum);
        index += 1;
    }
    table
};

/// Approximates the natural logarithm to within [`QUICK_LN_ERROR`], for `x` from 2^-53 to 1.
///
/// It uses a lookup table and a short series, and needs no division.
#[inline]
pub fn quick_ln(x: f64) -> f64 {
    // Split `x` into 2^exponent * mantissa. The mantissa's top 7 bits select the table entry.
    let bits = x.to_bits();
    let exponent = f64::from((bits >> 52) as i32 - 1023);
    let mantissa = f64::from_bits((bits & ((1 << 52) - 1)) | 1f64.to_bits());
    let (reciprocal, ln_midpoint) = MIDPOINTS[(bits >> 45) as usize % MIDPOINTS.len()];
    // Five terms of the series for ln(1 + r) suffice: r is within 2^-8 of zero, so the rest is below 2^-50.
    let r = mantissa * reciprocal - 1.0;
    let square = r * r;
    (exponent * std::f64::consts::LN_2 + ln_midpoint + r)
        + square * (r * (1.0 / 3.0) - 0.5)
        + square * square * (r * 0.2 - 0.25)
}

/// Returns e to the power `x`.
pub fn exp(x: f64) -> f64 {
    libm::exp(x)
}

/// Returns `x` to the power `y`.
pub fn pow(x: f64, y: f64) -> f64 {
    libm::pow(x, y)
}

/// Returns the square root of `x`. IEEE 754 defines the result exactly, so it is the same on every target.
pub fn sqrt(x: f64) -> f64 {
    x.sqrt()
}

/// Returns the sine of an angle in radians.
pub fn sin(x: f64) -> f64 {
    libm::sin(x)
}

/// Returns the cosine of an angle in radians.
pub fn cos(x: f64) -> f64 {
    libm::cos(x)
}

/// Returns the `p`-quantile of the standard normal distribution (Wichura 1988, algorithm AS 241, PPND16).
///
/// `p` must be in the open interval (0, 1). The relative error is about 1e-16.
pub(crate) fn normal_quantile(p: f64) -> f64 {
    // The paper gives one rational approximation for the center and two for the tails. The names follow it.
    let q = p - 0.5;
    if q.abs() <= 0.425 {
        let r = 0.180_625 - q * q;
        return q * polynomial(
            r,
            &[
                3.387_132_872_796_366_5,
                133.141_667_891_784_38,
                1_971.590_950_306_551_3,
                13_731.693_765_509_46,
                45_921.953_931_549_87,
                67_265.770_927_008_7,
                33_430.575_583_588_13,
                2_509.080_928_730_122_7,
            ],
        ) / polynomial(
            r,
            &[
                1.0,
                42.313_330_701_600_91,
                687.187_007_492_057_9,
                5_394.196_021_424_751,
                21_213.794_301_586_597,
                39_307.895_800_092_71,
                28_729.085_735_721_943,
                5_226.495_278_852_854,
            ],
        );
    }
    let tail = if q < 0.0 { p } else { 1.0 - p };
    let r = sqrt(-ln(tail));
    let x = if r <= 5.0 {
        let r = r - 1.6;
        polynomial(
            r,
            &[
                1.423_437_110_749_683_5,
                4.630_337_846_156_546,
                5.769_497_221_460_691,
                3.647_848_324_763_204_5,
                1.270_458_252_452_368_4,
                0.241_780_725_177_450_6,
                0.022_723_844_989_269_184,
                7.745_450_142_783_414e-4,
            ],
        ) / polynomial(
            r,
            &[
                1.0,
                2.053_191_626_637_759,
                1.676_384_830_183_803_8,
                0.689_767_334_985_1,
                0.148_103_976_427_480_08,
                0.015_198_666_563_616_457,
                5.475_938_084_995_345e-4,
                1.050_750_071_644_416_8e-9,
            ],
        )
    } else {
        let r = r - 5.0;
        polynomial(
            r,
            &[
                6.657_904_643_501_103,
                5.463_784_911_164_114,
                1.784_826_539_917_291_3,
                0.296_560_571_828_504_87,
                0.026_532_189_526_576_124,
                0.001_242_660_947_388_078_4,
                2.711_555_568_743_487_6e-5,
                2.010_334_399_292_288_1e-7,
            ],
        ) / polynomial(
            r,
            &[
                1.0,
                0.599_832_206_555_887_9,
                0.136_929_880_922_735_8,
                0.014_875_361_290_850_615,
                7.868_691_311_456_133e-4,
                1.846_318_317_510_054_8e-5,
                1.421_511_758_316_446e-7,
                2.044_263_103_389_939_8e-15,
            ],
        )
    };
    if q < 0.0 { -x } else { x }
}

/// Evaluates a polynomial by Horner's method. The constant term comes first.
fn polynomial(x: f64, coefficients: &[f64]) -> f64 {
    coefficients.iter().rev().fold(0.0, |sum, coefficient| sum * x + coefficient)
}
