//! Finds the best and the worst combination of a sweep. Where they do the same harm, their pass rates decide.
use super::Summary;
use crate::ranking::Verdict;
use crate::statistics::MIN_SAMPLES;

/// If combinations beat each other in a cycle, the search for the best one ends after so many steps.
const STEPS_MAX: usize = 20;

/// One end of the order of combinations.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum End {
    Best,
    Worst,
}

impl Summary {
    /// The indices of the best and of the worst combination. They need not differ significantly.
    pub(super) fn find_extremes(&self) -> Option<[usize; 2]> {
        let best = self.extreme(End::Best)?;
        let worst = self.extreme(End::Worst)?;
        let best = self.first_of_equals(End::Best, best, worst);
        Some([best, self.first_of_equals(End::Worst, worst, best)])
    }

    /// True if a combination is significantly nearer to an end than another.
    pub(super) fn is_nearer(&self, end: End, cell: usize, other: usize) -> bool {
        let (better, worse) = if end == End::Best { (cell, other) } else { (other, cell) };
        match self.ranking.verdict(better, worse) {
            Verdict::Better(advantage) => advantage.winner == better,
            Verdict::TooFewRuns
                if self.ranking.favourite(better, worse).is_some_and(|lead| lead.winner == worse) =>
            {
                false
            }
            Verdict::TradeOff(_) | Verdict::TooFewRuns | Verdict::Similar => {
                self.passes_more_often(better, worse)
            }
        }
    }

    /// The other combinations that are not significantly further from an end than this one.
    pub(super) fn equals(&self, end: End, cell: usize) -> Vec<usize> {
        (0..self.cells.len()).filter(|other| *other != cell && !self.is_nearer(end, cell, *other)).collect()
    }

    fn passes_more_often(&self, cell: usize, other: usize) -> bool {
        let [passed, others] = [cell, other].map(|index| self.cells[index].passed);
        let is_clear = match self.cells[cell].runs < MIN_SAMPLES {
            true => passed.part >= 1.0 && others.part <= 0.0,
            false => passed.low > others.high,
        };
        is_clear && !self.expects_trouble
    }

    /// Starts from the combination with the most extreme means, and moves on while another differs significantly.
    fn extreme(&self, end: End) -> Option<usize> {
        let by_means = |known: usize, cell: usize| match self.ranking.favourite(known, cell) {
            Some(lead) if (lead.winner == cell) == (end == End::Best) => cell,
            Some(_) | None => known,
        };
        let mut found = (0..self.cells.len()).reduce(by_means)?;
        for _ in 0..STEPS_MAX {
            let nearer = (0..self.cells.len()).filter(|cell| self.is_nearer(end, *cell, found));
            let Some(nearer) = nearer.reduce(by_means) else { break };
            found = nearer;
        }
        Some(found)
    }

    /// The first combination that is similar to the one at an end, so that the answer does not change with the seeds.
    fn first_of_equals(&self, end: End, cell: usize, opposite: usize) -> usize {
        let is_equal = |other: &usize| {
            self.cells[*other].passed == self.cells[cell].passed
                && matches!(self.ranking.verdict(*other, cell), Verdict::Similar)
                && self.is_nearer(end, *other, opposite)
        };
        let is_unbeaten =
            |other: &usize| !(0..self.cells.len()).any(|third| self.is_nearer(end, third, *other));
        (0..cell).filter(is_equal).take(STEPS_MAX).find(is_unbeaten).unwrap_or(cell)
    }
}
