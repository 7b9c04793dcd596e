//! Finds the rows of a question sheet that add up the others.

use super::columns::{NAME, SheetColumn};
use super::mapping::mostly;
use super::prose::{is_sentence, minutes};
use super::vocabulary::TOTALS;
use crate::tables::Row;
use crate::tables::words::key;

/// For each row, whether it is a total: it is labelled so, or has only a label and the sum of the
/// numbers above it.
pub(super) fn find(columns: &[SheetColumn], rows: &[Row]) -> Vec<bool> {
    let question = columns.iter().position(|column| column.standard == Some(NAME));
    let has_sentences = question.is_some_and(|column| mostly(rows, column, is_sentence));
    let mut sums = vec![RunningSum::default(); columns.len()];
    let is_total = |row: &Row| {
        let labels: Vec<&str> = row.filled().filter(|cell| minutes(cell).is_none()).collect();
        let numbers = || {
            (0..columns.len().min(row.cells.len())).filter_map(|n| Some((n, minutes(row.cell(n))?)))
        };
        // The third row's own number is also the sum of those above it.
        let adds_up = numbers().any(|(n, value)| value > 3 && sums[n].equals(value));
        let is_total = match labels[..] {
            [] => adds_up,
            [label] => TOTALS.has(&key(label)) || adds_up && has_sentences && !is_sentence(label),
            _ => adds_up && question.is_some_and(|n| TOTALS.has(&key(row.cell(n)))),
        };
        for (n, value) in numbers() {
            if is_total {
                sums[n].section = 0;
            } else {
                sums[n].add(value);
            }
        }
        is_total
    };
    rows.iter().map(is_total).collect()
}

#[derive(Clone, Default)]
struct RunningSum {
    count: usize,
    all: u32,
    /// Since the last subtotal.
    section: u32,
}

impl RunningSum {
    fn add(&mut self, value: u32) {
        self.count += 1;
        self.all = self.all.saturating_add(value);
        self.section = self.section.saturating_add(value);
    }

    fn equals(&self, value: u32) -> bool {
        self.count > 1 && (value == self.all || value == self.section)
    }
}
