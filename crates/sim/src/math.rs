//! The only door to transcendental functions: a pinned `libm`, bit-equal on every target.

/// Natural logarithm.
#[must_use]
pub fn ln(x: f64) -> f64 {
    libm::log(x)
}

/// [`quick_ln`] is never further than this from [`ln`].
pub const QUICK_LN_ERROR: f64 = 1.0 / (1u64 << 44) as f64;

/// For each 128th of the range from 1 to 2: the reciprocal of its middle, and the logarithm of its middle.
static MIDDLES: [(f64, f64); 128] = {
    let mut table = [(0.0, 0.0); 128];
    let mut at = 0;
    while at < table.len() {
        let middle = 1.0 + (at as f64 + 0.5) / table.len() as f64;
        // ln x = 2 artanh((x - 1) / (x + 1)), by its series.
        let z = (middle - 1.0) / (middle + 1.0);
        let (mut sum, mut term) = (0.0, 20);
        while term > 0 {
            term -= 1;
            sum = sum * z * z + 1.0 / (2 * term + 1) as f64;
        }
        table[at] = (1.0 / middle, 2.0 * z * sum);
        at += 1;
    }
    table
};

/// Natural logarithm of `x` from 2⁻⁵³ to 1, within [`QUICK_LN_ERROR`]: a table and a short series, without a division.
#[must_use]
#[inline]
pub fn quick_ln(x: f64) -> f64 {
    let bits = x.to_bits();
    let exponent = f64::from((bits >> 52) as i32 - 1023);
    let mantissa = f64::from_bits((bits & ((1 << 52) - 1)) | 1f64.to_bits());
    let (reciprocal, ln_middle) = MIDDLES[(bits >> 45) as usize % MIDDLES.len()];
    // At most 2⁻⁸, so the terms after the fifth less than 2⁻⁵⁰.
    let r = mantissa * reciprocal - 1.0;
    let square = r * r;
    (exponent * std::f64::consts::LN_2 + ln_middle + r)
        + square * (r * (1.0 / 3.0) - 0.5)
        + square * square * (r * 0.2 - 0.25)
}

/// Natural exponential.
#[must_use]
pub fn exp(x: f64) -> f64 {
    libm::exp(x)
}
/// `x` to the power `y`.
#[must_use]
pub fn pow(x: f64, y: f64) -> f64 {
    libm::pow(x, y)
}
/// Square root (exact by IEEE 754 on every target).
#[must_use]
pub fn sqrt(x: f64) -> f64 {
    x.sqrt()
}
/// Sine, in radians.
#[must_use]
pub fn sin(x: f64) -> f64 {
    libm::sin(x)
}
/// Cosine, in radians.
#[must_use]
pub fn cos(x: f64) -> f64 {
    libm::cos(x)
}

/// Quantile of the standard normal distribution (Wichura 1988, algorithm AS 241, PPND16).
///
/// `p` is in the open interval (0, 1); relative accuracy about 1e-16.
#[must_use]
pub fn normal_quantile(p: f64) -> f64 {
    let q = p - 0.5;
    if q.abs() <= 0.425 {
        let r = 0.180_625 - q * q;
        return q * poly(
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
        ) / poly(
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
        poly(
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
        ) / poly(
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
        poly(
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
        ) / poly(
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

/// Horner's scheme, coefficients from the constant upwards.
fn poly(x: f64, coefficients: &[f64]) -> f64 {
    coefficients.iter().rev().fold(0.0, |sum, c| sum * x + c)
}
