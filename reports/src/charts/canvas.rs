//! Colours, fonts and small shapes that all charts share.
use plotters::backend::SVGBackend;
use plotters::coord::Shift;
use plotters::prelude::*;
use plotters::style::text_anchor::{HPos, Pos, VPos};

use super::markers::MarkerKind;

/// A drawing area of a chart.
pub(super) type Area<'a> = DrawingArea<SVGBackend<'a>, Shift>;

pub(super) const INK: RGBColor = RGBColor(0x18, 0x1c, 0x20);
pub(super) const FAINT: RGBColor = RGBColor(0x56, 0x61, 0x6b);
pub(super) const GRID: RGBColor = RGBColor(0xd9, 0xde, 0xe2);
pub(super) const BLUE: RGBColor = RGBColor(0x1d, 0x5f, 0xa6);
pub(super) const ORANGE: RGBColor = RGBColor(0xe6, 0x9f, 0x00);
pub(super) const VERMILION: RGBColor = RGBColor(0xbd, 0x42, 0x08);
pub(super) const GREEN: RGBColor = RGBColor(0x00, 0x9e, 0x73);
pub(super) const PURPLE: RGBColor = RGBColor(0x8a, 0x3f, 0x7b);

/// Width of a chart.
pub(super) const WIDTH: i32 = 1_000;
/// Height of the header: name, seed and legend.
pub(super) const HEADER: i32 = 78;
/// Height of one line of the key below the panels.
pub(super) const KEY_LINE: i32 = 24;
/// Radius of a marker's symbol.
pub(super) const SIGN_RADIUS: i32 = 9;

/// Text with its left end at the given position, vertically centred.
pub(super) fn left(size: i32, colour: RGBColor) -> TextStyle<'static> {
    ("sans-serif", size).into_font().color(&colour).pos(Pos::new(HPos::Left, VPos::Center))
}

/// The same, horizontally centred.
pub(super) fn centred(size: i32, colour: RGBColor) -> TextStyle<'static> {
    ("sans-serif", size).into_font().color(&colour).pos(Pos::new(HPos::Center, VPos::Center))
}

/// The same in bold.
pub(super) fn bold(size: i32, colour: RGBColor) -> TextStyle<'static> {
    ("sans-serif", size)
        .into_font()
        .style(FontStyle::Bold)
        .color(&colour)
        .pos(Pos::new(HPos::Left, VPos::Center))
}

pub(super) fn colour(kind: MarkerKind) -> RGBColor {
    match kind {
        MarkerKind::Fault => VERMILION,
        MarkerKind::Repair => GREEN,
        MarkerKind::Leader => PURPLE,
        MarkerKind::Planned => BLUE,
    }
}

/// A marker's symbol with its number: a disc for a fault, a square for a repair, a diamond for a leader, a hexagon for
/// a planned change.
pub(super) fn draw_sign(area: &Area<'_>, (x, y): (i32, i32), kind: MarkerKind, number: Option<usize>) {
    let (r, filled) = (SIGN_RADIUS, colour(kind).filled());
    let outcome = match kind {
        MarkerKind::Fault => area.draw(&Circle::new((x, y), r, filled)),
        MarkerKind::Repair => {
            area.draw(&Rectangle::new([(x - r + 1, y - r + 1), (x + r - 1, y + r - 1)], filled))
        }
        MarkerKind::Leader => {
            area.draw(&Polygon::new([(x, y - r - 2), (x + r + 2, y), (x, y + r + 2), (x - r - 2, y)], filled))
        }
        MarkerKind::Planned => {
            let (side, half) = (r + 1, r / 2 + 1);
            let right = [(x + side, y), (x + half, y + r), (x - half, y + r)];
            let left = [(x - side, y), (x - half, y - r), (x + half, y - r)];
            area.draw(&Polygon::new([right, left].concat(), filled))
        }
    };
    drawn(outcome);
    if let Some(number) = number {
        drawn(area.draw_text(&number.to_string(), &centred(11, WHITE), (x, y)));
    }
}

/// Unwraps a drawing result: drawing to a string cannot fail.
pub(super) fn drawn<T, E: std::fmt::Debug>(outcome: Result<T, E>) -> T {
    outcome.expect("a text takes every drawing")
}
