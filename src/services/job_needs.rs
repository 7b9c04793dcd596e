//! A job's needs as a person has them, with their evidence looked up in the current CV.
//!
//! `cv_lines` divides the CV, `ranking` orders its lines for a need, and `matching` runs the
//! sentence encoder for that.
//!
//! **Invariant:** reading needs runs no model.

pub mod cv_lines;
pub mod matching;
pub(crate) mod ranking;
pub(crate) mod words;

use std::sync::Arc;

use greenroom_domain::id::{JobAdId, PersonId};
use greenroom_domain::practice::job_ad::{JobAd, JobQuestion, Reason};
use greenroom_domain::practice::needs::{
    ClosestLines, CvMatch, EvidenceChoice, JobNeed, StoredNeeds, TextId,
};
use greenroom_insight::Engine;
use greenroom_insight::coach::needs::{self, AdSummary, Need};
use greenroom_store::{Fault, query};
use sha2::{Digest, Sha256};

/// Bytes of a text's hash. A CV has too few lines for two to share one.
const ID_BYTES: usize = 8;

/// What is stored about a job and its owner's CV.
pub struct StoredJob {
    ad: JobAd,
    needs: Option<StoredNeeds>,
    cv: String,
}

/// A job with its needs, and its owner's CV.
pub struct JobNeeds {
    /// The job title.
    pub title: String,
    /// What its ad says.
    pub ad: AdSummary,
    /// The stored needs, or else those of the ad.
    pub items: Vec<JobNeed>,
    /// Whether `items` are stored.
    pub is_stored: bool,
    /// Whether the person has a CV.
    pub has_cv: bool,
    /// The lines of the CV that can be evidence, in its order.
    pub lines: Vec<CvLine>,
    /// Whether the CV has more of them than are read.
    pub has_more_lines: bool,
    cv_match: Option<CvMatch>,
}

/// A statement of a CV.
#[derive(Clone)]
pub struct CvLine {
    /// See [`text_id`].
    pub id: TextId,
    /// On one line.
    pub text: String,
}

/// What a person has for a need now.
pub enum Evidence<'a> {
    /// A line that they chose.
    Chosen(&'a CvLine),
    /// A very close line, which they have neither chosen nor removed.
    FilledIn(&'a CvLine),
    /// Their own words.
    Own(&'a str),
    /// They said that they have none.
    NoExperience,
    /// They removed it.
    Cleared,
}

impl StoredJob {
    /// `None` unless the job is this person's. A need's story is read as their own words.
    pub fn load(
        db: &query::Connection,
        person: PersonId,
        job: JobAdId,
    ) -> Result<Option<StoredJob>, Fault> {
        let Some(ad) = query::practice::job_ad::find(db, person, job)? else { return Ok(None) };
        let mut needs = query::practice::job_ad::needs(db, job)?;
        for need in needs.iter_mut().flat_map(|stored| &mut stored.items) {
            if let Some(id) = need.story() {
                let story = query::practice::story::find(db, person, id)?;
                need.choice = story.map(|story| EvidenceChoice::Own(story.evidence()));
            }
        }

        let cv = query::accounts::person::context(db, person)?.unwrap_or_default().cv_text;
        Ok(Some(StoredJob { ad, needs, cv }))
    }

    /// Reads the ad and the CV.
    pub fn read(self, engine: &Engine) -> JobNeeds {
        let is_stored = self.needs.is_some();
        let StoredNeeds { items, cv_match } = self.needs.unwrap_or_default();
        let ad = summary(engine, &self.ad.text);
        let items = if is_stored { items } else { undecided(&ad.needs) };

        let all_lines = engine.cached(&[self.cv.as_str()], || lines_of(&self.cv));
        let has_more_lines = all_lines.len() > cv_lines::LINES_MAX;
        let lines = all_lines.iter().take(cv_lines::LINES_MAX).cloned().collect();

        let (title, has_cv) = (self.ad.title, !self.cv.trim().is_empty());
        JobNeeds { title, ad, items, is_stored, has_cv, lines, has_more_lines, cv_match }
    }
}

impl JobNeeds {
    /// The line with this id, if the CV still has it.
    pub fn line(&self, id: &str) -> Option<&CvLine> {
        self.lines.iter().find(|line| line.id == id)
    }

    /// The lines that were closest to a need when it was last compared, the closest first.
    pub fn closest(&self, need: &JobNeed) -> Vec<&CvLine> {
        let ids = self.matched(need).into_iter().flat_map(|closest| &closest.lines);
        ids.filter_map(|id| self.line(id)).collect()
    }

    /// A chosen line that the CV no longer has counts as no choice.
    pub fn evidence<'a>(&'a self, need: &'a JobNeed) -> Option<Evidence<'a>> {
        let chosen = need.choice.as_ref().and_then(|choice| match choice {
            EvidenceChoice::Cv(id) => self.line(id).map(Evidence::Chosen),
            EvidenceChoice::Own(text) => Some(Evidence::Own(text)),
            EvidenceChoice::Story(_) => None,
            EvidenceChoice::NoExperience => Some(Evidence::NoExperience),
            EvidenceChoice::Cleared => Some(Evidence::Cleared),
        });

        chosen.or_else(|| {
            let sure = self.matched(need).filter(|closest| closest.is_sure)?;
            self.line(sure.lines.first()?).map(Evidence::FilledIn)
        })
    }

    fn matched(&self, need: &JobNeed) -> Option<&ClosestLines> {
        let id = text_id(&need.text);
        self.cv_match.as_ref()?.needs.iter().find(|closest| closest.need == id)
    }
}

/// The stored needs, or the ad's for a job that was saved without them.
pub fn or_in_ad(engine: &Engine, stored: Option<Vec<JobNeed>>, ad: &str) -> Vec<JobNeed> {
    stored.unwrap_or_else(|| undecided(&summary(engine, ad).needs))
}

/// The question that practises a need.
pub fn question(engine: &Engine, need: &JobNeed) -> JobQuestion {
    needs::question(engine, &need.text, need.reason, need.has_no_experience())
}

/// A job's stored needs, as the choice of questions takes them.
pub fn for_questions(db: &query::Connection, job: JobAdId) -> Result<Option<Vec<Need>>, Fault> {
    let convert = |need: JobNeed| Need {
        has_no_experience: need.has_no_experience(),
        text: need.text,
        reason: need.reason,
    };
    let stored = query::practice::job_ad::needs(db, job)?;
    Ok(stored.map(|stored| stored.items.into_iter().map(convert).collect()))
}

/// Identifies a text, whatever its case, spacing and final punctuation. Ids are stored, so this
/// function must never change.
pub fn text_id(text: &str) -> TextId {
    let words = text.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase();
    let hash = Sha256::digest(words.trim_end_matches(['.', ';', ',', '!']));
    hash[..ID_BYTES].iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat()
}

fn summary(engine: &Engine, ad: &str) -> AdSummary {
    Arc::unwrap_or_clone(engine.cached(&[ad], || needs::read(engine, ad)))
}

fn lines_of(cv: &str) -> Vec<CvLine> {
    cv_lines::read(cv).into_iter().map(|text| CvLine { id: text_id(&text), text }).collect()
}

fn undecided(in_ad: &[(String, Reason)]) -> Vec<JobNeed> {
    in_ad.iter().cloned().map(|(text, reason)| JobNeed { text, reason, choice: None }).collect()
}
