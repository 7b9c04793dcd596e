//! The words with which ads begin a duty or a requirement. The lists are model-written.

use crate::cv::profile::job_description::VERBS;
use crate::text::lexicon::WordList;

/// Verbs of a duty beside those by which the ad's parser recognises a list.
const MORE_VERBS: WordList = WordList::of(
    "accept accompany acquire activate address adjust advertise advocate aid alert align allocate \
     amend announce appraise approve assign assure author bake balance bathe blend braze brew \
     brief capture carve champion change chase chop classify clear coach code collate compare \
     compose compute conceptualize confirm connect consolidate construct consult contact control \
     convert convey correct correspond counsel count craft critique curate customise customize cut \
     debrief decontaminate decorate delegate demolish derive detect devise diagram differentiate \
     dig digitise digitize disassemble discuss disinfect dismantle dispatch dispense display \
     dispose distribute draw dress drill dust eliminate employ empty enable encourage enrol enroll \
     erect escort estimate excavate exceed exercise expand expedite explore extract fasten feed \
     file fill fillet finalise finalize fit fly fold forecast forge formulate fulfil fulfill \
     garnish glaze govern grind groom guard harvest haul hem hold host illustrate incorporate \
     increase induct influence inform input inspire instruct interact interface interview irrigate \
     issue label launch launder lay leverage locate log lubricate map market maximise maximize \
     mend mentor migrate minimise minimize mix model moderate modify mop motivate mount move mow \
     notify nurture obtain onboard open orchestrate order overhaul pack package paint patrol pave \
     photograph pick pitch place plaster plough polish post pour prep prescribe prevent procure \
     program proofread propose prospect protect prototype prune publish pull purchase pursue \
     qualify reassemble rebuild recognise recognize redesign redirect reduce refactor refer refill \
     register rehearse reinforce release remove renovate reorder replenish request restore \
     restrain retrieve revise rig ring rinse rotate route sanitise sanitize scan screen scrub seat \
     secure select send service sew shampoo shape sharpen ship shoot simplify sketch slice solder \
     solicit sort source sow spearhead splice spray stack standardise standardize sterilise \
     sterilize stitch stock store streamline strengthen strip submit summarise summarize supply \
     sweep synthesise synthesize tackle tailor tend terminate tidy transcribe transfer transform \
     transport triage trim tune tutor type unload unpack upgrade uphold upsell utilise utilize \
     vacuum visit weed weigh welcome wipe wire wrap",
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

/// Words that ads of every trade have, so that they say nothing about this job.
const GENERAL: WordList = WordList::of(
    "abilities ability able accuracy accurate accurately act active activities adapt adaptability \
     adaptable adhere adherence advanced analytical applicable appropriate approach areas assigned \
     assist attention attitude basic best business calm capable change changing clear clearly \
     close closely collaborate collaboration collaborative collaboratively colleagues comfortable \
     commitment committed communicate communication communications communicator company complete \
     complex comply computer confident consistent consistently contribute courteous coworkers \
     creative critical culture daily deadline deadlines decision dedicated demeanor demonstrate \
     demonstrated department dependable desire detail details direction directions directly \
     diverse drive driven duties dynamic eager effective effectively efficient efficiently \
     employees energetic ensure enthusiastic environment equivalent essential establish ethic \
     ethics excellent exceptional exhibit experience experienced external fast field flexibility \
     flexible focus focused follow foster friendly functions general goals good great guidelines \
     handle hard have high highly independent independently individual individuals initiative \
     instructions integrity internal interpersonal job judgement judgment keen knowledge learn \
     least level levels listen listening maintain making manage management manner meet members \
     mindset minimal minimum more motivated multi multiple multitask must necessary needed needs \
     new one oral orally organisation organisational organised organization organizational \
     organized oriented others outstanding paced part passion passionate people perform person \
     personal player plus policies positive possess practices preferred pressure previous prior \
     priorities prioritise prioritize proactive problem problems procedures professional \
     professionalism professionally proficiency proficient projects promote proven provide quickly \
     related relationships relevant reliable required requirements respect respectful \
     responsibilities responsibility responsible results right role self sense similar skill \
     skills solid solutions solve solving sound speak staff standards starter stressful strong \
     succeed success successful successfully supervision support take task tasks team teams \
     teamwork thinking three thrive time timely times two understand understanding urgency variety \
     various verbal verbally willing willingness work working works writing written year years",
);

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
    is_form_of(word, &VERBS) || is_form_of(word, &MORE_VERBS)
}

/// Whether a word in lower case is one of some verbs, with or without an ending.
pub(super) fn is_form_of(word: &str, verbs: &WordList) -> bool {
    let has_base = |ending: &str, own: &str| {
        word.strip_suffix(ending).is_some_and(|rest| verbs.has(&format!("{rest}{own}")))
    };
    let is_doubled = word.strip_suffix("ing").is_some_and(|rest| {
        matches!(rest.as_bytes(), [.., a, b] if a == b && a.is_ascii())
            && verbs.has(&rest[..rest.len() - 1])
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

/// Whether a word in lower case says nothing about a particular job.
pub(super) fn is_general(word: &str) -> bool {
    word.split('-').all(|part| {
        let forms = [Some(part), part.strip_suffix('s'), part.strip_suffix("ing")];
        !part.starts_with(char::is_alphabetic)
            || LINKS.has(part)
            || forms.into_iter().flatten().any(|form| GENERAL.has(form))
    })
}

/// Whether a text has the capitals of a heading: "Stock and Deliveries".
pub(super) fn is_titled(text: &str) -> bool {
    text.split(' ').all(|word| !word.starts_with(char::is_lowercase) || LINKS.has(word))
}

/// Whether a word in lower case usually begins a requirement.
pub(super) fn is_opener(word: &str) -> bool {
    OPENERS.has(word)
}
