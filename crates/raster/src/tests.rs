//! Tests of routes, occlusion, and the area that dots and lines cover.

use crate::occlusion::CELL_SIZE;
use crate::*;

#[test]
fn routes_run_from_edge_to_edge_with_a_side_offset() {
    let disc = |x: f64, y: f64, r: f64| Disc { x, y, r };
    let route = Route::new(disc(0.0, 0.0, 10.0), disc(100.0, 0.0, 20.0), 6.0, 5.0);
    let route = route.expect("the discs do not coincide");
    assert_eq!((route.from, route.to), ((16.0, 5.0), (74.0, 5.0)));
    assert_eq!(route.point_at(0.5), (45.0, 5.0));
    assert!(Route::new(disc(3.0, 3.0, 1.0), disc(3.0, 3.0, 1.0), 6.0, 5.0).is_none());
}

fn covered_area(raster: &Raster) -> f32 {
    raster.pixels.chunks(4).map(|pixel| f32::from(pixel[3]) / 255.0).sum()
}

#[test]
fn a_dot_covers_its_area_at_every_subpixel_position() {
    let mut raster = Raster::default();
    for (radius, line_width) in [(2.4, 0.0), (4.8, 0.0), (6.0, 1.5)] {
        for step in 0..20 {
            raster.clear(40, 40);
            let stamp = raster.stamp(radius, line_width);
            raster.draw_dot(stamp, 20.0 + step as f32 * 0.13, 19.5 - step as f32 * 0.21, [9, 8, 7]);
            let hole = if line_width > 0.0 { radius - line_width } else { 0.0 };
            let expected_area = std::f32::consts::PI * (radius * radius - hole * hole);
            assert!(
                (covered_area(&raster) / expected_area - 1.0).abs() < 0.06,
                "{radius} {line_width}: {}",
                covered_area(&raster)
            );
            let opaque = raster.pixels.chunks(4).find(|pixel| pixel[3] == 255);
            assert_eq!(opaque.map(|pixel| &pixel[..3]), Some(&[9, 8, 7][..]));
        }
    }
}

#[test]
fn moving_dots_are_drawn_on_their_routes() {
    let disc = |x: f64, r: f64| Disc { x, y: 20.0, r };
    let discs = [disc(10.0, 4.0), disc(90.0, 4.0), disc(50.0, 0.0)];
    let mut mask = OcclusionMask::default();
    mask.rebuild(100.0, 40.0, std::iter::once(Disc { x: 80.0, y: 20.0, r: 12.0 }));
    let mut raster = Raster::default();
    raster.clear(200, 80);
    let looks = [(raster.stamp(3.0, 0.0), [1, 2, 3]), (raster.stamp(4.0, 1.0), [4, 5, 6])];
    let scene = Scene { discs: &discs, shade: Some(&mask), looks: &looks, gap: 6.0, beside: 5.0, ratio: 2.0 };
    let dot = |from: u32, to: u32, share: f64, look: u32| MovingDot { from, to, share, look };
    let dots = [
        dot(0, 1, 0.5, 0),
        dot(1, 0, 0.5, 1),
        dot(0, 1, 0.99, 0),
        dot(0, 2, 0.5, 0),
        dot(0, 9, 0.5, 0),
        dot(0, 0, 0.5, 0),
        dot(0, 1, 0.0, 7),
    ];
    let mut positions = Vec::new();
    raster.draw_moving_dots(&scene, &dots, &mut positions);
    assert_eq!(positions.iter().map(|(_, _, index)| *index).collect::<Vec<_>>(), [0, 1, 2, 6]);
    assert_eq!((positions[0].0, positions[0].1), (50.0, 25.0));
    assert_eq!((positions[1].0, positions[1].1), (50.0, 15.0));
    let pixel_at = |x: usize, y: usize| &raster.pixels[(y * 200 + x) * 4..][..4];
    assert_eq!(pixel_at(100, 50), [1, 2, 3, 255]);
    assert_eq!((pixel_at(100, 30)[3], &pixel_at(103, 30)[..3]), (0, &[4, 5, 6][..]));
    // Neither the occluded dot nor the dot with an unknown look is drawn.
    assert_eq!((pixel_at(158, 50)[3], pixel_at(40, 50)[3]), (0, 0));
    // Stamps are rendered again after the width changes.
    raster.clear(300, 80);
    let looks = [(raster.stamp(3.0, 0.0), [1, 2, 3])];
    raster.draw_moving_dots(&Scene { looks: &looks, ..scene }, &dots, &mut positions);
    assert_eq!(raster.pixels[(50 * 300 + 100) * 4..][..4], [1, 2, 3, 255]);
}

#[test]
fn lines_cover_their_length_and_are_clipped() {
    let mut raster = Raster::default();
    let total_alpha = |raster: &Raster| raster.pixels.chunks(4).map(|pixel| f32::from(pixel[3])).sum::<f32>();
    for (from, to) in [((5.0, 5.0), (45.0, 5.0)), ((8.0, 40.0), (8.5, 3.0)), ((3.3, 4.4), (44.0, 21.0))] {
        raster.clear(50, 50);
        raster.draw_line(from, to, [1, 2, 3], 200);
        let length = (to.0 - from.0).abs().max((to.1 - from.1).abs());
        assert!(
            (total_alpha(&raster) / (length * 200.0) - 1.0).abs() < 0.08,
            "{} for {length}",
            total_alpha(&raster)
        );
    }
    // Clipping does not move the visible part of a line.
    let mut clipped = Raster::default();
    clipped.clear(50, 50);
    clipped.draw_line((-1e6, 20.0), (1e6, 20.0), [1, 2, 3], 200);
    assert!((total_alpha(&clipped) / (49.0 * 200.0) - 1.0).abs() < 0.05);
    assert_eq!(clipped.pixels[20 * 50 * 4 + 3], 200);
    for (from, to) in [
        ((-5.0, -5.0), (-1.0, 60.0)),
        ((0.0, 90.0), (50.0, 90.0)),
        ((f32::NAN, 1.0), (3.0, 3.0)),
        ((f32::INFINITY, 1.0), (3.0, 3.0)),
        ((3.0, 3.0), (3.0, 3.0)),
    ] {
        raster.clear(50, 50);
        raster.draw_line(from, to, [1, 2, 3], 200);
        assert!(total_alpha(&raster) < 0.5, "{from:?} {to:?}");
    }
    raster.draw_line((-1e9, -1e9), (1e9, 1e9), [1, 2, 3], 200);
    raster.draw_line((0.0, 49.0), (49.0, 49.0), [1, 2, 3], 200);
}

#[test]
fn an_occlusion_mask_covers_only_its_discs() {
    let discs = [
        Disc { x: 40.0, y: 30.0, r: 12.0 },
        Disc { x: 98.0, y: 2.0, r: 9.0 },
        Disc { x: -50.0, y: -50.0, r: 7.0 },
    ];
    let mut mask = OcclusionMask::default();
    assert!(!mask.covers(0.0, 0.0));
    mask.rebuild(100.0, 60.0, discs.into_iter());
    for (x, y) in (-20..140).flat_map(|x| (-20..90).map(move |y| (f64::from(x), f64::from(y)))) {
        let within = |margin: f64| discs.iter().any(|disc| (disc.x - x).hypot(disc.y - y) < disc.r + margin);
        let inside = (0.0..100.0).contains(&x) && (0.0..60.0).contains(&y);
        assert!(!mask.covers(x, y) || within(CELL_SIZE), "{x} {y}");
        assert!(mask.covers(x, y) || !within(-CELL_SIZE) || !inside, "{x} {y}");
    }
    mask.rebuild(100.0, 60.0, std::iter::empty());
    assert!(!mask.covers(40.0, 30.0));
    mask.rebuild(0.0, 0.0, discs.into_iter());
    assert!(!mask.covers(40.0, 30.0));
}

#[test]
fn dots_are_clipped_to_the_image() {
    let mut raster = Raster::default();
    raster.clear(10, 6);
    let stamp = raster.stamp(3.0, 0.0);
    let centers =
        [(-1.0, -1.0), (10.0, 6.0), (4.0, -2.0), (-50.0, 3.0), (3.0, 500.0), (9.9, 5.9), (1e9, -1e9)];
    for (x, y) in centers {
        raster.draw_dot(stamp, x, y, [1, 2, 3]);
    }
    assert_eq!(raster.size(), (10, 6));
    assert!(raster.pixels.len() == 240);
}
