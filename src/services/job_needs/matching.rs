//! Compares a job's needs with the lines of a CV, with the sentence encoder if there is one.

use std::time::Duration;

use greenroom_domain::id::PersonId;
use greenroom_domain::practice::needs::{ClosestLines, CvMatch, TextId};
use greenroom_inference::embedding::cosine;
use greenroom_runtime::pool::{Requester, RequesterId};
use greenroom_store::Fault;

use super::ranking::Ranking;
use super::{JobNeeds, text_id};
use crate::app::{App, SharedApp};
use crate::outline::encoder::{self, CachingEncoder};

/// How long a request waits for the encoder: well below the timeout of a whole request. It is as
/// long as the web app's usual timeout, so the web app lists the route as slow.
const ENCODER_WAIT: Duration = Duration::from_secs(20);

/// Texts in one turn at the encoder. Others get theirs in between, and little is read in vain after
/// a timeout.
const BATCH: usize = 16;

/// Whether a comparison would tell more than the stored one: after a change to the CV or a need,
/// or because a model has been installed.
pub fn is_due(app: &App, job: &JobNeeds) -> bool {
    if job.lines.is_empty() || job.items.is_empty() {
        return false;
    }

    job.cv_match.as_ref().is_none_or(|stored| {
        stored.cv != cv_id(job)
            || job.items.iter().any(|need| job.matched(need).is_none())
            || !stored.by_model && encoder::folder(app).is_some()
    })
}

/// The closest lines for each need; `None` without a CV. If the encoder is missing or busy, they
/// are found by word overlap.
pub async fn run(
    app: &SharedApp,
    person: PersonId,
    job: &JobNeeds,
) -> Result<Option<CvMatch>, Fault> {
    if !is_due(app, job) {
        return Ok(job.cv_match.clone().filter(|_| !job.lines.is_empty()));
    }

    let needs: Vec<String> = job.items.iter().map(|need| need.text.clone()).collect();
    let lines: Vec<String> = job.lines.iter().map(|line| line.text.clone()).collect();
    let vectors = encode(app, person, [needs.as_slice(), lines.as_slice()].concat()).await;

    let cv = cv_id(job);
    let work = move |_: &_| {
        let ranking = Ranking::of(&lines);
        let closest = |(at, need): (usize, &String)| {
            let cosines: Option<Vec<f32>> = vectors
                .as_ref()
                .map(|all| all[needs.len()..].iter().map(|line| cosine(&all[at], line)).collect());
            let (places, is_sure) = ranking.closest(need, cosines.as_deref());
            let ids = places.into_iter().map(|place| text_id(&lines[place]));
            ClosestLines { need: text_id(need), lines: ids.collect(), is_sure }
        };
        let needs = needs.iter().enumerate().map(closest).collect();
        CvMatch { cv, by_model: vectors.is_some(), needs }
    };
    Ok(Some(app.analyser.pool.compute(Some(person), work).await?))
}

/// A vector for each text. None is kept, because the result of the comparison is stored.
async fn encode(app: &SharedApp, person: PersonId, texts: Vec<String>) -> Option<Vec<Vec<f32>>> {
    let mut encoder = CachingEncoder::new(encoder::folder(app)?);
    let read = async {
        let mut vectors: Vec<Vec<f32>> = Vec::new();
        for batch in texts.chunks(BATCH) {
            let requester = Requester::of(RequesterId::Person(person));
            let read = encoder.encode(app, requester, batch.to_vec()).await?;
            vectors.extend(read.into_iter().map(|(_, vector)| vector));
        }
        Ok::<_, String>(vectors)
    };

    let error = match tokio::time::timeout(ENCODER_WAIT, read).await {
        Ok(Ok(vectors)) => return Some(vectors),
        Ok(Err(error)) => error,
        Err(_) => "the sentence encoder is busy".to_owned(),
    };
    tracing::warn!(error, "a job's needs are compared with the CV by word overlap");
    None
}

fn cv_id(job: &JobNeeds) -> TextId {
    text_id(&job.lines.iter().map(|line| line.id.as_str()).collect::<String>())
}
