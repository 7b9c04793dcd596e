//! A token list that charges every access to the call's step budget.
//!
//! **Invariant:** tokens cannot be accessed without being counted, so a quadratic rule shows up in
//! the steps.

use std::ops::{Index, IndexMut, Range};
use std::slice::Iter;

use super::Token;
use crate::work_budget::StepBudget;

/// Words and numbers in reading order.
#[derive(Debug)]
pub(crate) struct MeteredTokens {
    all: Vec<Token>,
    effort: StepBudget,
}

impl MeteredTokens {
    pub(super) fn for_text(text: &str, effort: &StepBudget) -> MeteredTokens {
        // One step per byte, since words can have any length.
        effort.take(text.len());
        MeteredTokens { all: Vec::with_capacity(text.len() / 5 + 1), effort: effort.clone() }
    }

    pub(super) fn push(&mut self, token: Token) {
        self.all.push(token);
    }

    pub(crate) fn len(&self) -> usize {
        self.all.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    pub(crate) fn get(&self, at: usize) -> Option<&Token> {
        self.effort.take(1);
        self.all.get(at)
    }

    pub(super) fn last(&self) -> Option<&Token> {
        self.effort.take(1);
        self.all.last()
    }

    pub(super) fn last_mut(&mut self) -> Option<&mut Token> {
        self.effort.take(1);
        self.all.last_mut()
    }

    pub(crate) fn iter(&self) -> Iter<'_, Token> {
        self.effort.take(self.all.len());
        self.all.iter()
    }

    /// Binary search, like the slice method of this name.
    pub(crate) fn partition_point(&self, is_first: impl Fn(&Token) -> bool) -> usize {
        self.effort.take(self.all.len().checked_ilog2().unwrap_or(0) as usize + 1);
        self.all.partition_point(is_first)
    }
}

impl<'a> IntoIterator for &'a MeteredTokens {
    type Item = &'a Token;
    type IntoIter = Iter<'a, Token>;

    fn into_iter(self) -> Iter<'a, Token> {
        self.iter()
    }
}

impl Index<usize> for MeteredTokens {
    type Output = Token;

    fn index(&self, at: usize) -> &Token {
        self.effort.take(1);
        &self.all[at]
    }
}

impl IndexMut<usize> for MeteredTokens {
    fn index_mut(&mut self, at: usize) -> &mut Token {
        self.effort.take(1);
        &mut self.all[at]
    }
}

impl Index<Range<usize>> for MeteredTokens {
    type Output = [Token];

    fn index(&self, range: Range<usize>) -> &[Token] {
        self.effort.take(range.len());
        &self.all[range]
    }
}

impl IndexMut<Range<usize>> for MeteredTokens {
    fn index_mut(&mut self, range: Range<usize>) -> &mut [Token] {
        self.effort.take(range.len());
        &mut self.all[range]
    }
}
