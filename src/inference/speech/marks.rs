//! Finds speech that gave no words, and marks it and doubtful words in a transcript.

pub use greenroom_insight::DOUBT_MARK;

use super::{GAP_TEXT, Passage, TranscribedWord, Transcription};

/// Less speech than this between two words is a filler or a breath, which models leave out.
const SKIPPED_SECONDS_MIN: f64 = 0.8;

/// Several shorter sounds, such as a breath and a rustle, must add up to this. It is about a second
/// without the margins of their spans.
const SCATTERED_SECONDS_MIN: f64 = 1.4;

/// How far a word may reach beyond its timestamps.
const WORD_MARGIN_SECONDS: f64 = 0.2;

/// A transcription with the model's doubts.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Recognition {
    /// The text and words, without marks.
    pub transcription: Transcription,
    /// The indices of the doubtful words, in order.
    pub doubtful: Vec<usize>,
}

impl From<Transcription> for Recognition {
    fn from(transcription: Transcription) -> Recognition {
        Recognition::new(transcription, Vec::new())
    }
}

impl Recognition {
    /// What any transcriber wrote, without the sounds of a stammer, and with years in digits.
    pub(super) fn new(transcription: Transcription, doubtful: Vec<usize>) -> Recognition {
        super::years::in_digits(super::stammer::remove(Recognition { transcription, doubtful }))
    }

    /// Replaces each word, in the text too. The time of one that is left out goes to the next.
    pub(super) fn rewrite(self, replace: impl Fn(&[&str]) -> Vec<Option<String>>) -> Recognition {
        let Recognition { mut transcription, doubtful: was_doubtful } = self;
        let text = replace(&Vec::from_iter(transcription.text.split(' ')));
        let texts = replace(&Vec::from_iter(transcription.words.iter().map(|it| it.text.as_str())));

        let mut words: Vec<TranscribedWord> = Vec::new();
        let mut doubtful = Vec::new();
        let mut began_s = None;
        for (n, (word, text)) in transcription.words.iter().zip(texts).enumerate() {
            let from_s = *began_s.get_or_insert(word.from_s);
            let Some(text) = text else { continue };
            doubtful.extend(was_doubtful.contains(&n).then_some(words.len()));
            words.push(TranscribedWord { text, from_s, to_s: word.to_s });
            began_s = None;
        }
        if let Some((last, end)) = words.last_mut().zip(transcription.words.last()) {
            last.to_s = end.to_s;
        }

        transcription.text = Vec::from_iter(text.into_iter().flatten()).join(" ");
        transcription.words = words;
        Recognition { transcription, doubtful }
    }

    /// The transcription with [`DOUBT_MARK`] after each doubtful word.
    pub fn marked(self) -> Transcription {
        let Recognition { mut transcription, doubtful } = self;
        let starts = transcription.word_starts();
        for n in doubtful.into_iter().rev() {
            let Some(Some(start)) = starts.get(n) else { continue };
            let word = &mut transcription.words[n].text;
            let end = word.trim_end_matches(|c| ".,;:!?…\"”»)。、？！，".contains(c)).len();
            if end > 0 {
                word.insert_str(end, DOUBT_MARK);
                transcription.text.insert_str(start + end, DOUBT_MARK);
            }
        }
        transcription
    }
}

impl Passage {
    /// The spans before, between and after some words that have at least this much speech. All
    /// times are seconds since the stream began.
    pub(super) fn speech_outside(
        &self,
        words: impl Iterator<Item = (f64, f64)>,
        seconds_min: f64,
    ) -> Vec<(f64, f64)> {
        let (starts, ends): (Vec<f64>, Vec<f64>) = words.unzip();
        let between = [0.0].into_iter().chain(ends).zip(starts.into_iter().chain([f64::INFINITY]));
        let skipped = |times: (f64, f64)| {
            let spans = self.speech_within(times);
            let seconds: f64 = spans.iter().map(|(from, to)| to - from).sum();
            (seconds >= seconds_min).then_some((spans.first()?.0, spans.last()?.1))
        };
        between.filter_map(skipped).collect()
    }

    fn speech_within(&self, (after, before): (f64, f64)) -> Vec<(f64, f64)> {
        let clip = |time: f64| (self.from_s + time).max(after).min(before);
        let spans = self.voiced.iter().map(|(from, to)| (clip(*from), clip(*to)));
        spans.filter(|(from, to)| from < to).collect()
    }

    /// Whether there are only a few short sounds between these times.
    fn is_scattered(&self, times: (f64, f64)) -> bool {
        let lengths = Vec::from_iter(self.speech_within(times).iter().map(|(from, to)| to - from));
        lengths.iter().all(|seconds| *seconds < SKIPPED_SECONDS_MIN)
            && lengths.iter().sum::<f64>() < SCATTERED_SECONDS_MIN
    }
}

impl Transcription {
    /// The spans of a passage's speech that gave no words, in seconds since the stream began.
    pub fn gaps(&self, passage: &Passage) -> Vec<(f64, f64)> {
        let mut gaps = self.possible_gaps(passage);
        gaps.retain(|gap| self.words.is_empty() || !passage.is_scattered(*gap));
        gaps
    }

    /// The gaps, and the sounds that are worth a second attempt but not a mark.
    pub(super) fn possible_gaps(&self, passage: &Passage) -> Vec<(f64, f64)> {
        if self.words.is_empty() {
            return Vec::from_iter(self.is_gap(passage).then(|| passage.speech_span()));
        }
        let reach = |word: &TranscribedWord| {
            (word.from_s - WORD_MARGIN_SECONDS, word.to_s + WORD_MARGIN_SECONDS)
        };
        passage.speech_outside(self.words.iter().map(reach), SKIPPED_SECONDS_MIN)
    }

    /// Adds [`GAP_TEXT`] to the text and the words, for one of its [`Self::gaps`].
    pub fn mark_gap(&mut self, (from_s, to_s): (f64, f64)) {
        let n = self.words.partition_point(|word| word.from_s < from_s);
        match self.word_starts().into_iter().skip(n).flatten().next() {
            Some(start) => self.text.insert_str(start, &format!("{GAP_TEXT} ")),
            None => self.text = format!("{} {GAP_TEXT}", self.text).trim_start().to_owned(),
        }
        self.words.insert(n, TranscribedWord { text: GAP_TEXT.to_owned(), from_s, to_s });
    }

    /// Where each word begins in the text, if it is there.
    fn word_starts(&self) -> Vec<Option<usize>> {
        let mut searched = 0;
        let start = |word: &TranscribedWord| {
            let start = searched + self.text[searched..].find(&word.text)?;
            searched = start + word.text.len();
            Some(start)
        };
        self.words.iter().map(start).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn transcription(text: &str, starts: &[f64]) -> Transcription {
        let word = |(text, from_s): (&str, &f64)| TranscribedWord {
            text: text.to_owned(),
            from_s: *from_s,
            to_s: from_s + 0.5,
        };
        let words = text.split(' ').zip(starts).map(word).collect();
        Transcription { text: text.to_owned(), words, ..Transcription::default() }
    }

    #[test]
    fn skipped_speech_is_a_gap_at_any_place_and_a_pause_is_none() {
        let passage =
            Passage { samples: Vec::new(), from_s: 10.0, voiced: vec![(0.0, 7.0), (12.0, 16.0)] };
        for (text, starts, expected) in [
            ("So we won.", &[12.0, 16.4, 22.0][..], "_ So _ we won. _"),
            ("No word times.", &[], "No word times."),
            ("", &[], "_"),
        ] {
            let mut heard = transcription(text, starts);
            heard.gaps(&passage).into_iter().for_each(|gap| heard.mark_gap(gap));
            assert_eq!(heard.text, expected.replace('_', GAP_TEXT));
            assert!(heard.words.is_sorted_by(|a, b| a.to_s <= b.from_s));
            assert_eq!(heard.gaps(&passage), []);
        }
    }

    #[test]
    fn two_short_sounds_are_no_gap_but_three_are() {
        let voiced = vec![(0.0, 0.5), (1.0, 1.5), (2.0, 2.5), (3.0, 3.5)];
        let passage = Passage { voiced, ..Passage::default() };
        assert_eq!(transcription("We won.", &[2.0, 3.0]).gaps(&passage), []);
        assert_eq!(transcription("Won.", &[3.0]).gaps(&passage), [(0.0, 2.5)]);
    }

    #[test]
    fn a_doubtful_word_is_marked_before_its_punctuation() {
        let transcription = transcription("Zoë can, can C++?", &[0.0, 1.0, 2.0, 3.0]);
        let marked = Recognition { transcription, doubtful: vec![0, 2, 3] }.marked();
        assert_eq!(marked.text, "Zoë[?] can, can[?] C++[?]?");
        assert!(marked.text.split(' ').eq(marked.words.iter().map(|word| &word.text)));
    }
}
