//! Parses training data: answers and their labels. The bundled data is model-written and
//! model-labelled. `tests/training/answers/README.md` describes the format.

use greenroom_domain::interviews::analysis::{QuestionType, StarPart};

use crate::scoring::model::{ANSWER_OUTPUTS, GRADE, STARS};

/// The training data for the scoring models.
#[derive(Clone, Debug, Default)]
pub struct TrainingData {
    pub(super) rows: Vec<LabelledAnswer>,
    /// Questions without answers.
    pub(super) more: Vec<(QuestionType, String)>,
    pub(super) around: AugmentPhrases,
    /// Examples for the genericness model: label, question and answer.
    pub(super) vague: Vec<(bool, String, String)>,
}

/// Phrases for data augmentation.
#[derive(Clone, Debug, Default)]
pub(super) struct AugmentPhrases {
    /// Courtesies without content.
    pub(super) openings: Vec<String>,
    pub(super) closings: Vec<String>,
    /// Retractions.
    pub(super) retractions: Vec<String>,
    /// Prefaces to a question that ask nothing.
    pub(super) prefaces: Vec<String>,
    /// Additions to a question that ask for one more item, each with that item's name.
    pub(super) more: Vec<(String, String)>,
}

impl TrainingData {
    /// Adds a file of answers with the sample weight `counts`. Unless `measures_precision` is set,
    /// they are not used for thresholds, because deliberately hard examples would distort
    /// precision.
    ///
    /// # Errors
    ///
    /// Names the invalid line.
    pub fn answers(
        &mut self,
        text: &str,
        counts: usize,
        measures_precision: bool,
    ) -> Result<(), String> {
        self.rows.extend(read(text)?.into_iter().map(|row| LabelledAnswer {
            counts,
            measures_precision,
            ..row
        }));
        Ok(())
    }

    /// Adds a file of questions: a kind, a tab and the question on each line.
    ///
    /// # Errors
    ///
    /// Names the invalid line.
    pub fn questions(&mut self, text: &str) -> Result<(), String> {
        for (number, line) in text.lines().enumerate().filter(|(_, line)| !line.is_empty()) {
            let read = line
                .split_once('\t')
                .and_then(|(kind, question)| Some((kind_of(kind)?, question.to_owned())));
            let fault = || {
                format!(
                    "line {}: expected a question kind, a tab and a question: {line}",
                    number + 1
                )
            };
            self.more.push(read.ok_or_else(fault)?);
        }
        Ok(())
    }

    /// Adds a file of generic and specific answers: `vague` or `own`, the question and the answer,
    /// separated by tabs.
    ///
    /// # Errors
    ///
    /// Names the invalid line.
    pub fn vague(&mut self, text: &str) -> Result<(), String> {
        for (number, line) in text.lines().enumerate() {
            let cells: Vec<&str> = line.split('\t').collect();
            let [label @ ("vague" | "own"), question, answer] = cells[..] else {
                let what = "expected `vague` or `own`, a question and an answer, separated by tabs";
                return Err(format!("line {}: {what}: {line}", number + 1));
            };
            self.vague.push((label == "vague", question.to_owned(), answer.to_owned()));
        }
        Ok(())
    }

    /// Adds a file of augmentation phrases, each after a tag and a tab: `o` opening, `c` closing,
    /// `t` retraction, `q` question preface, or an item's name for a phrase that asks for it.
    ///
    /// # Errors
    ///
    /// Names the invalid line.
    pub fn around(&mut self, text: &str) -> Result<(), String> {
        for (number, line) in text.lines().enumerate().filter(|(_, line)| !line.is_empty()) {
            let (of, words) = match line.split_once('\t') {
                Some(("o", words)) => (&mut self.around.openings, words),
                Some(("c", words)) => (&mut self.around.closings, words),
                Some(("t", words)) => (&mut self.around.retractions, words),
                Some(("q", words)) => (&mut self.around.prefaces, words),
                Some((name, words)) if ANSWER_OUTPUTS[GRADE + 1..].contains(&name) => {
                    self.around.more.push((name.to_owned(), words.to_owned()));
                    continue;
                }
                _ => {
                    let what =
                        "expected o, c, t, q or a label such as `result`, then a tab and a phrase";
                    return Err(format!("line {}: {what}: {line}", number + 1));
                }
            };
            of.push(words.to_owned());
        }
        Ok(())
    }
}

fn kind_of(name: &str) -> Option<QuestionType> {
    QuestionType::ALL.into_iter().find(|kind| kind.name() == name)
}

/// An answer with its labels.
#[derive(Clone, Debug)]
pub(super) struct LabelledAnswer {
    /// The kind of question.
    pub(super) asks: QuestionType,
    /// Whether it is used to measure precision.
    pub(super) measures_precision: bool,
    /// Whether it was paired with a question that it does not answer.
    pub(super) is_mismatched: bool,
    /// Its sample weight.
    pub(super) counts: usize,
    /// 1 to 5 for this question.
    pub(super) grade: u8,
    /// `clear`, `partial` or `declined`.
    pub(super) answered: String,
    /// The items that the answer contains.
    pub(super) has: Vec<String>,
    /// The question.
    pub(super) question: String,
    /// A preface to the question.
    pub(super) preface: String,
    /// Sentences with their acceptable roles.
    pub(super) sentences: Vec<(Vec<StarPart>, String)>,
}

impl LabelledAnswer {
    /// The answer's full text.
    pub(super) fn answer(&self) -> String {
        let texts: Vec<&str> = self.sentences.iter().map(|(_, text)| text.as_str()).collect();
        texts.join(" ")
    }
}

fn read(text: &str) -> Result<Vec<LabelledAnswer>, String> {
    let mut rows: Vec<LabelledAnswer> = Vec::new();
    for (number, line) in text.lines().enumerate() {
        let line = line.trim_end();
        let fault = |what: &str| format!("line {}: {what}: {line}", number + 1);
        if let Some(head) = line.strip_prefix("# ") {
            rows.push(head_of(head).ok_or_else(|| fault("invalid heading"))?);
            continue;
        }
        let Some((mark, rest)) = line.split_once(' ').filter(|_| !line.is_empty()) else {
            continue;
        };
        let row = rows.last_mut().ok_or_else(|| fault("expected a heading before this line"))?;
        match mark {
            "?" => row.question = rest.to_owned(),
            // Missing points, earlier texts and conflicts are annotations that training ignores.
            "-" | "!" | "c" | "e" => {}
            _ => {
                let labels = mark.split('|').map(star).collect::<Option<Vec<StarPart>>>();
                let labels = labels.ok_or_else(|| fault("invalid label"))?;
                row.sentences.push((labels, rest.to_owned()));
            }
        }
    }
    Ok(rows)
}

fn head_of(head: &str) -> Option<LabelledAnswer> {
    let mut words = head.split_whitespace();
    let asks = kind_of(words.next()?)?;
    let _style = words.next()?;
    let grade = words.next()?.parse().ok().filter(|grade| (1..=5).contains(grade))?;
    let answered = words.next()?.to_owned();
    let has = words.map(str::to_owned).collect();
    Some(LabelledAnswer {
        asks,
        measures_precision: true,
        is_mismatched: false,
        counts: 1,
        grade,
        answered,
        has,
        question: String::new(),
        preface: String::new(),
        sentences: Vec::new(),
    })
}

fn star(letter: &str) -> Option<StarPart> {
    let at = ["s", "t", "a", "r", "f", "o"].iter().position(|known| *known == letter)?;
    Some(STARS[at])
}
