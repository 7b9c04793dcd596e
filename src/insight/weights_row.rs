//! Reads one row of a weights file: a name and integers, separated by tabs.
//!
//! The first analysis after a start waits for over a million of these integers. Reading them in one
//! pass over the bytes is several times as fast as `split` and `parse`, above all in the quick build.

/// The longest row is a word's rarity followed by its embedding.
const WEIGHTS_MAX: usize = 33;

/// A name with its weights.
pub(crate) struct WeightsRow<'a> {
    pub(crate) name: &'a str,
    weights: [i64; WEIGHTS_MAX],
    count: usize,
}

impl<'a> WeightsRow<'a> {
    /// Returns `None` if a weight is not an integer, or if there are too many.
    pub(crate) fn parse(line: &'a str) -> Option<WeightsRow<'a>> {
        let mut rest = line.as_bytes();
        while let [byte, after @ ..] = rest
            && *byte != b'\t'
        {
            rest = after;
        }
        let (name, _) = line.split_at(line.len() - rest.len());

        let mut row = WeightsRow { name, weights: [0; WEIGHTS_MAX], count: 0 };
        while let [b'\t', cell @ ..] = rest
            && row.count < WEIGHTS_MAX
        {
            let Some((weight, after)) = leading_integer(cell) else { break };
            row.weights[row.count] = weight;
            row.count += 1;
            rest = after;
        }
        if rest.is_empty() { Some(row) } else { None }
    }

    pub(crate) fn weights(&self) -> &[i64] {
        self.weights.split_at(self.count).0
    }
}

/// The integer at the start of these bytes, and what follows it. It reads at most 18 digits, which
/// cannot overflow.
fn leading_integer(bytes: &[u8]) -> Option<(i64, &[u8])> {
    let (sign, mut rest) = match bytes {
        [b'-', digits @ ..] => (-1, digits),
        [b'+', digits @ ..] => (1, digits),
        digits => (1, digits),
    };

    let mut value = 0;
    let mut digits = 0;
    while let [digit @ b'0'..=b'9', after @ ..] = rest
        && digits < 18
    {
        value = value * 10 + i64::from(*digit - b'0');
        digits += 1;
        rest = after;
    }
    if digits == 0 { None } else { Some((sign * value, rest)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_has_the_name_and_weights_that_split_and_parse_find() {
        let longest = format!("word{}", "\t7".repeat(WEIGHTS_MAX));
        for line in ["", "outline 4", "\t5", "größe 2\t0\t-41\t+007\t999999999999999999", &longest]
        {
            let mut cells = line.split('\t');
            let row = WeightsRow::parse(line).unwrap();

            assert_eq!(Some(row.name), cells.next());
            let expected: Vec<i64> = cells.map(|cell| cell.parse().unwrap()).collect();
            assert_eq!(row.weights(), expected);
        }
    }

    #[test]
    fn a_row_with_an_invalid_weight_or_too_many_is_refused() {
        let too_many = "\t7".repeat(WEIGHTS_MAX + 1);
        let too_large = format!("\t{}", "9".repeat(19));
        for line in ["a\t", "a\t-", "a\t1\t\t2", "a\t1.5", "a\t1 ", "a\tx", &too_many, &too_large] {
            assert!(WeightsRow::parse(line).is_none(), "{line:?}");
        }
    }
}
