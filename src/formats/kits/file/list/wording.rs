//! Tells questions, headings and notes apart by their words.

use crate::kits::file::prose::{ends_question, ends_sentence};
use crate::tables::words::{WordList, fold, key};

/// A longer line is a question without its question mark, and not a heading.
const LABEL_WORDS_MAX: usize = 7;
const LABEL_BYTES_MAX: usize = 90;

static REQUESTS: WordList = WordList::new(
    "tell describe explain give walk talk share discuss introduce imagine suppose define compare \
     name provide outline sell recall erzähl erzähle beschreibe nenne erkläre raconte décris parle \
     hábleme háblenos háblame cuénteme cuéntenos cuéntame describa explique explica preséntese",
);

static INTERROGATIVES: WordList = WordList::new(
    "what whats why how when where who which do does did are is can could would have was warum wie \
     welche wo wann pourquoi comment quel quelle quels quelles qué cómo cuál",
);

/// Words with which no question ends.
static JOINING: WordList = WordList::new(
    "a an the and or your our their der die das dem den eine einem einen einer und oder ihre ihrem \
     ihren ihrer im zum zur le la les un une des du de et votre vos el los las una del y su sus",
);

/// Labels of what accompanies a question, without their spaces.
static NOTES: WordList = WordList::new(
    "a ans answer answers response note notes tip tips hint hints score rating comment comments \
     sampleresponse expectedresponse candidateresponse contributors references resources \
     example purpose guidance lookfor listenfor lookingfor whattolookfor whattolistenfor flag \
     flags keypoints focuson avoid whyitmatters whytheyask whatittests instructions antwort \
     musterantwort beispielantwort notiz notizen hinweis tipp tipps bewertung r réponse remarque \
     conseil conseils respuesta nota notas consejo consejos puntuación 答 答案 回答",
);

/// Words that make a longer label a note, as in “Sample answer”.
static NOTE_WORDS: WordList = WordList::new("answer notes tip tips hint flag flags contents");

static PROBES: WordList = WordList::new(
    "followup followups followupquestion followupquestions probe probes probingquestions prompts \
     possibleprobes nachfrage nachfragen relance relances seguimiento repregunta 追问",
);

/// Parts of a line that speaks of the list itself.
static LIST_STEMS: WordList = WordList::new(
    "questions questionbank interviewguide interviewform mockinterview leitfaden fragen preguntas \
     perguntas domande vragen pytania вопросы أسئلة 面试题 質問集",
);

/// Parts of the usual names of sections.
static SECTION_STEMS: WordList = WordList::new(
    "teamwork leadership communication customer planning safety problemsolving behavio situational \
     technical general opening closing warmup section teamarbeit führung kommunikation einstieg \
     abschluss équipe equipo liderazgo comunicación",
);

/// Words of short prompts, such as “Your strengths”.
static PROMPT_WORDS: WordList = WordList::new(
    "your yourself us strength strengths weakness weaknesses salary notice biggest greatest ihre \
     uns stärken schwächen vos votre nous sus tus nosotros",
);

/// Whether a text starts as a request or a question does.
pub(super) fn is_request(text: &str) -> bool {
    let mut words = text.split_whitespace().skip_while(|word| word.eq_ignore_ascii_case("please"));
    let first = words.next().unwrap_or_default();
    let second = words.next();
    let is_polite = first.ends_with('n') && second.is_some_and(|word| key(word) == "sie")
        || first.split('-').next().is_some_and(|verb| verb.ends_with("ez"));

    let word = key(first);
    let is_known = REQUESTS.has(&word) || INTERROGATIVES.has(&word) && !text.ends_with('.');
    is_polite
        || text.starts_with(['¿', '请'])
        || is_known && second.is_some() && !first.ends_with(':')
}

/// Whether any sentence of a text is a question or a request.
pub(super) fn asks(text: &str) -> bool {
    ends_question(text)
        || is_request(text)
        || text.contains("? ")
        || text.split_inclusive(". ").map(str::trim).any(is_request)
}

/// Whether a text is a few words that ask nothing.
pub(super) fn is_label(text: &str) -> bool {
    text.len() <= LABEL_BYTES_MAX
        && text.split_whitespace().count() <= LABEL_WORDS_MAX
        && !ends_sentence(text)
        && !asks(text)
}

pub(super) fn ends_with_colon(text: &str) -> bool {
    text.ends_with([':', '：'])
}

/// Whether a line stops where no sentence can.
pub(super) fn breaks_off(text: &str) -> bool {
    let last = text.rsplit_once(' ').map_or("", |(_, last)| last);
    text.ends_with([',', '，', '、'])
        || last.chars().all(char::is_lowercase) && JOINING.has(&fold(last))
}

/// Whether the first word is in lower case, unlike “iPhone”.
pub(super) fn starts_lower_case(text: &str) -> bool {
    let first = text.trim_start_matches('(').split(' ').next().unwrap_or_default();
    first.starts_with(char::is_lowercase) && !first.contains(char::is_uppercase)
}

pub(super) fn names_note(label: &str) -> bool {
    let label = label.split('(').next().unwrap_or(label);
    let label = label.trim_end_matches(|c: char| !c.is_alphabetic());
    let has_word = || label.split(' ').any(|word| NOTE_WORDS.has(&key(word)));
    NOTES.has(&key(label))
        || is_label(label) && !names_list(label) && !label.starts_with("Answer ") && has_word()
}

pub(super) fn names_probe(label: &str) -> bool {
    PROBES.has(key(label).trim_end_matches(char::is_numeric))
}

pub(super) fn names_list(text: &str) -> bool {
    let text = key(text);
    LIST_STEMS.occurs_in(&text) || matches!(&*text, "question" | "frage" | "pregunta")
}

/// “Porter questions”, but not “Questions for us”.
pub(super) fn is_list_title(text: &str) -> bool {
    names_list(text) && !is_prompt(text) && !text.contains(" you")
}

pub(super) fn names_section(text: &str) -> bool {
    let is_capitals = text.contains(char::is_uppercase) && !text.contains(char::is_lowercase);
    is_capitals || is_list_title(text) || SECTION_STEMS.occurs_in(&key(text))
}

pub(super) fn is_prompt(text: &str) -> bool {
    text.split_whitespace().any(|word| PROMPT_WORDS.has(&key(word)))
}

/// The start of a question that each item below completes, as in “Tell me about a time when…”.
pub(super) fn stem(text: &str) -> Option<&str> {
    let stem = text.strip_suffix([':', '…']).or_else(|| text.strip_suffix("..."))?.trim_end();
    let is_open = [" when", " where", " you", " time"].iter().any(|end| stem.ends_with(end));
    (is_open && stem.len() <= LABEL_BYTES_MAX && is_request(stem)).then_some(stem)
}
