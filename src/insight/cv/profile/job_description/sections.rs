//! Recognises the headings of a job ad, and what the lines below each are about.

use super::super::lines::{Line, Lines, Words};
use super::RequirementWeight;
use crate::text::lexicon::WordList;

/// A part of an ad.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Section {
    /// An introduction, or text under an unknown heading. Each sentence is judged by its words.
    Prose,
    Requirements(RequirementWeight),
    Duties,
    /// Benefits, the company, equal opportunity, how to apply.
    Ignored,
    /// The web page below the ad.
    Page,
}

/// A line that is no statement.
pub(super) enum Heading {
    /// It opens a section, whose text begins at this token.
    Opens(Section, usize),
    /// A labelled value such as "Location: Leeds". The section goes on.
    Field,
    /// It ends with a colon, but its words do not say what follows.
    Unknown,
}

/// What a heading opens. The first match counts.
const SECTIONS: [(Section, &str); 7] = [
    (
        Section::Requirements(RequirementWeight::Must),
        "about you|you offer|who you are|you bring|you'll bring",
    ),
    (Section::Prose, "about the role|about this role|about the job|about the position"),
    (
        Section::Ignored,
        "benefit*|perks|offer*|compensation|salary|pay|rewards|package|in it for|in return|\
         you get|you'll get|you will get|can expect|about|why|who we are|what we do|life at|\
         company|culture|values|mission|apply|application*|process|next steps|contact|diversity|\
         equal|eeo|inclusion|schedule|hours|location|environment|conditions|disclaimer",
    ),
    (
        Section::Requirements(RequirementWeight::Nice),
        "nice|preferred|bonus|plus|desirable|desired|advantage*|optional|ideally|useful|stand out",
    ),
    (
        Section::Duties,
        "responsibilit*|responsible|duties|tasks|functions|accountabilities|do|doing|day|involve*|\
         your role",
    ),
    (
        Section::Requirements(RequirementWeight::Must),
        "require*|qualifi*|must|essential*|need*|profile|skill*|experience|education|knowledge|\
         abilities|competenc*|criteria|specification|looking for|look for|candidate*|licen*|\
         certification*|attributes|you have|you are|you'll have|will have|should have|it takes",
    ),
    (Section::Prose, "overview|summary|description|role|position|purpose|opportunity"),
];

/// What a heading in plain words opens. The first match counts.
const PHRASES: [(Section, &str); 6] = [
    (Section::Ignored, "not for you|not for someone|isn't for you|not a fit|not a good fit"),
    (
        Section::Requirements(RequirementWeight::Nice),
        "bonus points|extra points|extra credit|even better|may also have|might also have|\
         nice to have*|good to have|great if you|nice if you|a plus if|a bonus if|set you apart|\
         sets you apart|you stand out|icing on|cherry on",
    ),
    (
        Section::Requirements(RequirementWeight::Must),
        "good fit|great fit|a fit|right fit|strong fit|good match|great match|you bring|\
         you'll bring|you will bring|about you|might thrive|thrive in this role|thrive here|\
         sound like you|sounds like you|is this you|is for you if|hear from you if|apply if|\
         should apply|someone who|somebody who|we're looking for|we are looking for|we look for|\
         we need from|we expect from|we ask of|to be successful|to succeed in this|\
         your background|your toolkit|your skills|your experience|love to see|like to see|\
         suit you if|meet you if|talk to you if|do well here|do well if|succeed here",
    ),
    (
        Section::Ignored,
        "look after you|take care of you|care for you|we support you|invest in you|we reward|\
         we offer|we can offer|we provide|we give|we'll give|we will give|in it for you|in return|\
         you get from|you'll get from|you'll receive|you'll enjoy|you'll love|you will love|\
         love working|good stuff|perks|our benefits|and benefits|benefits include|benefits and|\
         total rewards|reasons to|why join|why work|we've got you|our promise|our commitment|\
         our values|our culture|our story|how we work|how we hire|hiring process|\
         interview process|recruitment process|selection process|happens next|equal opportunit*|\
         fine print|small print|physical demands|work environment|advise against|your application|\
         use of ai in|using ai in your",
    ),
    (
        Section::Duties,
        "you'll do|you will do|you'll be doing|you will be doing|you would do|you'll work on|\
         you'll be working on|you'll own|you'll achieve|you'll tackle|get to do|your impact|\
         impact you|your mission|typical day|typical week|day in the life|your day|spend your|\
         job involves|role involves|in this role",
    ),
    (Section::Ignored, "you get|you'll get|you will get"),
];

/// A heading without a colon consists of these words, so "Strong writing skills" is none.
pub(crate) const HEADING_WORDS: WordList = WordList::of(
    "a abilities about accountabilities additional and application apply are attributes basic be \
     benefits bonus bring but can candidate certifications company compensation competencies \
     conditions contact core criteria culture day description desirable desired details \
     diversity do doing duties education employer environment equal equity essential expect \
     experience for functions get have haves hours how ideal in inclusion information \
     is it job key knowledge licenses location look looking main minimum mission must need next \
     nice not of offer opportunity or our overview package pay perks person physical points \
     position preferred primary process profile purpose qualifications required requirements \
     responsibilities return rewards role salary schedule skills specification steps summary \
     takes tasks technical the this to us useful values we we're what what's who will work \
     working you you'll your \
     evaluation expertise including limited professional",
);

/// The last word of a heading that begins with the job's or the company's name.
const LIST_NOUNS: WordList =
    WordList::of("benefits duties qualifications requirements responsibilities");

/// Labels of values that ask for nothing.
const FIELDS: &str = "location*|salary|pay|rate|wage|shift*|hours|schedule|duration|type|posted|\
    date|deadline|department|reports to|reporting to|title|position|reference|ref|keywords|\
    contact|email|phone|compensation|status|company|job types|offices";

/// Areas of work, whose names only sound like a heading of requirements.
const WORK_AREAS: &str = "guest experience|customer experience|client experience|user experience|\
    patient experience|employee experience|student experience|visitor experience|patient education";

/// Words of a heading, and of a sentence that leads into a list.
const HEADING_WORDS_MAX: usize = 7;
const LEAD_IN_WORDS_MAX: usize = 25;

/// Words of the label of a value.
const LABEL_WORDS_MAX: usize = 3;

pub(super) fn heading(lines: &Lines<'_>, line: &Line) -> Option<Heading> {
    let tokens = &line.tokens;
    let has_colon = |at: &usize| lines.gap(at + 1).iter().take(3).any(|c| *c == ':');
    let colon = tokens.clone().take(LEAD_IN_WORDS_MAX).find(has_colon);
    let label = tokens.start..colon.map_or(tokens.end, |at| at + 1);
    let words = lines.words(&label);
    let is_usual =
        label.len() <= HEADING_WORDS_MAX && words.each().all(|one| HEADING_WORDS.has(one));
    let opens = |section| Heading::Opens(section, label.end);
    match colon {
        Some(_) if label == *tokens && line.is_bullet => {
            section(&words).filter(|_| is_usual).map(opens)
        }
        Some(_) if label == *tokens => Some(section(&words).map_or(Heading::Unknown, opens)),
        Some(_) if label.len() <= LABEL_WORDS_MAX && words.has(FIELDS) => Some(Heading::Field),
        _ if line.is_bullet || !line.is_first => None,
        Some(_) => section(&words).filter(|_| is_usual).map(opens),
        None => {
            let is_alone = line.is_last && !lines.signs_after(tokens.end - 1).contains(&'.');
            let names_company = label.len() <= HEADING_WORDS_MAX
                && words.starts_with("about|why|life at|benefits of");
            // "Dental hygienist job responsibilities"
            let names_list = label.len() <= HEADING_WORDS_MAX
                && !words.has("with|of|meet*|other")
                && LIST_NOUNS.has(lines.document.fold_at(tokens.end - 1))
                && lines.gap(tokens.end).contains(&'\n')
                && lines.is_title_case(tokens);
            let is_heading = is_alone && (is_usual || names_company || names_list);
            is_heading.then(|| section(&words))?.map(opens)
        }
    }
}

/// The section that the words of a heading name.
pub(super) fn section(heading: &Words) -> Option<Section> {
    if let Some(section) = named(heading) {
        return Some(section);
    }
    let mut last = heading.each().collect::<Vec<_>>().into_iter().rev();
    // "As our cook, you will:"
    if matches!((last.next(), last.next()), (Some("will"), Some("you")) | (Some("you'll"), _))
        && heading.starts_with("as|you|you'll")
    {
        return Some(Section::Duties);
    }
    let (section, _) = SECTIONS.iter().find(|(_, phrases)| heading.has(phrases))?;
    if *section == Section::Requirements(RequirementWeight::Must)
        && heading.has(WORK_AREAS)
        && !heading.has("require*|qualifi*|skill*|must|essential*|need*|you|you'll|looking for")
    {
        return None;
    }
    // "Required and preferred skills", "Responsibilities and requirements"
    let is_mixed = matches!(section, Section::Duties | Section::Requirements(_))
        && heading.has("required and|requirements and|and requirements|and qualifications");
    Some(if is_mixed { Section::Requirements(RequirementWeight::Must) } else { *section })
}

/// The section that the phrases of a heading name.
pub(super) fn named(heading: &Words) -> Option<Section> {
    PHRASES.iter().find(|(_, phrases)| heading.has(phrases)).map(|(section, _)| *section)
}
