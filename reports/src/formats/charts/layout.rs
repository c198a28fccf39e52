//! The two widths for which a chart is laid out, so that its labels can be read on paper and on a phone.
use super::canvas::{WIDTH, elided};
use crate::wording::text::wrap;

/// The left end of the time axis, and the space after its right end.
pub(super) const LEFT: i32 = 104;
pub(super) const RIGHT: i32 = 24;
/// The width of the time axis of a wide chart. Series are reduced to so many values.
pub(super) const COLUMNS: u64 = (WIDTH - LEFT - RIGHT) as u64;
/// A phone shows a narrow chart at about four fifths of this width.
const NARROW_WIDTH: i32 = 440;
const NARROW_MARGIN: i32 = 12;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    Wide,
    Narrow,
}

impl Layout {
    pub(super) fn width(self) -> i32 {
        match self {
            Layout::Wide => WIDTH,
            Layout::Narrow => NARROW_WIDTH,
        }
    }

    /// The right end of the time axis.
    pub(super) fn right(self) -> i32 {
        self.width() - RIGHT
    }

    /// The column at which titles, legends and the key begin.
    pub(super) fn text_left(self) -> i32 {
        match self {
            Layout::Wide => LEFT,
            Layout::Narrow => NARROW_MARGIN,
        }
    }

    /// The width that titles, legends and the key may take.
    pub(super) fn text_width(self) -> i32 {
        self.right() - self.text_left()
    }

    /// The most labels of the time axis after the first.
    pub(super) fn ticks_max(self) -> i32 {
        match self {
            Layout::Wide => 12,
            Layout::Narrow => 6,
        }
    }

    /// The column of a point that lies at this share of the time axis.
    pub(super) fn column(self, part: f64, whole: f64) -> i32 {
        LEFT + (f64::from(self.right() - LEFT) * part / whole).round() as i32
    }

    /// The lines of a text of which a wide chart shows at most so many letters, on one line.
    pub(super) fn lines(self, text: &str, letters_max: usize) -> Vec<String> {
        let text = elided(text, letters_max);
        if self == Layout::Wide {
            return vec![text];
        }
        let letters = letters_max * self.text_width() as usize / COLUMNS as usize;
        wrap(&text, letters, 0).iter().map(|line| elided(line, letters)).collect()
    }
}
