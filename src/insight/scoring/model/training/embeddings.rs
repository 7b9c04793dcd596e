//! Trains the topic embeddings, so that a question's words and its answer's words lie close
//! together.

use std::collections::{BTreeMap, HashMap};

use super::ridge_regression::{SparseRow, canonical_correlation};
use super::{FOLDS, ParsedExample, write_line};
use crate::scoring::model::embeddings::{Embedding, EmbeddingTable, TopicModel, stems};
use crate::scoring::model::features::log2;
use crate::text::Document;

/// Words in fewer texts are noise.
const SEEN_MIN: usize = 8;

/// The vocabulary of one side: questions or answers.
struct WordEmbeddings {
    /// Each stem with its rarity and embedding.
    led: Vec<(u32, i64, Embedding)>,
    /// The mean embedding of a text.
    usual: Embedding,
}

/// Writes the embeddings trained on all pairs, and returns one set per held-out fold.
pub(super) fn learn(known: &[ParsedExample<'_>], file: &mut String) -> Vec<TopicModel> {
    let mut names: HashMap<u32, &str> = HashMap::new();
    for document in known.iter().flat_map(|known| [&known.question, &known.answer]) {
        for token in &document.tokens {
            let word = document.fold(token);
            let name = names.entry(token.stem).or_insert(word);
            *name = word.min(*name);
        }
    }
    for (section, words) in ["asked", "told"].into_iter().zip(pairs(known, None)) {
        file.push_str(&format!("[{section}]\n"));
        write_line(file, "", words.usual);
        let mut lines: Vec<(&str, i64, Embedding)> =
            words.led.into_iter().map(|(stem, rare, place)| (names[&stem], rare, place)).collect();
        lines.sort_unstable();
        for (name, rare, place) in lines {
            write_line(file, name, [rare].into_iter().chain(place));
        }
    }
    let without = |fold| {
        let [asked, answers] = pairs(known, Some(fold)).map(WordEmbeddings::side);
        TopicModel { asked, answers }
    };
    (0..FOLDS).map(without).collect()
}

/// Trains the embeddings of question words and answer words.
fn pairs(known: &[ParsedExample<'_>], without: Option<u64>) -> [WordEmbeddings; 2] {
    let counts = |known: &&ParsedExample<'_>| {
        known.row.measures_precision
            && known.row.answered != "declined"
            && Some(known.fold) != without
    };
    let all: Vec<&ParsedExample<'_>> = known.iter().filter(counts).collect();
    let (asked, asked_rows) = rows(all.iter().map(|known| &known.question));
    let (answers, answer_rows) = rows(all.iter().map(|known| &known.answer));
    let [by_asked, by_answer] =
        canonical_correlation([&asked_rows, &answer_rows], [asked.len(), answers.len()]);
    [(asked, by_asked), (answers, by_answer)].map(|(words, (places, usual))| {
        let led = words.into_iter().zip(places);
        WordEmbeddings {
            led: led.map(|((stem, rare), place)| (stem, rare, place)).collect(),
            usual,
        }
    })
}

/// The sufficiently frequent stems with their rarity, and each text as a sparse row over them.
fn rows<'a>(
    documents: impl Iterator<Item = &'a Document>,
) -> (Vec<(u32, i64)>, Vec<SparseRow<i64>>) {
    let texts: Vec<Vec<u32>> = documents.map(|document| stems(&document.tokens)).collect();
    let mut seen: BTreeMap<u32, usize> = BTreeMap::new();
    texts.iter().flatten().for_each(|stem| *seen.entry(*stem).or_default() += 1);
    seen.retain(|_, count| *count >= SEEN_MIN);
    let rare = |count| log2(texts.len()) - log2(count);
    let words: Vec<(u32, i64)> =
        seen.into_iter().map(|(stem, count)| (stem, rare(count))).collect();
    let place = |stem: &u32| {
        let column = words.binary_search_by_key(stem, |(known, _)| *known).ok()?;
        Some((column, words[column].1))
    };
    let rows = texts.iter().map(|text| text.iter().filter_map(place).collect()).collect();
    (words, rows)
}

impl WordEmbeddings {
    fn side(self) -> EmbeddingTable {
        let mut side = EmbeddingTable::default();
        side.usual = self.usual;
        self.led.into_iter().for_each(|(stem, rare, place)| side.add(stem, rare, place));
        side
    }
}
