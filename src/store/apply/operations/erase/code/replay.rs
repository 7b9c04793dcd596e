//! Replays a pad with and without a person's code, and follows their lines into other members'
//! edits: going back to a question, restoring a version and undoing all insert them again.

use std::collections::BTreeMap;

use greenroom_domain::interviews::pad::{TextChange, apply_stored};

use super::{COPIED_LINE_BYTES_MIN, asterisks};

/// The text that is searched for the person's lines in one pad: 4,000 times a long solution.
/// Beyond it only deleted text is searched, which the size of the history bounds.
const SCANNED_UNITS_MAX: usize = 24 << 20;

/// The lines and texts that are remembered: as much as a pad's history holds.
const REMEMBERED_UNITS_MAX: usize = 12 << 20;

const NEWLINE: u16 = b'\n' as u16;

/// A pad's text in UTF-16 units, in which the offsets of an edit need no search.
#[derive(Default)]
pub(super) struct Replay {
    original: Vec<u16>,
    masked: Vec<u16>,
    masks: Masks,
    scanned_units: usize,
}

/// The masked form of each text that has some of the person's code.
#[derive(Default)]
struct Masks {
    by_text: BTreeMap<Vec<u16>, Vec<u16>>,
    units: usize,
}

impl Replay {
    pub(super) fn text(&self) -> String {
        String::from_utf16_lossy(&self.masked)
    }

    /// Whether the changes delete all of a text that is not empty.
    pub(super) fn is_replaced_by(&self, changes: &[TextChange]) -> bool {
        matches!(changes, [(0, to, _)] if *to > 0 && *to == self.masked.len())
    }

    /// Remembers the current text, which a member can bring back later.
    pub(super) fn checkpoint(&mut self) {
        if self.scanned_units < SCANNED_UNITS_MAX && self.original != self.masked {
            self.scanned_units += self.masked.len();
            self.masks.remember(&self.original, &self.masked);
        }
    }

    /// Remembers a draft of the person's, which another member can load.
    pub(super) fn add_draft(&mut self, changes: &[TextChange]) {
        let (mut original, mut masked) = (self.original.clone(), self.masked.clone());
        apply_stored(&mut original, changes);
        apply_stored(&mut masked, &rewritten(changes, asterisks));
        self.masks.remember(&original, &masked);
    }

    /// Applies an edit, and returns its masked changes.
    pub(super) fn edit(&mut self, changes: &[TextChange], is_theirs: bool) -> Vec<TextChange> {
        let mut deletes_lines = false;
        for (from, to, _) in changes {
            let deleted = self.original.get(*from..*to).zip(self.masked.get(*from..*to));
            if let Some((original, masked)) = deleted.filter(|(text, _)| is_distinctive(text)) {
                self.masks.remember(original, masked);
                deletes_lines = true;
            }
        }
        if deletes_lines {
            self.checkpoint();
        }
        let mask = |text: &str| if is_theirs { asterisks(text) } else { self.masks.apply(text) };
        let masked = rewritten(changes, mask);
        apply_stored(&mut self.original, changes);
        apply_stored(&mut self.masked, &masked);
        masked
    }
}

impl Masks {
    fn remember(&mut self, original: &[u16], masked: &[u16]) {
        for (line, mask) in lines(original).zip(lines(masked)) {
            self.insert(line, mask);
        }
        // The whole text also covers its short lines. Half of the space is left for lines.
        if self.units < REMEMBERED_UNITS_MAX / 2 {
            self.insert(original, masked);
        }
    }

    fn insert(&mut self, text: &[u16], mask: &[u16]) {
        if text != mask
            && is_distinctive(text)
            && self.units < REMEMBERED_UNITS_MAX
            && !self.by_text.contains_key(text)
        {
            self.units += text.len();
            self.by_text.insert(text.to_vec(), mask.to_vec());
        }
    }

    fn apply(&self, text: &str) -> String {
        let units: Vec<u16> = text.encode_utf16().collect();
        if let Some(mask) = self.by_text.get(&units) {
            return String::from_utf16_lossy(mask);
        }
        let masked = lines(&units).map(|line| self.by_text.get(line).map_or(line, Vec::as_slice));
        String::from_utf16_lossy(&masked.collect::<Vec<_>>().join(&NEWLINE))
    }
}

fn lines(text: &[u16]) -> impl Iterator<Item = &[u16]> {
    text.split(|unit| *unit == NEWLINE)
}

fn is_distinctive(text: &[u16]) -> bool {
    text.iter()
        .skip_while(|unit| **unit <= u16::from(b' '))
        .nth(COPIED_LINE_BYTES_MIN - 1)
        .is_some()
}

fn rewritten(changes: &[TextChange], mask: impl Fn(&str) -> String) -> Vec<TextChange> {
    changes.iter().map(|(from, to, text)| (*from, *to, mask(text))).collect()
}
