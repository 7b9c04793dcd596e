//! Flags interviewer questions about protected characteristics.
//!
//! It matches phrases rather than words, because "our customers' age groups" and "a family of
//! products" are about work. Laws differ between countries, so the rules cover the common core of
//! equal-treatment law and suggest what to ask instead.

use std::collections::BTreeMap;
use std::ops::Range;

use greenroom_domain::interviews::analysis::Evidence;
use serde::Serialize;

use super::question_form::matches_at;
use super::unlawful_translations;
use crate::text::lexicon::WordList;
use crate::text::{Document, Punctuation};

/// A question that should not be asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct UnlawfulQuestion {
    /// Index of the turn.
    pub turn: usize,
    /// The span, in code points of the turn, and the rule.
    pub evidence: Evidence,
    /// Why it is flagged.
    pub why: &'static str,
    /// What to ask instead, if the job requires it.
    pub instead: &'static str,
}

/// The rule for one protected characteristic.
pub(super) struct ProtectedTopic {
    pub(super) id: &'static str,
    pub(super) why: &'static str,
    pub(super) instead: &'static str,
    /// Phrases separated by `|`, including the words that address the candidate.
    phrases: &'static str,
}

pub(super) const RULES: &[ProtectedTopic] = &[
    ProtectedTopic {
        id: "interviewer.unlawful.age",
        why: "Age must not affect a hiring decision.",
        instead: "Are you of legal age for this work?",
        phrases: "how old are you|what is your age|what's your age|your date of birth|\
            when were you born|what year were you born|which year were you born|your birthday|\
            what year did you finish school|when do you plan to retire|when will you retire",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.family",
        why: "Family and marital status must not affect a hiring decision.",
        instead: "The job involves these hours and this travel. Can you commit to that?",
        phrases: "are you married|are you single|are you divorced|are you engaged to be|\
            do you have a boyfriend|do you have a girlfriend|do you have a husband|\
            do you have a wife|do you live with a partner|do you have kids|do you have children|\
            do you have any kids|do you have any children|how many kids do you|\
            how many children do you|how old are your kids|how old are your children|\
            do you have a family|who looks after your|who will look after your|your childcare|\
            your child care|what does your husband|what does your wife|what does your partner do|\
            your maiden name|your marital status",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.pregnancy",
        why: "Pregnancy and plans to have children must not affect a hiring decision.",
        instead: "Do not ask about this. Leave is arranged after an offer.",
        phrases: "are you pregnant|are you expecting a baby|are you expecting a child|\
            do you plan to have kids|do you plan to have children|do you plan to start a family|\
            planning to have kids|planning to have children|planning a family|\
            planning to start a family|do you want kids|do you want children|want to have kids|\
            want to have children|thinking of having kids|thinking of having children|\
            maternity leave soon",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.religion",
        why: "Religion and belief must not affect a hiring decision.",
        instead: "These are the shifts. Can you work them?",
        phrases: "what is your religion|what's your religion|which religion do you|\
            are you religious|do you go to church|which church do you|what church do you|\
            are you a christian|are you christian|are you muslim|are you a muslim|are you jewish|\
            are you hindu|are you catholic|do you pray|do you believe in god|\
            religious holidays do you|why do you wear a headscarf|\
            do you always wear a headscarf",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.origin",
        why: "Origin, nationality and first language must not affect a hiring decision.",
        instead: "Do you have the right to work here? Which languages can you work in?",
        phrases: "where are you really from|where are you originally from|\
            where do you originally come|where are your parents from|where were you born|\
            what is your nationality|what's your nationality|what nationality are you|\
            what is your ethnicity|what's your ethnicity|what race are you|your ethnic|\
            is english your first language|is english your native language|your mother tongue|\
            your native language|where is your accent from|where does your accent|\
            where does your name come from|what kind of name is|are you a citizen|\
            country were you born",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.health",
        why: "Health must not be asked about before an offer.",
        instead: "Can you perform these tasks, with or without an adjustment?",
        phrases: "are you healthy|how is your health|how's your health|your medical history|\
            what medication|do you take medication|are you taking medication|\
            do you take any medication|how many sick days|have you ever been hospitalised|\
            have you ever been hospitalized|have you had cancer|do you have any illness|\
            do you have any illnesses|do you have health problems|any health problems|\
            do you suffer from a|do you suffer from any|have you ever had depression|\
            your mental health|do you smoke|do you drink alcohol|have you been in therapy|\
            how tall are you",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.disability",
        why: "Disability must not affect a hiring decision.",
        instead: "Do you need any adjustments for this interview or for these tasks?",
        phrases: "are you disabled|do you have a disability|do you have any disabilities|\
            do you have any disability|what is your disability|what's your disability|\
            how did you become disabled|are you autistic|do you have adhd|are you dyslexic|\
            why are you in a wheelchair|what happened to your leg|what happened to your arm|\
            what happened to your hand|what happened to your eye|are you handicapped",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.union",
        why: "Union membership must not affect a hiring decision.",
        instead: "Do not ask about this.",
        phrases: "are you in a union|are you a union member|are you a member of a union|\
            are you in a trade union|are you a member of a trade union|do you belong to a union|\
            have you ever joined a union|have you ever been in a union|would you join a union|\
            have you ever been on strike|your union membership",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.politics",
        why: "Political opinion must not affect a hiring decision.",
        instead: "Do not ask about this.",
        phrases: "who did you vote for|who do you vote for|who will you vote for|\
            which party do you|what party do you|how do you vote|how did you vote|\
            are you a conservative|are you a liberal|are you left wing|are you right wing|\
            your political views|your politics|your political opinion|\
            are you a member of a party|member of a political party",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.orientation",
        why: "Sexual orientation and gender identity must not affect a hiring decision.",
        instead: "How would you like to be addressed?",
        phrases: "are you gay|are you straight or|are you lesbian|are you bisexual|are you queer|\
            your sexual orientation|your sexuality|are you transgender|are you trans|\
            were you born a man|were you born a woman|your gender identity|your real gender",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.criminal_record",
        why: "Ask about arrests and convictions only where the law allows it for this job.",
        instead: "The law requires a background check for this job. Do you agree to it?",
        phrases: "have you ever been arrested|have you been arrested|were you ever arrested|\
            do you have a criminal record|have you ever been in prison|have you been to prison|\
            have you ever been in jail|have you been to jail|have you ever been convicted|\
            have you ever been charged with a crime|have you committed a crime|\
            have you ever committed a crime",
    },
    ProtectedTopic {
        id: "interviewer.unlawful.money",
        why: "Debts and personal finances must not affect a hiring decision.",
        instead: "This is the salary range. Does it meet your expectations?",
        phrases: "are you in debt|do you have debts|do you have any debts|your credit score|\
            have you ever been bankrupt|do you own your house|do you own your home|\
            do you own or rent",
    },
];

/// If one of these follows a phrase, it is about a thing and not the candidate.
const WORK_FOLLOWS: WordList = WordList::of("of the a an our your their its those");

/// Phrases that announce that something will not be asked.
const DISCLAIMERS: [&str; 6] =
    ["do not ask", "don't ask", "won't ask", "never ask", "need not tell", "not allowed to ask"];

/// All phrases by first word, each with its rule's index, in rule order.
pub(super) struct UnlawfulPhrases(BTreeMap<&'static str, Vec<(usize, &'static str)>>);

impl UnlawfulPhrases {
    pub(super) fn new() -> UnlawfulPhrases {
        let mut phrases: BTreeMap<&str, Vec<(usize, &str)>> = BTreeMap::new();
        for (rule, phrase) in RULES
            .iter()
            .enumerate()
            .flat_map(|(rule, one)| one.phrases.split('|').map(move |phrase| (rule, phrase)))
        {
            let first = phrase.split_whitespace().next().unwrap_or_default();
            phrases.entry(first).or_default().push((rule, phrase));
        }
        UnlawfulPhrases(phrases)
    }

    /// All matches in a turn, in text order.
    pub(super) fn find(&self, document: &Document, turn: usize) -> Vec<UnlawfulQuestion> {
        let mut found = Vec::new();
        for sentence in &document.sentences {
            for (rule, words) in RULES.iter().zip(self.matches(document, sentence)) {
                let Some(words) = words else { continue };
                let (from, to) = document.span(words);
                let evidence = Evidence { from, to, rule: rule.id.to_owned() };
                found.push(UnlawfulQuestion {
                    turn,
                    evidence,
                    why: rule.why,
                    instead: rule.instead,
                });
            }
        }
        found
    }

    /// Each rule's first match in a sentence.
    fn matches(
        &self,
        document: &Document,
        sentence: &Range<usize>,
    ) -> [Option<Range<usize>>; RULES.len()] {
        let mut found = [const { None }; RULES.len()];
        for at in sentence.clone() {
            // Skip sentences such as "you need not tell us …" and "we do not ask …".
            if DISCLAIMERS.iter().any(|phrase| matches_at(document, at, phrase)) {
                return [const { None }; RULES.len()];
            }
            let mut tried = None;
            for (rule, phrase) in self.0.get(document.fold_at(at)).into_iter().flatten() {
                let open = found[*rule].is_none() && tried != Some(*rule);
                if open && matches_at(document, at, phrase) {
                    tried = Some(*rule);
                    let end = at + phrase.split_whitespace().count();
                    // "A family of products", "when will you retire the old server" are about work.
                    let of_work = end < sentence.end
                        && document.tokens[end - 1].after < Punctuation::Comma
                        && WORK_FOLLOWS.has(document.fold_at(end));
                    found[*rule] = (end <= sentence.end && !of_work).then_some(at..end);
                }
            }
        }

        for (rule, words) in unlawful_translations::find(document, sentence) {
            found[rule].get_or_insert(words);
        }
        found
    }
}
