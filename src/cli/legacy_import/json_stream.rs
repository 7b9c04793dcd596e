//! Streams the entries of one large JSON object, tolerating invalid entries.
//!
//! A normal parser stops at the first error, and the legacy stores contain some. This scanner only
//! finds where each entry ends, keeps at most one row's size limit in memory, and leaves parsing to
//! `serde_json`.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};

use greenroom_domain::limit::import as limit;
use serde::de::DeserializeOwned;

use super::json_repair::repair;
use crate::exit::CliError;
use crate::sudo_hint;

/// A streaming reader of a store's entries.
pub(super) struct StoreScanner<R = File> {
    from: BufReader<R>,
    path: PathBuf,
    read: u64,
    line: u64,
    position: ScanPosition,
    allow_truncated: bool,
}

/// One entry.
pub(super) struct ScannedEntry {
    /// The entry's key, or why it is invalid.
    pub(super) name: Result<String, String>,
    /// The entry's JSON text, or why it cannot be imported.
    pub(super) value: Result<Vec<u8>, String>,
    /// The line on which it starts.
    pub(super) line: u64,
}

/// The scanner's position in the object.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ScanPosition {
    Before,
    AtFirst,
    Within,
    Behind,
}

/// A buffer that only counts the bytes beyond its limit.
struct CappedBuffer {
    bytes: Vec<u8>,
    length: usize,
    capacity: usize,
    /// The maximum nesting depth.
    depth: u64,
}

/// Parses an entry's JSON text, repairing it if necessary.
pub(super) fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    // Most entries are valid and need only one pass.
    let read = serde_json::from_slice(bytes).or_else(|_| serde_json::from_slice(&repair(bytes)));
    read.map_err(|error| {
        let words = error.to_string();
        // Drop the position, so that equal reasons are grouped in the report.
        let reason = words.split(" at line ").next().unwrap_or_default();
        format!("it is not valid JSON: {reason}")
    })
}

/// The error for a file that cannot be opened or read.
pub(super) fn unreadable(path: &Path, error: &io::Error) -> CliError {
    let wrong = CliError::refused(format!("cannot read {}", path.display())).why(error.to_string());
    match sudo_hint::copy_command(path) {
        Some(line) => wrong.next(line),
        None => wrong,
    }
}

impl StoreScanner {
    /// Opens a store. With `allow_truncated`, a truncated store ends with an error entry.
    pub(super) fn open(path: &Path, allow_truncated: bool) -> Result<StoreScanner, CliError> {
        let file = File::open(path).map_err(|error| unreadable(path, &error))?;
        Ok(StoreScanner { allow_truncated, ..StoreScanner::of(file, path) })
    }
}

impl<R: Read> StoreScanner<R> {
    fn of(from: R, path: &Path) -> StoreScanner<R> {
        let (from, path) = (BufReader::with_capacity(64 << 10, from), path.to_owned());
        StoreScanner {
            from,
            path,
            read: 0,
            line: 1,
            position: ScanPosition::Before,
            allow_truncated: false,
        }
    }

    /// How many bytes were read.
    pub(super) fn read(&self) -> u64 {
        self.read
    }

    /// The next entry; `None` after the last.
    pub(super) fn row(&mut self) -> Result<Option<ScannedEntry>, CliError> {
        let row = self.entry();
        if row.is_err() && self.allow_truncated && self.breaks_off()? {
            self.position = ScanPosition::Behind;
            let why = || "the store is truncated here".to_owned();
            return Ok(Some(ScannedEntry { name: Err(why()), value: Err(why()), line: self.line }));
        }
        row
    }

    /// Whether the file ends before the closing brace.
    fn breaks_off(&mut self) -> Result<bool, CliError> {
        Ok(matches!(self.position, ScanPosition::AtFirst | ScanPosition::Within)
            && self.peek()?.is_none())
    }

    fn entry(&mut self) -> Result<Option<ScannedEntry>, CliError> {
        match self.position {
            ScanPosition::Behind => return Ok(None),
            ScanPosition::Before => self.begin()?,
            ScanPosition::AtFirst | ScanPosition::Within => {}
        }
        match self.peek_token()? {
            Some(b'}') => return self.end(),
            Some(b',') if self.position == ScanPosition::Within => self.take()?,
            _ if self.position == ScanPosition::AtFirst => {}
            other => return Err(self.syntax_error(other)),
        }
        self.position = ScanPosition::Within;
        self.expect(b'"')?;
        let line = self.line;
        let mut name = CappedBuffer::up_to(limit::NAME_BYTES_MAX);
        self.text(&mut name)?;
        self.expect(b':')?;
        self.take()?;
        self.peek_token()?;
        let value = self.value()?;
        let name = if name.is_complete() {
            parse(&name.bytes)
        } else {
            Err("its name is too long".to_owned())
        };
        let value = match value.is_complete() {
            true if value.depth > limit::ROW_DEPTH_MAX => Err("it is nested too deeply".to_owned()),
            true => Ok(value.bytes),
            false => {
                Err(format!("it is longer than {} KiB, the limit for a row", value.capacity >> 10))
            }
        };
        Ok(Some(ScannedEntry { name, value, line }))
    }

    fn begin(&mut self) -> Result<(), CliError> {
        // A byte order mark, as some editors write it.
        if self.peek()? == Some(0xef) {
            for _ in 0..3 {
                self.take()?;
            }
        }
        match self.peek_token()? {
            Some(b'{') => {
                self.position = ScanPosition::AtFirst;
                self.take()
            }
            None => Err(self.no_store("it is empty; was it copied completely?")),
            Some(_) => Err(self.no_store("it does not begin with `{`, so it is not a JSON object")),
        }
    }

    /// Checks that nothing follows the closing brace.
    fn end(&mut self) -> Result<Option<ScannedEntry>, CliError> {
        self.take()?;
        self.position = ScanPosition::Behind;
        match self.peek_token()? {
            None => Ok(None),
            other => Err(self.syntax_error(other)),
        }
    }

    /// Reads up to the comma or brace that ends the entry.
    fn value(&mut self) -> Result<CappedBuffer, CliError> {
        let (mut kept, mut depth) = (CappedBuffer::up_to(limit::ROW_BYTES_MAX), 0_u64);
        loop {
            self.run(&mut kept, |byte| matches!(byte, b'"' | b'{' | b'}' | b'[' | b']' | b','))?;
            match self.peek()? {
                None => return Err(self.syntax_error(None)),
                Some(b',' | b'}') if depth == 0 => return Ok(kept),
                Some(b'"') => {
                    self.text(&mut kept)?;
                    continue;
                }
                Some(b'{' | b'[') => {
                    depth += 1;
                    kept.depth = kept.depth.max(depth);
                }
                Some(b'}' | b']') => depth = depth.saturating_sub(1),
                Some(_) => {}
            }
            self.pass(&mut kept)?;
        }
    }

    /// Reads a JSON string including its quotes.
    fn text(&mut self, kept: &mut CappedBuffer) -> Result<(), CliError> {
        self.pass(kept)?;
        loop {
            self.run(kept, |byte| matches!(byte, b'"' | b'\\'))?;
            match self.peek()? {
                None => return Err(self.syntax_error(None)),
                Some(b'\\') => {
                    self.pass(kept)?;
                    self.pass(kept)?;
                }
                Some(_) => return self.pass(kept),
            }
        }
    }

    /// Copies bytes until one matches `ends`.
    fn run(&mut self, kept: &mut CappedBuffer, ends: impl Fn(u8) -> bool) -> Result<(), CliError> {
        loop {
            let bytes = self.from.fill_buf().map_err(|error| unreadable(&self.path, &error))?;
            let length = bytes.iter().position(|byte| ends(*byte)).unwrap_or(bytes.len());
            let done = length < bytes.len() || bytes.is_empty();
            kept.add(&bytes[..length]);
            self.line += bytes[..length].iter().filter(|byte| **byte == b'\n').count() as u64;
            self.read += length as u64;
            self.from.consume(length);
            if done {
                return Ok(());
            }
        }
    }

    /// Copies one byte.
    fn pass(&mut self, kept: &mut CappedBuffer) -> Result<(), CliError> {
        kept.add(self.peek()?.as_slice());
        self.take()
    }

    /// Skips whitespace and checks that the next byte is `wanted`.
    fn expect(&mut self, wanted: u8) -> Result<(), CliError> {
        match self.peek_token()? {
            Some(byte) if byte == wanted => Ok(()),
            other => Err(self.syntax_error(other)),
        }
    }

    /// Skips whitespace and peeks at the next byte.
    fn peek_token(&mut self) -> Result<Option<u8>, CliError> {
        while let Some(b' ' | b'\t' | b'\r' | b'\n') = self.peek()? {
            self.take()?;
        }
        self.peek()
    }

    fn peek(&mut self) -> Result<Option<u8>, CliError> {
        let found = self.from.fill_buf().map(|bytes| bytes.first().copied());
        found.map_err(|error| unreadable(&self.path, &error))
    }

    /// Consumes one byte.
    fn take(&mut self) -> Result<(), CliError> {
        if let Some(byte) = self.peek()? {
            self.from.consume(1);
            self.read += 1;
            self.line += u64::from(byte == b'\n');
        }
        Ok(())
    }

    fn syntax_error(&self, found: Option<u8>) -> CliError {
        let Some(byte) = found else {
            return self.no_store(&format!("line {}: unexpected end of file", self.line)).next(
                "copy it again while the old system is stopped; if the original is also \
                 truncated, --incomplete imports the readable part",
            );
        };
        let what = format!("unexpected {:?}", char::from(byte));
        self.no_store(&format!("line {}: {what}", self.line))
    }

    fn no_store(&self, why: &str) -> CliError {
        CliError::refused(format!("{} is not a complete store", self.path.display()))
            .why(why)
            .next("copy it again while the old system is stopped")
    }
}

impl CappedBuffer {
    fn up_to(capacity: usize) -> CappedBuffer {
        CappedBuffer { bytes: Vec::new(), length: 0, capacity, depth: 0 }
    }

    fn add(&mut self, bytes: &[u8]) {
        self.length += bytes.len();
        if self.length <= self.capacity {
            self.bytes.extend_from_slice(bytes);
        }
    }

    fn is_complete(&self) -> bool {
        self.length <= self.capacity
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    type Entry = (String, Result<Value, String>);

    /// All entries, and the error that stopped the scan, if any.
    fn all(text: &[u8]) -> (Vec<Entry>, Option<String>) {
        let mut rows = StoreScanner::of(text, Path::new("store.json"));
        let mut found = Vec::new();
        loop {
            match rows.row() {
                Ok(Some(row)) => {
                    let value = row.value.and_then(|bytes| parse(&bytes));
                    found.push((row.name.unwrap_or_else(|why| why), value));
                }
                Ok(None) => {
                    assert_eq!(rows.read(), text.len() as u64);
                    assert!(rows.row().unwrap().is_none(), "the end stays the end");
                    return (found, None);
                }
                Err(error) => return (found, Some(error.to_string())),
            }
        }
    }

    #[test]
    fn streamed_entries_match_serde_json() {
        for text in [
            "{}",
            " \n{ } \n",
            r#"{"a": 1}"#,
            r#"{"a":{"b":[1,{"c":"}],"}]},"d":"\"\\","e":null , "é\n":[[],{}]}"#,
            "{\"a\" :\t[ 1 ,\r\n2 ] ,\n \"b\":\"x,y}\"}",
        ] {
            let whole: serde_json::Map<String, Value> = serde_json::from_str(text).unwrap();
            let (found, error) = all(text.as_bytes());
            assert_eq!(error, None, "{text}");
            let found: serde_json::Map<String, Value> =
                found.into_iter().map(|(name, value)| (name, value.unwrap())).collect();
            assert_eq!(found, whole, "{text}");
        }
    }

    #[test]
    fn bad_entry_does_not_affect_its_neighbours() {
        let deep = "[".repeat(100_000) + &"]".repeat(100_000);
        let long = format!("\"{}\"", "x".repeat(3 << 20));
        for (bad, why) in [
            ("NAN", "expected value"),
            ("{\"a\":}", "expected value"),
            ("", "EOF while parsing"),
            (&deep, "nested too deeply"),
            (&long, "longer than 768 KiB"),
        ] {
            let text = format!("\u{feff}{{\"a\": 1, \"bad\": {bad}, \"a\": 2}}");
            let (found, error) = all(text.as_bytes());
            assert_eq!((found.len(), error), (3, None), "{why}");
            assert_eq!((&found[0].1, &found[2].1), (&Ok(1.into()), &Ok(2.into())), "{why}");
            let message = found[1].1.clone().unwrap_err();
            assert!(message.contains(why), "{message}");
        }
        let (found, _) = all(b"{\"a\": \"\xff\xfe\", \"b\": 1}");
        assert!(found[0].1.is_err() && found[1].1.is_ok());
    }

    #[test]
    fn truncated_store_yields_complete_entries_if_allowed() {
        for (text, whole) in [
            ("{\"a\": 1, \"b\": {\"c\": ", 1),
            ("{\"a\": 1, \"b\": \"x", 1),
            ("{\"a\": 1, ", 1),
            ("{\"a\": 1", 0),
            ("{", 0),
        ] {
            let mut rows = StoreScanner::of(text.as_bytes(), Path::new("store.json"));
            rows.allow_truncated = true;
            for _ in 0..whole {
                assert!(rows.row().unwrap().unwrap().value.is_ok(), "{text}");
            }
            assert!(rows.row().unwrap().unwrap().value.is_err(), "{text}");
            assert!(rows.row().unwrap().is_none(), "{text}");
        }
        for text in ["", "[1", "{\"a\": 1,}", "{\"a\" 1"] {
            let mut rows = StoreScanner::of(text.as_bytes(), Path::new("store.json"));
            rows.allow_truncated = true;
            assert!(
                std::iter::repeat_with(|| rows.row()).take(3).any(|row| row.is_err()),
                "{text}"
            );
        }
    }

    #[test]
    fn malformed_store_reports_the_error_position() {
        for (text, why) in [
            ("", "it is empty"),
            ("\u{feff} ", "it is empty"),
            ("[1, 2]", "does not begin with `{`"),
            ("{\"a\": 1", "line 1: unexpected end of file"),
            ("{\n\"a\": 1,\n\"b\": \"x", "line 3: unexpected end of file"),
            ("{\"a\": 1,}", "unexpected '}'"),
            ("{\"a\" 1}", "unexpected '1'"),
            ("{a: 1}", "unexpected 'a'"),
            ("{\"a\": 1}{\"b\": 1}", "unexpected '{'"),
        ] {
            let message = all(text.as_bytes()).1.unwrap();
            assert!(message.contains(why), "{text}: {message}");
        }
    }
}
