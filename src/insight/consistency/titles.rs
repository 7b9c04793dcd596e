//! Contradictions in job titles: a rank far above the CV's at that employer, or a licensed
//! profession that the CV lacks.

use std::collections::BTreeMap;
use std::ops::Range;

use super::super::cv::job_titles::is_occupation;
use super::super::cv::parser::CareerEntry;
use super::super::text::lexicon::{WordClass, WordList};
use super::super::text::{Document, Punctuation};
use super::Clash;
use super::employer_index::employer;
use super::topic_words::{is_loose, names};

/// Titles by the names of their employers.
#[derive(Debug, Default)]
pub(super) struct JobTitles(BTreeMap<u32, Vec<JobTitle>>);

#[derive(Clone, Debug)]
struct JobTitle {
    /// `None` if the CV gives no title.
    rank: Option<i64>,
    licensed: Vec<String>,
    span: (u32, u32),
}

const TOP: WordList = WordList::of("director president ceo cto cfo coo partner founder owner vp");
const HEAD: WordList = WordList::of("head chief manager captain principal");
const LEAD: WordList = WordList::of(
    "lead leader supervisor foreman senior coordinator chargehand charge ward sous master",
);
const BELOW: WordList = WordList::of("assistant deputy vice acting associate");
const NEW: WordList = WordList::of("intern trainee apprentice junior student");

const LICENSED: WordList = WordList::of(
    "solicitor lawyer barrister judge doctor physician surgeon dentist pharmacist notary pilot",
);

/// Words that mark a title as temporary.
const TEMPORARY: WordList = WordList::of(
    "while instead ill sick leave months weeks temporary temporarily interim acting shift",
);

/// Maximum words in a title, and between it and its employer.
const WORDS: usize = 6;

/// Lines of an entry searched for further titles, and the maximum words in such a line.
const TITLES_BELOW: usize = 6;
const TITLE_WORDS: usize = 4;

/// Titles this many ranks apart are not synonyms.
const RANK_DISTANCE_MIN: i64 = 2;

impl JobTitles {
    pub(super) fn of_cv(document: &Document, stints: &[CareerEntry]) -> JobTitles {
        let mut found = JobTitles::default();
        for stint in stints {
            let place = stint.place.clone();
            let mut title = match stint.role.clone() {
                Some(words) => title(document, words, place.clone()),
                None => JobTitle {
                    rank: None,
                    licensed: Vec::new(),
                    span: document.span(place.clone()),
                },
            };
            // "2012 - Present / Head Chef / Line Cook": several titles under one period.
            let next = stints.iter().map(|other| other.place.start);
            let next = next.filter(|start| *start >= place.end).min();
            let lines = document.sentences.iter().skip_while(|line| line.start < place.start);
            let lines = lines.take_while(|line| next.is_none_or(|next| line.start < next));
            for line in lines.take(TITLES_BELOW).filter(|line| line.len() <= TITLE_WORDS) {
                let below = self::title(document, line.clone(), place.clone());
                title.rank = title.rank.max(below.rank);
                title.licensed.extend(below.licensed);
            }
            for name in employer(document, stint) {
                found.0.entry(name).or_default().push(title.clone());
            }
        }
        found
    }

    /// "I was head chef at X", "as a solicitor at X".
    pub(super) fn of_speech(document: &Document) -> JobTitles {
        let mut found = JobTitles::default();
        for at in 0..document.tokens.len() {
            let word = document.fold_at(at);
            let begins = matches!(word, "as" | "i'm")
                || matches!(word, "was" | "am" | "became" | "been")
                    && at > 0
                    && matches!(document.fold_at(at - 1), "i" | "i've");
            if !begins {
                continue;
            }
            let continues = |at: &usize| document.tokens[*at - 1].after < Punctuation::Comma;
            let near = (at + 1..document.tokens.len()).take(WORDS + 2).take_while(continues);
            let place =
                near.clone().find(|at| matches!(document.fold_at(*at), "at" | "with" | "for"));
            // "At X I was the director"
            let front = document.sentence_at(at).start;
            let fronted = matches!(document.fold_at(front), "at" | "with") && at - front < WORDS;
            let (words, place) = match place {
                Some(place) => (at + 1..place, place),
                None if fronted => (at + 1..near.last().map_or(at, |at| at + 1).max(at + 1), front),
                None => continue,
            };
            // "Hired by the manager", "never manager", "manager when my boss was ill"
            let mut sentence = document.sentence_at(at);
            let grammar = |at: usize| {
                let article = matches!(document.fold_at(at), "a" | "an" | "the" | "their" | "of");
                document.bits_at(at).any(WordClass::FUNCTION.or(WordClass::NOT)) && !article
            };
            let is_temporary = sentence.any(|at| TEMPORARY.has(document.fold_at(at)));
            if is_temporary || words.clone().any(grammar) || is_loose(document, at..at + 1) {
                continue;
            }
            let last = words
                .clone()
                .any(|at| is_occupation(document.fold_at(at)) || HEAD.has(document.fold_at(at)));
            let named = names(document, place + 1..(place + 4).min(document.tokens.len()));
            if last {
                let title = title(document, words, document.sentence_at(at));
                for name in named {
                    found.0.entry(name).or_default().push(title.clone());
                }
            }
        }
        found
    }

    pub(super) fn compare(&self, before: &JobTitles) -> Vec<Clash> {
        let clash = |(name, claimed): (&u32, &Vec<JobTitle>)| {
            let known = before.0.get(name)?;
            let best = known
                .iter()
                .map(|title| title.rank)
                .collect::<Option<Vec<i64>>>()?
                .into_iter()
                .max()?;
            let wrong = |title: &&JobTitle| {
                let licensed = title
                    .licensed
                    .iter()
                    .any(|one| known.iter().all(|known| !known.licensed.contains(one)));
                title.rank.is_some_and(|rank| rank >= best + RANK_DISTANCE_MIN) || licensed
            };
            let now = claimed.iter().find(wrong)?;
            Some(Clash { before: known[0].span, now: now.span, rule: "role.rank" })
        };
        self.0.iter().filter_map(clash).collect()
    }
}

fn title(document: &Document, words: Range<usize>, place: Range<usize>) -> JobTitle {
    // "Assistant to the director"
    let end = words
        .clone()
        .find(|at| matches!(document.fold_at(*at), "to" | "of" | "for"))
        .unwrap_or(words.end);
    let own = || (words.start..end).map(|at| document.fold_at(at));
    let has = |list: &WordList| own().any(|word| list.has(word));
    let rank = match () {
        () if has(&NEW) => 0,
        () if has(&TOP) => 4,
        () if has(&HEAD) => 3,
        () if has(&LEAD) => 2,
        () => 1,
    };
    let licensed = own().filter(|word| LICENSED.has(word)).map(str::to_owned).collect();
    JobTitle {
        rank: Some((rank - i64::from(has(&BELOW))).max(0)),
        licensed,
        span: document.span(place),
    }
}
