//! Tells whether a line of an ad asks something of the applicant, and which of its words do.

use std::ops::Range;

use greenroom_domain::practice::job_ad::Reason;

use super::LINE_BYTES_MAX;
use super::employer::Employer;
use super::phrases::words_of;
use crate::cv::profile::lines::{Lines, Words};
use crate::engine::Engine;
use crate::text::Document;
use crate::text::lexicon::WordList;

/// A requirement or a duty.
pub(super) struct AdLine {
    /// Verbatim but for white space.
    pub(super) text: String,
    pub(super) reason: Reason,
    pub(super) document: Document,
    pub(super) words: Words,
}

/// Conditions that an employer checks and that make no interview question.
const CONDITIONS: &str = "right to work|authorized to work|authorised to work|eligible to work|\
    citizen*|visa|sponsorship|years old|years of age|background check*|drug screen*|drug test*|dbs|\
    criminal|clearance|driver's licen*|drivers licen*|driver licen*|driving licen*|driving record|\
    own transport*|lift|lifting|lbs|pounds|stamina|physically|dexterity|weekend*|overtime|\
    long hours|relocat*|commute|travel|vaccin*|other duties|extra duties|duties as assigned|\
    high school|ged|available to|our values|our mission|our culture|company values|\
    company's values|stand for|standing for|long periods|extended periods|prolonged periods|24x7|\
    will report to|you'll report to|reporting to the|fluent in english|fluent english|\
    written english|spoken english|level of english|english communication|own tools|\
    fluency in english|native english|english proficiency|english language proficiency|dmv|\
    gcse*|gpa|a level|a levels|grade c|hour shifts|kneel*|stoop*|on call rota*|exposure to noise|\
    exposure to extreme|climb";

/// A line that waives something asks for nothing, unless it still prefers it.
const WAIVED: &str = "not required|not necessary|not needed|not essential|isn't required|\
    isn't necessary|no experience|no prior experience|no previous experience|don't need|\
    do not need";
const PREFERRED: &str =
    "prefer*|desirable|advantage*|a plus|an asset|bonus|helpful|ideally|nice to";

/// The employer praises itself or the job.
const PRAISE: &str = "award winning|leading provider|market leader|industry leader|we pride|\
    fastest growing|opportunity to|opportunities to learn|opportunities to grow|opportunity for|\
    chance to|will join|you'll join|be joining|be part of a|enjoy a|you'll enjoy|you will enjoy|\
    your career|ongoing training|full training|you will learn|you'll learn|will be trained|\
    will be supported|you'll be supported|we believe|we value|we empower|we use|our stack|\
    our tech stack|access to|supportive team that|mentorship from|mentoring from|be mentored";

/// A certificate is held or not. The subjects that it names are not skills.
const QUALIFICATION: &str = "degree|bachelor*|master's|masters|diploma|phd|ph d|licence|license|\
    licensure|certification*|certificate*|certified|qualification*|registration|bsc|msc|b sc|m sc|\
    beng|ba|bs|nvq";

/// Colleagues. What describes them is not asked of the applicant.
const COLLEAGUES: WordList = WordList::of(
    "engineers developers designers scientists analysts specialists experts architects \
     administrators programmers consultants professionals researchers managers team teams \
     colleagues department departments",
);

/// Words that introduce colleagues.
const BESIDE: WordList = WordList::of(
    "with alongside beside among support supports supporting help helps helping our by from to",
);

/// Words between one of those and the colleagues: "with our React and Node engineers".
const DESCRIPTION_WORDS_MAX: usize = 5;

/// Words after colleagues with which the line goes on about them.
const ABOUT_THEM: WordList = WordList::of("who that which whose using working building writing");

impl AdLine {
    pub(super) fn read(engine: &Engine, text: &str, reason: Reason) -> AdLine {
        let document = Document::read(engine.lexicon(), text);
        let words = Lines::read(&document).words(&(0..document.tokens.len()));
        AdLine { text: text.to_owned(), reason, document, words }
    }

    /// The line without the marks of bold text, which ads that are copied as Markdown have.
    pub(super) fn plain(&self) -> String {
        self.text.replace("**", "")
    }

    /// Whether it asks for something that a person can show in an interview.
    pub(super) fn is_askable(&self, employer: &Employer) -> bool {
        let is_waived = self.words.has(WAIVED) && !self.words.has(PREFERRED);
        let is_about_employer = self.text.split(' ').next().is_some_and(|first| {
            employer.is_named_in(first) && !self.words.has("you|seeking|looking for|experience")
        });
        !self.document.tokens.is_empty()
            && self.text.len() <= LINE_BYTES_MAX
            && !is_waived
            && !is_about_employer
            && !self.words.has(CONDITIONS)
            && !self.words.has(PRAISE)
    }

    /// Whether the job can be had without it.
    pub(super) fn is_bonus(&self) -> bool {
        self.reason == Reason::Preferred
    }

    /// Whether it asks for a degree, a licence or a certificate.
    pub(super) fn is_qualification(&self) -> bool {
        self.reason != Reason::Duty && self.words.has(QUALIFICATION) && !self.words.has("degree of")
    }

    /// Its words in lower case, with an empty one for each that describes other people.
    pub(super) fn own_words(&self) -> Vec<&str> {
        let all = words_of(&self.document);
        let mut own = all.clone();
        for at in (0..all.len()).filter(|at| COLLEAGUES.has(all[*at])) {
            own[description(&all, at)].fill("");
        }
        own
    }
}

/// The words that describe the colleagues at `at`.
fn description(words: &[&str], at: usize) -> Range<usize> {
    let before = at.saturating_sub(DESCRIPTION_WORDS_MAX + 1)..at;
    let is_start = |start: &usize| {
        // "Experience with SQL in small teams" is about the applicant.
        let is_own = words[*start..at].iter().any(|word| matches!(*word, "in" | "for" | "across"));
        BESIDE.has(words[*start]) && !is_own
    };
    let Some(start) = before.rev().find(is_start) else { return at..at };
    let goes_on = words.get(at + 1).is_some_and(|next| ABOUT_THEM.has(next));
    start + 1..if goes_on { words.len() } else { at }
}
