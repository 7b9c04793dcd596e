//! Removes Markdown's inline formatting, and the blanks of a form.

/// The level of a Markdown heading, or 0, and its text.
pub(super) fn heading(line: &str) -> (usize, &str) {
    let rest = line.trim_start_matches('#');
    if rest.starts_with(' ') { (line.len() - rest.len(), rest.trim_start()) } else { (0, line) }
}

/// A text without bold type and links.
pub(super) fn plain(text: &str) -> String {
    // A single pair of asterisks is code, as in `**kwargs`.
    let has_bold = text.matches("**").count() > 1;
    let text = if has_bold { text.replace("**", "") } else { text.to_owned() };

    let mut plain = String::new();
    let mut rest = text.as_str();
    while let Some((before, label, after)) = link(rest) {
        plain.extend([before, label]);
        rest = after;
    }
    plain.push_str(rest);

    // Exports escape the full stop of a number.
    if plain.starts_with(char::is_numeric) {
        plain = plain.replacen("\\. ", ". ", 1);
    }
    unwrapped(plain.trim()).to_owned()
}

/// The text before the first link, its label, and the text after it.
fn link(text: &str) -> Option<(&str, &str, &str)> {
    let (start, end) = text.split_once("](")?;
    let (before, label) = start.rsplit_once('[')?;
    let (target, after) = end.split_once(')')?;
    target.contains(['#', '/', '.']).then_some((before, label, after))
}

/// A text without the italics or quotes around all of it, or a line to write on after it.
pub(super) fn unwrapped(mut text: &str) -> &str {
    if text.ends_with("___") {
        text = text.trim_end_matches(['_', ' ', '\t']);
    }

    let pairs = [("__", "__"), ("*", "*"), ("_", "_"), ("\"", "\""), ("“", "”"), ("„", "“")];
    for (open, close) in pairs {
        let inner = text.strip_prefix(open).and_then(|rest| rest.strip_suffix(close));
        text = inner.filter(|inner| inner.contains(' ') && !inner.contains(close)).unwrap_or(text);
    }
    text.trim()
}

/// The text after the bold words with which an item starts.
pub(super) fn after_bold(line: &str) -> Option<&str> {
    let (before, rest) = line.split_once("**")?;
    let (_, after) = rest.split_once("**")?;
    (!before.contains(char::is_alphabetic)).then_some(after.trim())
}
