//! Splits an answer at every sentence and evidence boundary, so that overlapping spans can be
//! shown.

use greenroom_domain::interviews::analysis::{Analysis, Evidence, Sentence};

/// A piece of the answer, with the rules that cover all of it.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct MarkedText<'a> {
    /// The text.
    pub(super) text: &'a str,
    /// Rule ids, each once; empty for plain words.
    pub(super) rules: Vec<&'a str>,
}

/// A sentence, or the text between two.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct SentencePieces<'a> {
    /// `None` for text between sentences.
    pub(super) sentence: Option<&'a Sentence>,
    /// In reading order, without gaps.
    pub(super) pieces: Vec<MarkedText<'a>>,
}

/// A text whose offsets count code points.
#[derive(Debug)]
pub(super) struct CodePointIndex<'a> {
    text: &'a str,
    /// The byte offset of each code point, and of the end.
    starts: Vec<usize>,
}

impl<'a> CodePointIndex<'a> {
    /// Indexes a text once, so that slicing is fast.
    pub(super) fn new(text: &'a str) -> CodePointIndex<'a> {
        let mut starts: Vec<usize> = text.char_indices().map(|(at, _)| at).collect();
        starts.push(text.len());
        CodePointIndex { text, starts }
    }

    /// The text between two code point offsets, clamped to its length.
    pub(super) fn slice(&self, from: u32, to: u32) -> &'a str {
        let end = self.end();
        let (from, to) = (from.min(end), to.min(end));
        if from >= to {
            return "";
        }
        &self.text[self.starts[from as usize]..self.starts[to as usize]]
    }

    fn end(&self) -> u32 {
        u32::try_from(self.starts.len() - 1).unwrap_or(u32::MAX)
    }
}

/// Splits the whole answer; the pieces concatenate to the original text.
pub(super) fn cut<'a>(text: &'a str, analysis: &'a Analysis) -> Vec<SentencePieces<'a>> {
    let points = CodePointIndex::new(text);
    let end = points.end();
    let mut sentences: Vec<&Sentence> = analysis.sentences.iter().collect();
    sentences.sort_by_key(|sentence| sentence.from);
    let mut marks: Vec<&Evidence> =
        analysis.signals.values().flat_map(|signal| &signal.evidence).collect();
    marks.sort_by_key(|mark| mark.from);
    // Parts come in reading order, so each mark is opened and closed once.
    let mut marks = marks.into_iter().peekable();
    let mut open: Vec<&Evidence> = Vec::new();
    let mut part = |sentence, from, to| {
        open.retain(|mark| mark.to > from);
        open.extend(std::iter::from_fn(|| marks.next_if(|mark| mark.from < to)));
        part(sentence, &points, from, to, &open)
    };
    let mut parts = Vec::new();
    let mut at = 0;
    for sentence in sentences {
        let (from, to) = (sentence.from.max(at), sentence.to.min(end));
        if from >= to {
            continue;
        }
        if at < from {
            parts.push(part(None, at, from));
        }
        parts.push(part(Some(sentence), from, to));
        at = to;
    }
    if at < end {
        parts.push(part(None, at, end));
    }
    parts
}

fn part<'a>(
    sentence: Option<&'a Sentence>,
    points: &CodePointIndex<'a>,
    from: u32,
    to: u32,
    marks: &[&'a Evidence],
) -> SentencePieces<'a> {
    let inside: Vec<_> = marks.iter().filter(|mark| mark.from < to && mark.to > from).collect();
    let mut edges = vec![from, to];
    for mark in &inside {
        edges.push(mark.from.max(from));
        edges.push(mark.to.min(to));
    }
    edges.sort_unstable();
    edges.dedup();
    let pieces = edges.windows(2).map(|edge| {
        let covers = inside.iter().filter(|mark| mark.from <= edge[0] && mark.to >= edge[1]);
        let mut rules: Vec<&str> = covers.map(|mark| mark.rule.as_str()).collect();
        rules.sort_unstable();
        rules.dedup();
        MarkedText { text: points.slice(edge[0], edge[1]), rules }
    });
    SentencePieces { sentence, pieces: pieces.collect() }
}
