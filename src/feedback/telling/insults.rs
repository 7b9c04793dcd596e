//! Finds open insults, the only blame that can be shown without the content model.

use super::Telling;
use super::phrases::{EXCUSES, INSULTS, OTHERS};
use crate::words::{Word, reports_speech};

/// Words before an insult that say who it is about, and whether it is meant.
const REACH: usize = 5;

/// Words before it, in its sentence, that can say who said it.
const REPORT_REACH: usize = 16;

impl Telling<'_> {
    pub(super) fn insults(&self) -> Vec<(usize, usize)> {
        INSULTS.find(&self.words).into_iter().filter(|at| self.is_insult(*at)).collect()
    }

    /// "My manager was useless" and "a useless manager", but not "the manager had a terrible day".
    fn is_insult(&self, (from, to): (usize, usize)) -> bool {
        let before = self.clause_before(from);
        let is_said_of = |word: &Word| {
            ["is", "was", "are", "were", "hes", "shes", "theyre", "being"].contains(&&*word.text)
        };
        let next = self.words.get(to..=to).filter(|_| !self.words[to - 1].ends_clause);
        let is_attribute = next.is_some_and(|next| OTHERS.count(next) > 0);
        let is_predicate = OTHERS.count(before) > 0 && before.iter().any(is_said_of);
        (is_attribute || is_predicate) && EXCUSES.count(before) == 0 && !self.is_reported(from)
    }

    /// "She shouted that the staff here were all useless" gives someone else's view.
    fn is_reported(&self, at: usize) -> bool {
        let letters = self.context.answer.chars().take(self.words[at].span.0 as usize);
        let ends = letters.zip(0..).filter(|(letter, _)| ".!?\n".contains(*letter));
        let start = ends.last().map_or(0, |(_, end)| end);

        let before = &self.words[at.saturating_sub(REPORT_REACH)..at];
        reports_speech(&before[before.partition_point(|word| word.span.0 < start)..])
    }

    fn clause_before(&self, at: usize) -> &[Word] {
        let before = self.words[..at].iter().rev().take(REACH);
        &self.words[at - before.take_while(|word| !word.ends_clause).count()..at]
    }
}
