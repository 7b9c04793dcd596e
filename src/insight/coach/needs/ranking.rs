//! Chooses the needs among the lines of an ad: the core duties, then the specific requirements.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::practice::job_ad::Reason;

use super::ad_lines::{AdLine, AdLines, is_askable, is_waived};
use super::clause::{self, Clause};
use super::questions::is_qualification;
use super::structure::names_sections;
use super::vocabulary::{LINKS, bare, is_opener, opens_with_verb};
use super::{NEED_BYTES_MAX, OFFERED_MAX, READ_MAX};
use crate::cv::profile::lines::Words;
use crate::text::lexicon::{WordList, stem};

/// Lines that any job could have, or that the ad only prefers, are taken only up to this number.
const READ_MIN: usize = 5;

/// Terms of the job, rules of conduct and words about the ad itself.
const NO_NEED: &str = "monday*|tuesday*|wednesday*|thursday*|friday*|saturday*|sunday*|full time|\
    part time|per week|a week|per hour|salary|hourly|working hours|business hours|\
    flexible schedule|flexible hours|work schedule|work nights|evenings|holidays|availability|\
    on site role|onsite role|remote role|hybrid role|work remotely|work from home|days in|\
    located in|reside|reports to|report to the|reports directly|report directly|attendance|\
    punctual*|dress code|uniform|appearance|grooming standard*|additional duties|related duties|\
    other tasks|other projects|other responsibilities|other related|other job|other work|\
    special projects|duties assigned|all duties|various duties|the following|as follows|the above|\
    this position|this role|this job|the role|the position|job description|essential functions|\
    upon hire|of hire|pre employment|fingerprint*|background investigation|equivalent combination|\
    any combination|combination of education|in lieu|english|eligib*|core values|\
    mission and values|make a difference|make an impact|key role|vital role|crucial role|\
    pivotal role|critical role|integral part|join|career|compensation package|paid|bonus|401k|401|\
    pto|insurance coverage|proof of|must pass|able to pass|ability to pass|ability to obtain|\
    able to obtain|supervisory responsibilities|please|feel free|applying|frequently|occasionally|\
    n a|upon employment|take pride|every day|all other|learn more|commission|opportunity|\
    a great way|your schedule|your business|your own business|excellent pay|great pay|good pay|\
    with benefits|great benefits|excellent benefits|you are not|on linkedin|work hours|\
    other ad hoc|limited to";

/// A line that begins like this names the colleagues or the place, unless it says what for.
const SETTING: &str = "work with|works with|working with|work in|works in|working in|work within|\
    working within|work alongside|working alongside|work as|works as|working as|working for|\
    work under|works under|working under|work closely|works closely|working closely|work at|\
    work on a|work for|work out|collaborate with|collaborates with|collaborating with|\
    collaborate closely|partner with|partners with|support the director";

/// A duty that begins like this is seldom the core of a job.
const MINOR: &str = "adher*|comply|complies|follow|follows|attend*|participat*|demonstrat*|\
    contribut*|stay*|act|acts|foster*|promot*|uphold*|maintain compliance|represent*|work*|\
    collaborat*|partner*|display*|model*|support the|bring*|serve as|serves as|must follow|\
    must adhere|must comply|refer*|notify*|help with|leads by|lead by";

/// Words with which a line goes on after its verb, so that a later "is" belongs to another subject.
const SUBORDINATE: WordList = WordList::of(
    "after as assure assures before check confirm ensure ensures ensuring how if once so sure that \
     until verify verifies what when where whether which while who",
);
const FINITE: WordList = WordList::of(
    "are can could does has is isn't may might must offers shall should was were will would",
);

/// Words that ads of every trade have, so that they say nothing about this job.
const GENERAL: WordList = WordList::of(
    "abilities ability able accuracy accurate accurately act active activities adapt adaptability \
     adaptable adhere adherence advanced analytical applicable appropriate approach areas \
     assigned assist attention attitude basic best business calm capable change changing clear \
     clearly close collaborate collaboration collaborative collaboratively colleagues comfortable \
     commitment committed communicate communication communications communicator company complete \
     complex comply computer confident consistent consistently contribute courteous coworkers \
     creative critical culture daily deadline deadlines decision dedicated demeanor demonstrate \
     demonstrated department dependable desire detail details direction directions diverse drive \
     driven duties dynamic eager effective effectively efficient efficiently employees energetic \
     ensure enthusiastic environment equivalent essential establish ethic ethics excellent \
     exceptional exhibit experience experienced external fast field flexibility flexible focus \
     focused follow foster friendly functions general goals good great guidelines handle hard \
     have high highly independent independently individual individuals initiative instructions \
     integrity internal interpersonal job judgement judgment keen knowledge learn least level \
     levels listen listening maintain making manage management manner meet members mindset \
     minimal minimum more motivated multi multiple multitask must necessary needed needs new one \
     oral orally organisation organisational organised organization organizational organized \
     oriented others outstanding paced part passion passionate people perform person personal \
     player plus policies positive possess practices preferred pressure previous prior priorities \
     prioritise prioritize proactive problem problems procedures professional professionalism \
     professionally proficiency proficient projects promote proven provide quickly related \
     relationships relevant reliable required requirements respect respectful responsibilities \
     responsibility responsible results right role self sense similar skill skills solid \
     solutions solve solving sound speak staff standards starter stressful strong succeed success \
     successful successfully supervision support take task tasks team teams teamwork thinking \
     three thrive time timely times two understand understanding urgency variety various verbal \
     verbally willing willingness work working works writing written year years",
);

/// A line with one of these asks for something, whatever its first word.
const ASKS: &str = "experience|knowledge|skill*|abilit*|able|proficien*|familiar*|understanding|\
    expertise|background|track record|degree|licen*|certifi*|attention|bachelor*|master's";

/// How a line begins that names what a person holds, and not what they do.
const HELD: &str = "a|an|active|current|valid|professional|their|bachelor*|master's";

/// A line that could be a need.
struct Candidate {
    text: String,
    reason: Reason,
    /// The stems of its words that are not general.
    stems: BTreeSet<String>,
    /// Whether it is taken only if the ad has too few others.
    is_filler: bool,
    /// Whether it names a degree or a licence, which is taken only if the ad has nothing else.
    is_qualification: bool,
    rank: i32,
}

/// The lines of an ad, the most important first.
#[derive(Default)]
pub(super) struct RankedLines {
    /// Its needs.
    pub(super) best: Vec<(String, Reason)>,
    /// Those, and then the lines that lost.
    pub(super) all: Vec<(String, Reason)>,
}

pub(super) fn rank(ad: &AdLines) -> RankedLines {
    let mut lines: Vec<&AdLine> = ad.all.iter().collect();
    lines.sort_by_key(|line| line.from);
    let mut open: Vec<Candidate> = Vec::new();
    for line in lines {
        let clauses = clause::of(&line.text).take(READ_MAX);
        open.extend(clauses.filter_map(|clause| candidate(ad, line, clause)));
    }
    add_relevance(ad, &mut open);
    if open.iter().any(|one| !one.is_qualification) {
        open.retain(|one| !one.is_qualification);
    }

    let mut ranked = RankedLines::default();
    while ranked.all.len() < OFFERED_MAX {
        let best = (0..open.len()).rev().max_by_key(|at| (!open[*at].is_filler, open[*at].rank));
        let Some(at) = best else { break };

        let taken = open.remove(at);
        open.retain(|other| !other.repeats(&taken));
        for other in &mut open {
            let is_same_kind = (other.reason == Reason::Duty) == (taken.reason == Reason::Duty);
            let shared = other.stems.intersection(&taken.stems).count() as i32;
            other.rank -= 2 * i32::from(is_same_kind) + 2 * shared;
        }

        let places = if taken.is_filler { READ_MIN } else { READ_MAX };
        if ranked.all.len() < places {
            ranked.best.push((taken.text.clone(), taken.reason));
        }
        ranked.all.push((taken.text, taken.reason));
    }
    ranked
}

fn candidate(ad: &AdLines, line: &AdLine, clause: Clause) -> Option<Candidate> {
    let Clause { text, had_subject, is_first } = clause;
    let text = with_closing_quote(text, &ad.pasted);
    let words = Words::of(&text);
    let is_task = opens_with_verb(&text);
    let opens_requirement = words.each().next().is_some_and(is_opener);
    let asks = !is_task && (words.has(ASKS) || opens_requirement);

    let is_real = ad.pasted.contains(&text)
        && (!line.is_prose || is_task || asks || had_subject)
        && (!is_task || !words.starts_with(SETTING) || words.has("to|on"))
        && (is_first || is_task || opens_requirement)
        && text.len() <= NEED_BYTES_MAX
        && !text.contains('@')
        && !is_banner(&text)
        && !names_sections(&text)
        && (had_subject || !is_exclaimed(&text, &ad.pasted))
        && (is_task && !text.contains(':') || !is_only_service(&words))
        && is_askable(&text)
        && !words.has(NO_NEED)
        && (is_task || !words.has("applicant*"))
        && !is_waived(&line.text)
        && !is_sentence(&words)
        && (asks || !is_heading(&text, line.is_prose && !had_subject))
        && !ad.employer.is_subject_of(&text);
    if !is_real {
        return None;
    }

    let reason = match line.reason {
        Some(Reason::Requirement) | None if line.is_prose && !asks => Reason::Duty,
        Some(Reason::Duty) if asks && (had_subject || opens_requirement) => Reason::Requirement,
        reason => reason.unwrap_or(Reason::Requirement),
    };
    let stems = stems(&words);
    let count = words.each().count();
    // A licence is a condition also where an ad lists it among the duties.
    let listed_as = if words.starts_with(HELD) { Reason::Requirement } else { reason };
    let is_qualification = is_qualification(&words, listed_as);
    let is_general = stems.len() < 2 && (is_task || count > 4) || stems.len() * 4 < count;
    let is_unsure = !is_task && (!asks || line.reason.is_none());
    if line.is_prose && (is_general || stems.is_empty()) {
        return None;
    }

    let mut rank = match reason {
        _ if is_qualification => 10,
        Reason::Duty if is_task => 30,
        Reason::Preferred => 18,
        _ => 24,
    };
    rank += stems.len().min(4) as i32;
    rank -= 4 * i32::from(line.is_prose && had_subject);
    rank -= 5 * i32::from(!is_first);
    rank -= 7 * i32::from(words.starts_with(MINOR));
    rank -= 2 * (text.len() / 60) as i32;
    rank -= 15 * i32::from(is_general || stems.is_empty()) + 8 * i32::from(is_unsure);

    let is_filler = is_general
        || stems.is_empty()
        || is_unsure && (line.is_prose || reason != Reason::Duty)
        || is_qualification
        || reason == Reason::Preferred;
    Some(Candidate { text, reason, stems, is_filler, is_qualification, rank })
}

/// A line ends with its last word, so it can lack the mark that closes a quotation.
fn with_closing_quote(text: String, ad: &str) -> String {
    let is_open = |(open, close): &(char, char)| text.rfind(*open) > text.rfind(*close);
    let closed = [('‘', '’'), ('“', '”')].into_iter().find(is_open);
    closed.map(|(_, mark)| format!("{text}{mark}")).filter(|it| ad.contains(it)).unwrap_or(text)
}

/// Whether the words have a subject of their own, which is then not the applicant.
fn is_sentence(words: &Words) -> bool {
    let main = words.each().take_while(|word| !SUBORDINATE.has(word));
    main.skip(1).any(|word| FINITE.has(word))
        || words.has("we|we're|we'll|we've|us|you'll|you're|you've|it's|i")
        || words.starts_with(
            "the following|this|these|there|it|they|our|your|you|if|no|not|what|how|why|may|\
             might|could|would|while|although",
        )
}

/// "Make every guest smile!", which is a slogan unless it is said of the applicant.
fn is_exclaimed(text: &str, ad: &str) -> bool {
    ad.contains(&format!("{text}!"))
}

/// "Sales: 2 years", "relevant work experience".
fn is_only_service(words: &Words) -> bool {
    words.has("year|years|yrs") || words.has("experience") && stems(words).is_empty()
}

/// "EXPERIENCE, TRAINING, AND LICENSES", which only sounds like a requirement.
fn is_banner(text: &str) -> bool {
    !text.contains(char::is_lowercase)
        && Words::of(text).starts_with("experience|knowledge|skills")
        && !Words::of(text).has("in|of|with")
}

/// "Stock and Deliveries". A list item can be one word, such as "Welding".
fn is_heading(text: &str, is_prose: bool) -> bool {
    let words: Vec<&str> = text.split(' ').filter(|word| !LINKS.has(&bare(word))).collect();
    let is_titled = words.iter().all(|word| !word.starts_with(char::is_lowercase));
    is_titled && words.len() > 1 || is_prose && words.len() < 3
}

fn stems(words: &Words) -> BTreeSet<String> {
    let is_general = |word: &str| {
        let forms = [Some(word), word.strip_suffix('s'), word.strip_suffix("ing")];
        LINKS.has(word) || forms.into_iter().flatten().any(|form| GENERAL.has(form))
    };
    let own = words.each().filter(|word| word.starts_with(char::is_alphabetic));
    own.filter(|word| !is_general(word)).map(|word| stem(word).to_owned()).collect()
}

/// Prefers the first lines of a list, and those on what the title or other lines name.
fn add_relevance(ad: &AdLines, all: &mut [Candidate]) {
    let title = ad.job.title.as_ref().or(ad.sentences.first());
    let title = title.map(|title| stems(&Words::of(title))).unwrap_or_default();
    let mut lines_with: BTreeMap<String, i32> = BTreeMap::new();
    for stem in all.iter().flat_map(|one| &one.stems) {
        *lines_with.entry(stem.clone()).or_default() += 1;
    }

    let mut earlier = [0, 0];
    for one in all {
        let place = &mut earlier[usize::from(one.reason == Reason::Duty)];
        let recurring = one.stems.iter().filter(|stem| lines_with[*stem] > 2).count();
        one.rank += 3 * i32::from(!one.stems.is_disjoint(&title)) + recurring.min(3) as i32;
        one.rank -= (*place / 2).min(6);
        *place += 1;
    }
}

impl Candidate {
    /// Whether most of the particular words of the shorter one are in the other.
    fn repeats(&self, other: &Candidate) -> bool {
        let shared = self.stems.intersection(&other.stems).count();
        let (fewer, more) =
            (self.stems.len().min(other.stems.len()), self.stems.len().max(other.stems.len()));
        self.text.eq_ignore_ascii_case(&other.text)
            || shared * 3 > fewer * 2 && (shared > 1 || more < 3)
    }
}
