//! Classifies the separator between two words of a CV.

use std::fmt;

/// A kind of separator, from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    Space,
    Joint,
    Stop,
    Comma,
    Bracket,
    Dash,
    Colon,
    Cell,
    Line,
    Blank,
}

impl Gap {
    pub(super) const ALL: [Gap; 10] = [
        Gap::Space,
        Gap::Joint,
        Gap::Stop,
        Gap::Comma,
        Gap::Bracket,
        Gap::Dash,
        Gap::Colon,
        Gap::Cell,
        Gap::Line,
        Gap::Blank,
    ];

    pub(super) fn of(between: &[char]) -> Gap {
        let lines = between.iter().filter(|c| **c == '\n').count();
        let has = |marks: &str| between.iter().any(|c| marks.contains(*c));
        let is_spaced = |mark: char| between.windows(3).any(|three| three == [' ', mark, ' ']);
        match () {
            () if lines > 1 => Gap::Blank,
            () if lines == 1 => Gap::Line,
            () if is_spaced(' ') || is_spaced('/') || has("\t|·•@▪◦♦・∙⋅●│") => {
                Gap::Cell
            }
            () if has(":") => Gap::Colon,
            () if is_spaced('-') || has("–—") => Gap::Dash,
            () if has("()[]") => Gap::Bracket,
            () if has(",;") => Gap::Comma,
            () if has(".!?") => Gap::Stop,
            () if between == [' '] => Gap::Space,
            () => Gap::Joint,
        }
    }

    /// Whether it splits a line into parts.
    pub(super) fn parts(self) -> bool {
        self >= Gap::Comma
    }
}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const NAMES: [&str; Gap::ALL.len()] = [
            "space", "joint", "stop", "comma", "bracket", "dash", "colon", "cell", "line", "blank",
        ];
        f.write_str(NAMES[*self as usize])
    }
}
