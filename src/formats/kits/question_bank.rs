//! The built-in bank of practice questions.

use greenroom_insight::coach::BankQuestion;

/// The embedded file.
const BANK: &str = include_str!("../../../assets/questions/practice.toml");

#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct QuestionBankFile {
    questions: Vec<BankQuestion>,
}

/// The questions in order of preference.
pub fn bank() -> Vec<BankQuestion> {
    let bank: QuestionBankFile =
        toml::from_str(BANK).expect("invariant: a test reads the built-in bank");
    bank.questions
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use greenroom_domain::limit;

    use super::*;

    #[test]
    fn bank_is_broad_and_has_no_duplicates() {
        let bank = bank();
        assert!(bank.len() >= 60, "{}", bank.len());
        let ids: BTreeSet<&str> = bank.iter().map(|question| question.id.as_str()).collect();
        let texts: BTreeSet<&str> = bank.iter().map(|question| question.text.as_str()).collect();
        assert_eq!((ids.len(), texts.len()), (bank.len(), bank.len()));
        let mut levels: BTreeMap<&str, BTreeSet<u8>> = BTreeMap::new();
        for question in &bank {
            assert!(question.text.len() <= limit::QUESTION_BYTES_MAX);
            assert!(question.text.ends_with(['?', '.']), "{}", question.text);
            assert!(question.example.is_some() && !question.looks_for.is_empty(), "{question:?}");
            assert_eq!(question.follow_ups.len(), question.looks_for.len(), "{}", question.id);
            assert_eq!(question.rubric().validate(), Ok(()), "{}", question.id);
            levels.entry(&question.competency).or_default().insert(question.difficulty);
        }
        for (competency, levels) in levels {
            assert!(levels.into_iter().eq(1..=3), "{competency} has each difficulty");
        }
    }
}
