//! SentencePiece's precompiled normalisation table: a double-array trie (Darts) from byte sequences
//! to their replacements, mostly Unicode NFKC.
//!
//! **Invariant:** a damaged table gives wrong text at worst; every index is checked.

/// The table. The default one replaces nothing.
#[derive(Debug, Default)]
pub(super) struct Charsmap {
    units: Vec<u32>,
    /// Replacements, each ended by a NUL.
    replacements: String,
}

/// The longest replacement in NFKC has 33 bytes.
const REPLACEMENT_BYTES_MAX: usize = 64;

impl Charsmap {
    /// Parses the trie's size in bytes, the trie, and the replacements.
    pub(super) fn parse(bytes: &[u8]) -> Option<Charsmap> {
        let (size, rest) = bytes.split_first_chunk()?;
        let (trie, replacements) = rest.split_at_checked(u32::from_le_bytes(*size) as usize)?;
        let replacements = String::from_utf8(replacements.to_vec()).ok()?;
        let units = trie.as_chunks().0.iter().map(|unit| u32::from_le_bytes(*unit)).collect();
        let bounded = replacements.split('\0').all(|text| text.len() <= REPLACEMENT_BYTES_MAX);
        bounded.then_some(Charsmap { units, replacements })
    }

    /// Replaces the longest match at each position.
    pub(super) fn normalise(&self, text: &str) -> String {
        let mut out = String::with_capacity(text.len());
        let mut rest = text;
        while let Some(first) = rest.chars().next() {
            let unchanged = (first.len_utf8(), &rest[..first.len_utf8()]);
            let (length, replacement) = self.longest_match(rest).unwrap_or(unchanged);
            out.push_str(replacement);
            rest = &rest[length..];
        }
        out
    }

    fn longest_match(&self, text: &str) -> Option<(usize, &str)> {
        let offset = |unit: u32| ((unit >> 10) << ((unit & 1 << 9) >> 6)) as usize;
        let mut node = offset(*self.units.first()?);
        let mut found = None;
        for (length, byte) in (1..=REPLACEMENT_BYTES_MAX).zip(text.bytes()) {
            node ^= usize::from(byte);
            let is_child = |unit: &&u32| **unit & (1 << 31 | 0xff) == u32::from(byte);
            let Some(unit) = self.units.get(node).filter(is_child) else { break };
            node ^= offset(*unit);
            if unit & 1 << 8 != 0 && text.is_char_boundary(length) {
                let start = self.units.get(node)? & !(1 << 31);
                found = Some((length, self.replacements.get(start as usize..)?));
            }
        }
        let (length, replacement) = found?;
        Some((length, replacement.split('\0').next()?))
    }
}
