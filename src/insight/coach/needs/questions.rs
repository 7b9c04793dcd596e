//! The question about a need. Its wordings and key points are model-written.
//!
//! **Invariant:** a need is only ever quoted whole, so a question is grammatical whatever its form.
//! **Invariant:** no key point names the need. Whether a story fits it is too unsure to grade on.
//! **Invariant:** a question's text is its id, so a change of wording parts it from its answers.

use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::practice::job_ad::{JobQuestion, Origin, Reason};

use super::vocabulary::opens_with_verb;
use crate::coach::practice_plan::RECENT_PRACTICES;
use crate::cv::profile::lines::Words;
use crate::engine::Engine;
use crate::text::Document;

/// What is asked about one form of need.
struct Template {
    /// At least one for each practice of a series.
    asks: &'static [&'static str],
    /// Each point with its follow-up. `assets/coaching/job-templates.toml` has their notes.
    points: [(&'static str, &'static str); 3],
}

/// What comes before and after the quoted need.
const DUTY_OPENINGS: [(&str, &str); 7] = [
    ("One of the duties is: ", "."),
    ("", " is part of this job."),
    ("Our ad says: ", "."),
    ("The job includes this: ", "."),
    ("We list ", " among the duties."),
    ("Let's talk about this duty: ", "."),
    ("Here is part of the work: ", "."),
];
const REQUIREMENT_OPENINGS: [(&str, &str); 7] = [
    ("We ask for this: ", "."),
    ("", " is on our list."),
    ("Our ad says: ", "."),
    ("One thing that we look for is: ", "."),
    ("Our ad mentions ", "."),
    ("Let's turn to this: ", "."),
    ("This matters in the job: ", "."),
];

const STORY: [(&str, &str); 3] = [
    ("I dealt with a specific situation in my own work.", "Which one occasion shows it best?"),
    ("I took specific steps myself.", "What did you do yourself?"),
    ("What I did made a difference to other people.", "What came of it, and for whom?"),
];

const DUTY: Template = Template {
    asks: &[
        "Tell me about a time when you did this, or something like it.",
        "When have you done similar work, and how did you go about it?",
        "What has been your hardest task of this kind, and how did you handle it?",
        "Talk me through a recent example from your own work.",
        "Describe a time when you did this well. What came of it?",
        "Tell me about a time when work like this did not go to plan. What did you do?",
        "Which piece of your own work shows best that you can do this?",
        "Give me an example of how you have handled this, and how it turned out.",
        "Think of a busy day with work of this kind. How did you get it done?",
        "What is the closest that you have come to this? Walk me through it.",
        "When did doing this well make a difference to someone? Tell me what you did.",
        "Tell me about a problem that you met in such work, and how you solved it.",
        "Pick one occasion when this was your task, or something close to it. What happened?",
        "Which work of this kind are you proudest of? Take me through your steps.",
        "Share an example that shows how you approach this, from start to finish.",
    ],
    points: STORY,
};

const QUALITY: Template = Template {
    asks: &[
        "Tell me about a time when you showed this.",
        "When has this been put to the test for you, and what did you do?",
        "Give me an example from your own work, and tell me how it turned out.",
        "Describe a situation that called for this. How did you handle it?",
        "Which occasion would a colleague pick to show this in you? Talk me through it.",
    ],
    points: STORY,
};

const EXPERIENCE: Template = Template {
    asks: &[
        "Where have you done such work, and what was the hardest problem that you solved there?",
        "Tell me about your own experience, and a difficulty that you dealt with.",
        "Which of your experience comes closest? Talk me through one demanding piece of it.",
        "What have you done in this area, and which challenge are you proudest of meeting?",
        "Describe your background here, with one example of a problem that you handled.",
    ],
    points: [
        (
            "I have hands-on experience from a job or a project.",
            "Where have you done this work or something like it, and what was your part?",
        ),
        (
            "I dealt with a specific difficulty in that work.",
            "What was the hardest part, and what did you do about it?",
        ),
        ("My work led to a good result.", "How did it turn out, and how do you know?"),
    ],
};

const TOOL: Template = Template {
    asks: &[
        "What is the hardest problem that you have solved with such tools?",
        "Talk me through a demanding task in which you used this, or something similar.",
        "What have you used this for, and how did you get past a difficulty with it?",
        "Tell me about a tricky piece of work that shows your skill here. How did it turn out?",
        "Describe a problem that you solved this way. What was better afterwards?",
    ],
    points: [
        (
            "I used a program, a system or a similar tool for a specific task.",
            "What exactly did you do with it, or with the nearest tool that you know?",
        ),
        (
            "I solved a difficulty that came up in that work.",
            "What was hardest, and how did you solve it?",
        ),
        (
            "My work had a result that others benefited from.",
            "What was better afterwards, and for whom?",
        ),
    ],
};

const KNOWLEDGE: Template = Template {
    asks: &[
        "Tell me about a time when knowing this changed what you did.",
        "When have you put this knowledge to use, and what came of it?",
        "Describe a decision that you could only make because you knew the subject.",
        "Give me an example of a problem that you prevented or solved with what you know here.",
        "Talk me through a real task in which you relied on this. What did you decide?",
    ],
    points: [
        (
            "I applied my knowledge of the subject to a real task.",
            "In which task did you need to know this?",
        ),
        ("I made a decision because of what I knew.", "What did you do differently because of it?"),
        (
            "My decision prevented a problem or improved the result.",
            "What would have happened otherwise?",
        ),
    ],
};

const QUALIFICATION: Template = Template {
    asks: &[
        "What training do you have, how have you used it, and how do you keep it up to date?",
        "Tell me about your training, a time when you relied on it, and what you have learned \
         since.",
        "Where do you stand with this? Tell me how you use your training and keep it current.",
        "How has your training helped you in real work, and how do you keep learning?",
        "Talk me through your qualifications, one use that you made of them, and how you stay \
         current.",
    ],
    points: [
        (
            "I have completed relevant training, or I am working towards it.",
            "Which training have you completed, or when will you?",
        ),
        (
            "I used something from my training in real work.",
            "When did you use something that you learned there?",
        ),
        ("I keep my knowledge up to date.", "What did you last learn, and how?"),
    ],
};

/// Only the person's own word chooses this, and never what their CV leaves out.
const NO_EXPERIENCE: Template = Template {
    asks: &[
        "If this is new to you, what is the nearest thing that you have done, and how would you \
         get up to speed?",
        "How much of this is new to you? Tell me what you would build on, and how you would learn \
         the rest.",
        "Where do you stand with this today, what comes closest in your experience, and what is \
         your plan?",
        "If you do not have this yet, what do you bring in its place, and how would you catch up?",
        "Tell me frankly what you would have to learn here, what you can draw on, and where you \
         would start.",
    ],
    points: [
        ("I do not have this experience yet.", "Have you done this yourself before?"),
        (
            "I have done something related that would help me.",
            "What have you done that comes closest to it?",
        ),
        (
            "I have a plan for learning what is new to me.",
            "What would you do in your first weeks to learn the rest?",
        ),
    ],
};

/// A certificate is held or not.
const QUALIFICATIONS: &str = "degree|bachelor*|master's|masters|diploma|phd|ph d|licence|license|\
    licensed|licensure|certification*|certificate*|certified|credential*|qualification*|\
    registration|bsc|msc|b sc|m sc|beng|ba|bs|nvq|graduate of|graduation|accredited";

/// The question about a need, which quotes it. It depends on nothing but the arguments.
pub fn question(
    engine: &Engine,
    need: &str,
    reason: Reason,
    has_no_experience: bool,
) -> JobQuestion {
    worded(template(engine, need, reason, has_no_experience), need, reason, 0)
}

/// [`question`], and then its other wordings for the later practices of a series.
pub(crate) fn wordings(engine: &Engine, need: &super::Need) -> impl Iterator<Item = JobQuestion> {
    let template = template(engine, &need.text, need.reason, need.has_no_experience);
    (0..=RECENT_PRACTICES).map(move |turn| worded(template, &need.text, need.reason, turn))
}

/// Whether a question has the key points for a person without experience of its need.
pub fn is_for_no_experience(question: &KitQuestion) -> bool {
    question.looks_for.iter().eq(NO_EXPERIENCE.points.iter().map(|(point, _)| point))
}

/// Whether words name a degree, a licence or a certificate.
pub(super) fn names_qualification(words: &Words) -> bool {
    words.has(QUALIFICATIONS) && !words.has("high degree|degree of")
}

fn template(engine: &Engine, need: &str, reason: Reason, is_new: bool) -> &'static Template {
    let words = Words::of(need);
    let names_tool = || {
        let (engine, skills) = (engine.call(), engine.skills());
        let hits = skills.find(&Document::read(engine.lexicon(), need), need);
        hits.iter().any(|hit| skills.is_tool(skills.name(hit.skill)))
            || words.has("software|microsoft|ms office|computer*")
    };

    match () {
        () if is_new => &NO_EXPERIENCE,
        () if reason == Reason::Duty => &DUTY,
        () if names_qualification(&words) => &QUALIFICATION,
        () if opens_with_verb(need) && !words.starts_with("demonstrat*|display*") => &DUTY,
        () if words.has("year|years|track record|background") => &EXPERIENCE,
        () if names_tool() => &TOOL,
        () if words.has("experience*") => &EXPERIENCE,
        () if words.has("knowledge*|understanding|familiar*") => &KNOWLEDGE,
        () => &QUALITY,
    }
}

fn worded(template: &Template, need: &str, reason: Reason, turn: usize) -> JobQuestion {
    // The need chooses its wording, so that neighbours in a list seldom sound alike.
    let seed = need.bytes().fold(0, |seed, byte| (seed * 31 + usize::from(byte)) % 65_521);
    let openings = if reason == Reason::Duty { DUTY_OPENINGS } else { REQUIREMENT_OPENINGS };
    let (before, after) = openings[(seed + turn) % openings.len()];
    let ask = template.asks[(seed / openings.len() + turn) % template.asks.len()];
    let after = if after == "." && need.ends_with(['.', '!', '?']) { "" } else { after };

    // Half of an answer without experience is a plan, so it is not judged as a story.
    let is_story =
        template.points != NO_EXPERIENCE.points && template.points != QUALIFICATION.points;
    let question = KitQuestion {
        text: format!("{before}“{need}”{after} {ask}"),
        looks_for: template.points.iter().map(|(point, _)| (*point).to_owned()).collect(),
        follow_ups: template.points.iter().map(|(_, ask)| (*ask).to_owned()).collect(),
        asks: Some(if is_story { QuestionType::Story } else { QuestionType::Opinion }),
        ..KitQuestion::default()
    };
    JobQuestion { question, reason, quote: need.to_owned(), origin: Origin::Template }
}
