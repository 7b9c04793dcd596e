//! Limits the nesting of TOML before it is parsed.
//!
//! The parser limits brackets and dotted keys separately, so together they reach thousands of
//! levels, and reading or dropping such a value overflows the stack.

use toml_parser::Source;
use toml_parser::lexer::TokenKind;

/// The levels of one key or table header. Kits, calibrations and settings have at most five.
const DEPTH_MAX: usize = 32;

/// The first line that is nested too deeply, if there is one.
pub fn too_deep(text: &str) -> Option<usize> {
    // For each open bracket: the token that closes it, and the depth inside it.
    let mut open: Vec<(TokenKind, usize)> = Vec::new();
    let mut depth = 0;
    for token in Source::new(text).lex() {
        let enclosing = open.last().map_or(0, |(_, depth)| *depth);
        match token.kind() {
            TokenKind::Dot => depth += 1,
            TokenKind::LeftSquareBracket => {
                depth += 1;
                open.push((TokenKind::RightSquareBracket, depth));
            }
            TokenKind::LeftCurlyBracket => {
                depth += 1;
                open.push((TokenKind::RightCurlyBracket, depth));
            }
            TokenKind::Comma => depth = enclosing,
            TokenKind::Newline if open.is_empty() => depth = 0,
            kind => drop(open.pop_if(|(closing, _)| *closing == kind)),
        }
        if depth > DEPTH_MAX {
            return Some(1 + text[..token.span().start()].matches('\n').count());
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn depth(value: &toml::Value) -> usize {
        let inner = match value {
            toml::Value::Array(items) => items.iter().map(depth).max(),
            toml::Value::Table(table) => table.values().map(depth).max(),
            _ => return 0,
        };
        1 + inner.unwrap_or(0)
    }

    #[test]
    fn long_lists_and_dots_in_strings_are_not_nesting() {
        let list = format!("a = [{}]\n", "{ b.c = [1.5, 2.5] },\n".repeat(100));
        let prose = format!("# {0}\nd = '{0}'\n", "[{.".repeat(100));
        assert_eq!(too_deep(&format!("{list}{prose}{}", "[[e.f]]\ng.h = 1\n".repeat(100))), None);
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        #[test]
        fn a_value_is_refused_exactly_if_it_is_too_deep(
            levels in prop::collection::vec((any::<bool>(), 0..6_usize), 0..20),
        ) {
            let value = levels.iter().fold("true".to_owned(), |inner, (is_list, dots)| {
                if *is_list {
                    format!("[0.5,\n{inner}]")
                } else {
                    format!("{{ z = 1, {}k = {inner} }}", "k.".repeat(*dots))
                }
            });
            let text = format!("a = {value}");
            let parsed: toml::Table = toml::from_str(&text).unwrap();
            let depth = depth(&parsed["a"]);
            // The dot of a number counts as one more level.
            prop_assume!(depth != DEPTH_MAX);
            prop_assert_eq!(too_deep(&text).is_some(), depth > DEPTH_MAX);
        }
    }
}
