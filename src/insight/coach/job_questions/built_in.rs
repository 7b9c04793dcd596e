//! Finds the built-in question that asks for what a line of an ad requires.

use greenroom_domain::kit::KitQuestion;

use super::Sources;
use crate::cv::profile::lines::Words;

/// The built-in questions that suit an ad, each with the phrases that call for it.
pub(super) struct Library(Vec<(&'static str, KitQuestion)>);

/// Phrases of which the ad must have one, for a question that assumes a trade.
const ANY_AD: &str = "";
const SOFTWARE: &str = "software engineer*|developer*|backend|frontend|devops|sre|codebase";
const SCHOOL: &str = "teacher*|classroom|pupils";
const CARE: &str = "nurse*|nursing|carer*|caregiver*|care assistant*";
const SALES: &str = "sales|salesperson|account executive";

/// A longer line asks for more than one question covers.
const LINE_WORDS_MAX: usize = 22;

/// `KIT/QUESTION` or an id of the bank, the trade, and the phrases. The first match counts.
const TOPICS: [(&str, &str, &str); 27] = [
    ("backend-engineer/outage", SOFTWARE, "on call|incident response|incidents|outage*"),
    ("backend-engineer/review-dispute", SOFTWARE, "code review*"),
    ("backend-engineer/slow-service", SOFTWARE, "bottleneck*|performance tuning|slow queries"),
    ("backend-engineer/design-choice", SOFTWARE, "system design|software architecture"),
    ("frontend-engineer/keyboard-barrier", SOFTWARE, "accessibility|wcag"),
    ("data-engineer/silent-failure", ANY_AD, "data pipeline*"),
    ("teacher/disruptive-student", SCHOOL, "classroom management|behaviour management"),
    ("teacher/good-lesson", SCHOOL, "lesson plan*|plan lessons|planning lessons"),
    ("teacher/disclosure", SCHOOL, "safeguarding|child protection"),
    ("teacher/difficult-parent-meeting", SCHOOL, "with parents"),
    ("nurse-or-carer/strange-tablet", CARE, "administer medication*|medication administration"),
    ("nurse-or-carer/small-change", CARE, "changes in patient*|changes in condition"),
    ("sales/new-customers", SALES, "prospecting|cold call*|new business|lead generation"),
    ("sales/objection", SALES, "objection*"),
    ("sales/won-deal", SALES, "close deals|closing deals|close sales|closing sales"),
    ("customer-support/angry-customer", ANY_AD, "customer complaints|customer service skills"),
    ("accounts-office/two-totals", "accounting|accounts|bookkeep*", "reconcil*"),
    ("accounts-office/in-confidence", ANY_AD, "confidentiality|confidential information"),
    ("any-job/small-slip", ANY_AD, "attention to detail*|detail oriented|eye for detail"),
    ("any-job/not-safe", ANY_AD, "health and safety|safety procedures|safety standards"),
    ("leadership-3", ANY_AD, "mentor|mentoring"),
    ("planning-2", ANY_AD, "time management|multi task*|multitask*|multiple priorities"),
    ("problem-solving-1", ANY_AD, "problem solving|problem solver"),
    ("teamwork-1", ANY_AD, "team player|teamwork|part of a team"),
    ("communication-1", ANY_AD, "communication skills|communicator|non technical"),
    ("ownership-1", ANY_AD, "own initiative|self starter|take initiative|self motivated"),
    ("learning-1", ANY_AD, "willing to learn|willingness to learn|desire to learn|eager to learn"),
];

impl Library {
    pub(super) fn for_ad(sources: &Sources<'_>, ad: &Words) -> Library {
        let suited = TOPICS.iter().filter(|(_, trade, _)| *trade == ANY_AD || ad.has(trade));
        let found = suited.filter_map(|(id, _, phrases)| Some((*phrases, question(sources, id)?)));
        Library(found.collect())
    }

    pub(super) fn find(&self, line: &Words) -> Option<KitQuestion> {
        let (_, question) = self.0.iter().find(|(phrases, _)| line.has(phrases))?;
        (line.each().count() <= LINE_WORDS_MAX).then(|| question.clone())
    }
}

fn question(sources: &Sources<'_>, id: &str) -> Option<KitQuestion> {
    if let Some((kit, id)) = id.split_once('/') {
        let kit = sources.kits.iter().find(|one| one.id == kit)?;
        return kit.questions.iter().find(|one| one.id == id).cloned();
    }
    let one = sources.bank.iter().find(|one| one.id == id)?.clone();
    Some(KitQuestion {
        text: one.text,
        looks_for: one.looks_for,
        follow_ups: one.follow_ups,
        example: one.example,
        reference: one.reference,
        red_flags: one.red_flags,
        ..KitQuestion::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_topic_names_a_question_that_exists() {
        for (id, ..) in TOPICS {
            let (file, id) = match id.split_once('/') {
                Some((kit, id)) => (format!("kits/{kit}"), id),
                None => ("questions/practice".to_owned(), id),
            };
            let path = format!("{}/../../assets/{file}.toml", env!("CARGO_MANIFEST_DIR"));
            let text = std::fs::read_to_string(path).unwrap();
            assert!(text.contains(&format!("\nid = \"{id}\"\n")), "{file}: {id}");
        }
    }
}
