//! Decides which words of an answer can confirm a key point about the job.
//!
//! **Invariant:** it only withholds a point, and before the reader runs, so no tick is shown and
//! then taken back.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use greenroom_domain::interviews::content_detail::{AnswerSpan, JobDetail};
use greenroom_inference::embedding::cosine;
use greenroom_inference::entailment::ModelError;

use crate::clauses::Span;
use crate::job::JobBrief;
use crate::models::ContentModels;
use crate::notes::JobLink;
use crate::thresholds::{FITS_JOB, NEAR_JOB, PARTICULAR_IN_ANSWER, PARTICULAR_IN_PASSAGE};
use crate::words::{self, Phrases};
use crate::{particular, wording};

/// Words by which a speaker turns to the job on offer, or to what they want next.
static TURNS: LazyLock<Phrases> = LazyLock::new(|| {
    Phrases::of(
        "this _ job|this _ role|this _ position|this _ post|this _ opportunity|this _ opening|\
         this _ vacancy|this one|this work|this place|this _ company|this _ organi*|this _ team|\
         this school|this hospital|this firm|the role|the position|the job|the post|the ad|\
         the advert*|your|yours|youre|youve|you need|you want|you ask*|you do|you have|you are|\
         you offer|you work|you run|you serve|for you|with you|to you|here|join*|applied|applying|\
         i _ want|id like|id love|would _ like|would _ love|looking for|looking to|keen|hoping|\
         i hope|ready to|ready for|next step|drew me|draws me|drawn to|attract*|appeal*|excit*",
    )
});

/// Words by which a passage takes up the one before it, as in "That is why I applied".
static REFERENCES: LazyLock<Phrases> = LazyLock::new(|| {
    Phrases::of(
        "that is|thats|which is|so i|so im|so this|so when|those|these|the same|all of that|\
         all that|do that|bring that|use that|of that|that would|that will|it would|that _ skill*|\
         that _ experience|that _ strength|this _ skill*|this strength|both",
    )
});

/// Passages that are compared with the job: about five minutes of speech.
const PASSAGES_MAX: usize = 60;

/// The needs that are remembered as nearest to an answer.
const NEAREST_NEEDS: usize = 3;

/// How an answer relates to its job, or without one, to any particular job.
pub(super) struct JobFit {
    /// The passages that are about it.
    fitting: Vec<Span>,
    /// Those that turn to the job, in words or beside words that fit it.
    links: Vec<Span>,
    /// The last one that turns to the job in words that fit any.
    empty_link: Option<Span>,
    is_general: bool,
    nearest_needs: Vec<String>,
}

/// How near each passage is to a job.
struct Nearness {
    is_about: bool,
    passages: Vec<bool>,
    /// For each need, from 0 to 1.
    needs: Vec<f32>,
}

impl JobFit {
    pub(super) fn of(
        models: &ContentModels,
        job: Option<&JobBrief>,
        answer: &str,
        passages: &[Span],
    ) -> Result<JobFit, ModelError> {
        // People make the link last, so a very long answer loses its start.
        let passages = &passages[passages.len().saturating_sub(PASSAGES_MAX)..];
        let texts = Vec::from_iter(passages.iter().map(|span| wording::slice(answer, *span)));
        let stems = Vec::from_iter(texts.iter().map(|text| particular::stems(text)));
        let is_particular = |at: usize| stems[at].len() >= PARTICULAR_IN_PASSAGE;
        let is_general = particular::stems(answer).len() < PARTICULAR_IN_ANSWER;

        let job = job.filter(|job| !job.needs.is_empty());
        let near = match job {
            Some(job) => Nearness::to(models, job, answer, &texts)?,
            None => Nearness {
                is_about: true,
                passages: (0..texts.len()).map(is_particular).collect(),
                needs: Vec::new(),
            },
        };

        // People know more of an employer than its ad says.
        let name = job.map(name_of).unwrap_or_default();
        let names = |at: usize| !name.is_empty() && name.is_subset(&stems[at]);
        let tells_of_employer =
            |at: usize| names(at) && stems[at].len() >= name.len() + PARTICULAR_IN_PASSAGE;
        let fits = |at: usize| {
            let is_near = |at| near.is_about && near.passages[at] || tells_of_employer(at);
            !is_general && at < texts.len() && is_near(at)
        };

        let has = |phrases: &Phrases, at: usize| phrases.count(&words::of(&texts[at])) > 0;
        let takes_up = |at: usize| at > 0 && has(&REFERENCES, at) && fits(at - 1);
        let turns = (0..texts.len()).filter(|at| has(&TURNS, *at) || names(*at));
        let (links, empty): (Vec<_>, Vec<_>) =
            turns.partition(|at| fits(*at) || fits(at + 1) || takes_up(*at));
        let empty_link = empty.into_iter().rfind(|at| stems[*at].is_empty());

        Ok(JobFit {
            fitting: (0..texts.len()).filter(|at| fits(*at)).map(|at| passages[at]).collect(),
            links: links.into_iter().map(|at| passages[at]).collect(),
            empty_link: empty_link.map(|at| passages[at]),
            is_general,
            nearest_needs: job.map(|job| nearest(job, &near.needs)).unwrap_or_default(),
        })
    }

    /// The passages that can confirm a point. Without any, it is withheld.
    pub(super) fn passages_for(&self, link: JobLink) -> &[Span] {
        match link {
            JobLink::Answer => &self.fitting,
            JobLink::Sentence => &self.links,
        }
    }

    pub(super) fn detail(&self, has_job: bool, withheld: Vec<u32>) -> JobDetail {
        let general_words = self.empty_link.filter(|_| !withheld.is_empty());
        JobDetail {
            has_job,
            withheld,
            is_general: self.is_general,
            general_words: general_words.map(|(from, to)| AnswerSpan { from, to }),
            nearest_needs: self.nearest_needs.clone(),
        }
    }
}

impl Nearness {
    /// Only particular words are compared, because "I am a great fit for this role" is near any ad.
    fn to(
        models: &ContentModels,
        job: &JobBrief,
        answer: &str,
        passages: &[String],
    ) -> Result<Nearness, ModelError> {
        let needs = job.needs.iter().map(|need| need.text.as_str());
        let others = job.about_employer.iter().chain([&job.title]).map(String::as_str);
        let lines: Vec<&str> = needs.chain(others).collect();
        let Some(encoder) = &models.encoder else {
            return Ok(Nearness::by_words(job, &lines, passages));
        };

        let essence = |text: &str| particular::words(text).join(" ");
        let work = format!("{}. {}", job.title, lines[..job.needs.len()].join(". "));
        let employer = format!(
            "{} {}",
            job.employer.as_deref().unwrap_or_default(),
            job.about_employer.join(" ")
        );
        let wholes = [answer, &work, &employer].map(essence);
        let lines = Vec::from_iter(lines.iter().map(|line| essence(line)));
        let passages = Vec::from_iter(passages.iter().map(|passage| essence(passage)));

        let texts = wholes.iter().chain(&lines).chain(&passages).map(String::as_str);
        let texts: Vec<&str> = texts.collect();
        let vectors = encoder.encode(&texts)?;
        let likeness = |a: usize, b: usize| {
            let is_empty = texts[a].is_empty() || texts[b].is_empty();
            if is_empty { 0.0 } else { cosine(&vectors[a], &vectors[b]) }
        };

        let of_job = 1..wholes.len() + lines.len();
        let of_answer = of_job.end..texts.len();
        let best = |one: usize, others: &std::ops::Range<usize>| {
            others.clone().map(|other| likeness(one, other)).fold(0.0, f32::max)
        };
        let of_needs = wholes.len()..wholes.len() + job.needs.len();
        let is_clear = |at: usize| texts[at].contains(' ') && best(at, &of_job) >= FITS_JOB;
        Ok(Nearness {
            is_about: best(0, &of_job) >= NEAR_JOB && of_answer.clone().any(is_clear),
            passages: of_answer.clone().map(|at| best(at, &of_job) >= NEAR_JOB).collect(),
            needs: of_needs.map(|at| best(at, &of_answer)).collect(),
        })
    }

    /// Without the encoder, a passage fits if it has one of the job's particular words.
    fn by_words(job: &JobBrief, lines: &[&str], passages: &[String]) -> Nearness {
        let wanted = particular::stems(&lines.join(". "));
        let said = particular::stems(&passages.join(" "));

        let fits = |passage: &String| !particular::stems(passage).is_disjoint(&wanted);
        let share = |line: &&str| {
            let stems = particular::stems(line);
            stems.intersection(&said).count() as f32 / stems.len().max(1) as f32
        };
        Nearness {
            is_about: said.intersection(&wanted).count() >= PARTICULAR_IN_PASSAGE,
            passages: passages.iter().map(fits).collect(),
            needs: lines[..job.needs.len()].iter().map(share).collect(),
        }
    }
}

/// The first words of the employer's name, by which people call it.
fn name_of(job: &JobBrief) -> BTreeSet<String> {
    let words = particular::words(job.employer.as_deref().unwrap_or_default());
    particular::stems(&words[..words.len().min(2)].join(" "))
}

fn nearest(job: &JobBrief, nearness: &[f32]) -> Vec<String> {
    let mut needs: Vec<_> = job.needs.iter().zip(nearness).collect();
    needs.sort_by(|a, b| b.1.total_cmp(a.1));
    needs.into_iter().take(NEAREST_NEEDS).map(|(need, _)| need.text.clone()).collect()
}
