//! Finds what surrounds a list: page footers, the fields of a form, and an email or a chat.

use super::line::{Line, LineKind};
use super::wording::{asks, is_label, is_prompt, is_request, names_list};
use crate::kits::file::prose::ends_sentence;
use crate::tables::words::{WordList, fold, key};

static FIELDS: WordList = WordList::new(
    "from to cc sent subject date name candidate candidatename interviewer position signature von \
     an gesendet betreff datum de à objet envoyé nom para asunto enviado fecha nombre",
);

static PAGES: WordList = WordList::new("page seite página pág");

static GREETINGS: WordList = WordList::new(
    "hi hello hey dear hallo liebe lieber bonjour salut hola estimado estimada estimados",
);

static FAREWELLS: WordList = WordList::new(
    "thanks thankyou manythanks best bestwishes regards bestregards kindregards cheers sincerely \
     goodluck danke vielegrüße liebegrüße mitfreundlichengrüßen merci cordialement gracias saludos \
     unsaludo atentamente",
);

/// How a writer introduces or ends a list, in lower case and without accents.
const REMARKS: [&str; 15] = [
    "would you like me to",
    "do you want me to",
    "want me to",
    "shall i ",
    "let me know",
    "sent from my",
    "here are ",
    "please answer the",
    "please prepare the",
    "answer the following",
    "sure!",
    "certainly!",
    "hier sind ",
    "voici ",
    "aqui tienes ",
];

pub(super) fn mark(lines: &mut [Line]) {
    let first_item = lines.iter().position(|line| line.marker.is_some());
    let last_item = lines.iter().rposition(|line| line.marker.is_some());
    let is_list = lines.len() > 1;
    let mut is_signature = false;
    let mut is_opening = false;

    for (index, line) in lines.iter_mut().enumerate().filter(|_| is_list) {
        let text = line.text.as_str();
        let asks = asks(text);
        is_opening = is_greeting(text) || is_opening && line.is_plain() && !asks && !is_label(text);
        is_signature = FAREWELLS.has(&key(text)) || is_signature && line.is_plain() && !asks;

        // As in “Can you prepare these?” above the list, and “Would you like more?” below it.
        let is_above = Some(index) < first_item
            && ends_sentence(text)
            && (names_list(text) && !is_prompt(text) || text.contains(" these"));
        let is_below = last_item.is_some_and(|last| index > last)
            && line.follows_gap
            && text.starts_with("Would you like");

        let is_around = is_opening || is_signature || is_above || is_below || is_remark(text, asks);
        let is_bare = line.kind == LineKind::Text && !text.contains(char::is_alphabetic);
        if is_bare && !asks || line.is_plain() && (is_around || !asks && is_furniture(text)) {
            line.kind = LineKind::Clutter;
        }
    }
}

fn is_greeting(text: &str) -> bool {
    let mut words = text.split_whitespace();
    words.next().is_some_and(|word| GREETINGS.has(&key(word))) && words.count() < 4 && !asks(text)
}

fn is_remark(text: &str, asks: bool) -> bool {
    let folded = fold(text);
    // “Here are three tasks. Which comes first?” is a question.
    let goes_on = asks && !is_request(text) && text.contains(". ");
    !goes_on && REMARKS.iter().any(|start| folded.starts_with(start))
}

/// Whether a line is a page's footer, a field of a form, or the header of an email.
fn is_furniture(text: &str) -> bool {
    let words: Vec<String> = text.split_whitespace().map(key).collect();
    let is_page = |pair: &[String]| PAGES.has(&pair[0]) && pair[1].parse::<u16>().is_ok();
    let letters = key(text).replace(char::is_numeric, "");
    let is_count = text.starts_with(char::is_numeric) && matches!(&*letters, "of" | "page" | "von");
    let is_quote = |word: &String| matches!(&**word, "wrote" | "schrieb" | "ecrit" | "escribio");

    is_count
        || words.windows(2).any(is_page) && !ends_sentence(text)
        || text.split_once(':').is_some_and(|(name, _)| FIELDS.has(&key(name)))
        || text.ends_with(':') && words.iter().any(is_quote)
        || ["©", "Copyright ©", "http://", "https://", "www.", "```", "---"]
            .iter()
            .any(|start| text.starts_with(start))
}
