//! The words with which ads begin a duty or a requirement. The lists are model-written.

use crate::cv::profile::job_description::VERBS;
use crate::cv::profile::lines::Words;
use crate::text::lexicon::WordList;

/// Verbs of a duty beside those by which the ad's parser recognises a list.
const MORE_VERBS: WordList = WordList::of(
    "accept accompany acquire address adjust advocate aid alert align allocate appraise approve \
     assign assure author bake balance bathe brief capture champion change chase chop classify \
     clear coach code collate compose conceptualize confirm connect consult contact control \
     convert correspond counsel count craft cut decorate delegate devise diagram differentiate \
     discuss dispatch dispense display dispose distribute draw dress dust employ empty enable \
     encourage enrol enroll escort estimate exceed exercise expand expedite explore feed file \
     fill finalise finalize fit fly forecast formulate fulfil fulfill garnish govern groom guard \
     hold host incorporate influence inform input instruct interact interface interview issue \
     label launch lay leverage locate log map market maximise maximize mentor migrate mix model \
     modify mop motivate mount move notify nurture obtain onboard open orchestrate order pack \
     package paint patrol pick pitch place polish post pour prep prescribe prevent procure \
     program propose prospect protect prototype publish pull purchase pursue qualify rebuild \
     recognise recognize redirect reduce refer register rehearse reinforce release remove \
     replenish request restore restrain retrieve revise ring rinse rotate route sanitise sanitize \
     scan screen scrub seat secure select send service shape ship shoot slice solicit sort source \
     spearhead splice stack sterilise sterilize stock store streamline strengthen submit \
     summarise summarize supply sweep tackle terminate transfer transform transport triage tutor \
     type unload unpack upgrade uphold upsell utilise utilize vacuum visit weigh welcome wipe \
     wire wrap",
);

/// After one of these, a first word such as "design" is a noun.
const AFTER_NOUN: WordList = WordList::of(
    "abilities ability authorization background based conditions date description details \
     environment ethic experience history hours knowledge life location of opportunities permit \
     provided required requirements schedule skills status summary type",
);

/// Words that begin a requirement.
const OPENERS: WordList = WordList::of(
    "ability able adept advanced associate's bachelor bachelor's bachelors basic capable \
     certification comfortable commitment competent confident demonstrable demonstrated desire \
     effective excellent exceptional experience experienced expertise extensive familiar \
     familiarity flexibility fluent good great highly knowledge knowledgeable master's minimum \
     must other outstanding passion passionate possess possesses preferred previous prior \
     proficiency proficient proven responsible skilled solid strong thorough understanding valid \
     willing willingness",
);

/// What shows a line to be about a skill: "Experience of noise surveys", "Able to plan shifts".
const SKILLS: &str = "experience|experienced|knowledge|knowledgeable|understanding of|familiar*|\
    expertise|proficient|proficiency|background in|trained|training in|certifi*|techniques|to lead|\
    to manage|to coordinate|to plan|to arrange|to book|to supervise|to teach|to design|to analy*|\
    to repair|to diagnose|to sell|to monitor|to record";

/// Words that end a heading.
pub(super) const HEADING_ENDS: WordList = WordList::of(
    "abilities benefits bring company description descriptions do doing duties education \
     experience functions job offer overview position purpose qualifications required \
     requirements responsibilities role skills summary us you",
);

/// Words that link others. No statement ends with one, and they say nothing about the work.
pub(crate) const LINKS: WordList = WordList::of(
    "a about across all an and any as at be between both but by each for from in including into \
     its like not of on or other our per such than that the their these this through to under up \
     using via well when where which while who with within you your",
);

/// A word in lower case, without the signs around it.
pub(super) fn bare(word: &str) -> String {
    word.trim_matches(|c: char| !c.is_alphanumeric()).to_lowercase().replace('’', "'")
}

/// Whether a word in lower case is like "plan", "plans" or "planning".
pub(super) fn is_verb(word: &str) -> bool {
    let is_base = |base: &str| VERBS.has(base) || MORE_VERBS.has(base);
    let has_base = |ending: &str, own: &str| {
        word.strip_suffix(ending).is_some_and(|rest| is_base(&format!("{rest}{own}")))
    };
    let is_doubled = word.strip_suffix("ing").is_some_and(|rest| {
        matches!(rest.as_bytes(), [.., a, b] if a == b && a.is_ascii())
            && is_base(&rest[..rest.len() - 1])
    });

    let endings = [("", ""), ("s", ""), ("es", ""), ("ies", "y"), ("ing", ""), ("ing", "e")];
    is_doubled || endings.iter().any(|(ending, own)| has_base(ending, own))
}

/// Whether a text begins like "Prepare the samples", but not like "Design experience".
pub(super) fn opens_with_verb(text: &str) -> bool {
    let is_adverb =
        |word: &String| word.ends_with("ly") && !is_verb(word) || matches!(&**word, "also" | "to");
    let mut words = text.split([' ', '/']).map(bare).skip_while(is_adverb);
    let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    is_verb(&first) && !AFTER_NOUN.has(&second)
}

/// Whether a text is a task. "Work weekends" and "Obtain a clearance" only have the form of one.
pub(super) fn is_duty(text: &str) -> bool {
    opens_with_verb(text) && !Words::of(text).starts_with("work*|obtain*|complete*|submit*")
}

/// Whether the words ask for something that a person has learned.
pub(super) fn names_skill(words: &Words) -> bool {
    words.has(SKILLS)
}

/// Whether a word in lower case usually begins a requirement.
pub(super) fn is_opener(word: &str) -> bool {
    OPENERS.has(word)
}
