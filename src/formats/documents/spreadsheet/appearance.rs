//! How a workbook looks, as far as calamine does not report it.

use std::collections::HashMap;
use std::ops::Range;
use std::rc::Rc;

use calamine::Data;

use super::numbers::{self, CellFormat};

/// The appearance of one sheet. Rows and columns count from 0.
#[derive(Default)]
pub(super) struct Appearance {
    /// Rows that are hidden or filtered out, in ascending order.
    pub(super) hidden_rows: Vec<Range<usize>>,
    /// The numbers, by row and column.
    pub(super) numbers: HashMap<(usize, usize), NumberStyle>,
}

/// How a number is displayed.
pub(super) enum NumberStyle {
    /// The text that was saved with it.
    Text(Rc<str>),
    /// Its format.
    Format(Rc<CellFormat>),
}

impl Appearance {
    pub(super) fn is_hidden(&self, row: usize) -> bool {
        let next = self.hidden_rows.partition_point(|rows| rows.end <= row);
        self.hidden_rows.get(next).is_some_and(|rows| rows.contains(&row))
    }

    pub(super) fn text_of(&self, position: (usize, usize), value: &Data) -> String {
        match self.numbers.get(&position) {
            Some(NumberStyle::Text(text)) => numbers::text_of(value, Some(text)),
            Some(NumberStyle::Format(format)) => {
                numbers::text_of(value, format.display(value).as_deref())
            }
            None => numbers::text_of(value, None),
        }
    }
}
