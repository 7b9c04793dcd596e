//! Chooses the claims of a CV to ask about: a post, a quantified achievement and a skill.

use std::collections::BTreeSet;
use std::sync::Arc;

use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::practice::career::CareerStageKind;
use greenroom_domain::practice::job_ad::{JobQuestion, Origin, Reason};
use greenroom_domain::text_validation::in_one_line;

use super::{LINE_BYTES_MAX, Sources, templates};
use crate::cv::profile::lines::{Line, Lines};
use crate::cv::profile::{JobProfile, ProfileStage, ReviewedProfile, Skill};
use crate::engine::Engine;
use crate::scoring::signals::{AmountUnit, amounts};
use crate::text::lexicon::WordClass;
use crate::text::{Document, cut};

/// Words of an achievement: fewer are a label with a figure.
const ACHIEVEMENT_WORDS_MIN: usize = 4;

/// At most one question of each kind. None is on a skill that a question of `on_ad` names.
pub(super) fn questions(
    engine: &Engine,
    sources: &Sources<'_>,
    job: &JobProfile,
    on_ad: &[JobQuestion],
) -> Vec<JobQuestion> {
    let read = |text: &str| Document::read(engine.lexicon(), text);
    let reviewed = engine.cached_profile(sources.cv, sources.career);
    let document = read(sources.cv);
    let cv = Cv { lines: Lines::read(&document), reviewed, asked_before: sources.asked_before };

    let hits = on_ad.iter().flat_map(|one| engine.skills().find(&read(&one.quote), &one.quote));
    let asked: Vec<&str> = hits.map(|hit| engine.skills().name(hit.skill)).collect();
    let is_new = |skill: &Skill| !asked.contains(&&*skill.name);
    [cv.post(), cv.achievement(&read(sources.ad)), cv.skill(job, is_new)]
        .into_iter()
        .flatten()
        .collect()
}

fn for_quote(question: KitQuestion, reason: Reason, quote: &str) -> JobQuestion {
    JobQuestion { question, reason, quote: quote.to_owned(), origin: Origin::Template }
}

struct Cv<'a> {
    lines: Lines<'a>,
    reviewed: Arc<ReviewedProfile>,
    asked_before: &'a [String],
}

impl Cv<'_> {
    /// The current post, or else the latest, among those that were read with certainty.
    fn post(&self) -> Option<JobQuestion> {
        let posts = self.reviewed.certain().filter(|stage| stage.kind == CareerStageKind::Work);
        let described = posts.filter_map(|stage: &ProfileStage| {
            let role = stage.role.as_ref()?;
            // A name that the owner corrected may have no place in the text.
            let placed = [Some(role), stage.employer.as_ref()];
            let placed = placed.into_iter().flatten().find(|name| name.to > 0)?;
            let post = match &stage.employer {
                Some(employer) => format!("{} at {}", role.text, employer.text),
                None => role.text.clone(),
            };
            let recency = (stage.begun.is_some() && stage.ended.is_none(), &stage.begun);
            Some((recency, post, self.quote_at(placed.from)?))
        });
        let (_, post, quote) = described.rev().max_by_key(|(recency, ..)| *recency)?;
        Some(for_quote(templates::for_post(&post), Reason::CvPost, &quote))
    }

    /// The line with a figure that shares the most words with the ad.
    fn achievement(&self, ad: &Document) -> Option<JobQuestion> {
        const STOP_WORDS: WordClass =
            WordClass::FUNCTION.or(WordClass::EVERYDAY).or(WordClass::NUMBER);
        let document = self.lines.document;
        let content_words =
            ad.tokens.iter().filter(|token| !token.bits.any(STOP_WORDS) && !token.number);
        let in_ad: BTreeSet<u32> = content_words.map(|token| token.stem).collect();
        let figures =
            amounts(document).into_iter().filter(|amount| amount.unit != AmountUnit::Year);
        let mut lines: Vec<&Line> = figures
            .filter_map(|amount| self.lines.at(document.tokens[amount.range.start].from))
            .collect();
        lines.dedup_by_key(|line| line.tokens.start);
        let ranked = lines.into_iter().filter_map(|line| {
            let tokens = &document.tokens[line.tokens.clone()];
            let changes = tokens.iter().any(|token| token.bits.any(WordClass::CHANGE));
            let is_claim = changes && tokens.len() >= ACHIEVEMENT_WORDS_MIN;
            let quote = self.quote(line).filter(|_| is_claim)?;
            let shared = tokens.iter().filter(|token| in_ad.contains(&token.stem)).count();
            Some(((!self.asked_before.contains(&quote), shared), quote))
        });
        let (_, quote) = ranked.rev().max_by_key(|(rank, _)| *rank)?;
        let question = templates::for_achievement(&quote);
        Some(for_quote(question, Reason::CvAchievement, &quote))
    }

    /// A skill that the ad names too, or else the first.
    fn skill(&self, job: &JobProfile, is_new: impl Fn(&Skill) -> bool) -> Option<JobQuestion> {
        let rank = |skill: &&Skill| {
            (job.requirements.iter().any(|line| line.skills.contains(&skill.name)), skill.years)
        };
        let skills = self.reviewed.profile.skills.iter().filter(|one| one.to > 0 && is_new(one));
        let skill = skills.rev().max_by_key(rank)?;
        let own_words = || in_one_line(&cut(&self.lines.document.text, (skill.from, skill.to)));
        let quote = self.quote_at(skill.from).unwrap_or_else(own_words);
        Some(for_quote(templates::for_cv_skill(&skill.name), Reason::CvSkill, &quote))
    }

    fn quote_at(&self, point: u32) -> Option<String> {
        self.quote(self.lines.at(point)?)
    }

    fn quote(&self, line: &Line) -> Option<String> {
        Some(self.lines.text(&line.tokens)).filter(|text| text.len() <= LINE_BYTES_MAX)
    }
}
