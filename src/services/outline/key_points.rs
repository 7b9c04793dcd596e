//! Finds where a spoken answer makes its question's key points, on request.
//!
//! **Invariant:** the result is only places in the transcript, and it is never stored.

use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::content_check::Rubric;
use greenroom_domain::interviews::content_detail::AnswerSpan;
use greenroom_feedback::{ContentModels, PointPlace, locate_points};
use greenroom_insight::AnswerInput;
use greenroom_runtime::pool::{Requester, RequesterId};
use greenroom_store::Fault;
use serde::Serialize;
use utoipa::ToSchema;

use super::guide::PlannedQuestion;
use super::input::fingerprint;
use super::transcript::TranscriptLine;
use crate::app::SharedApp;
use crate::content::local_model;
use crate::outline_state::Search;

/// About half an hour of speech, which takes the model minutes.
const ANSWER_BYTES_MAX: usize = 30_000;

/// The text of one turn at the model: three minutes of speech, like a long practice answer.
const PART_BYTES: usize = 2_400;

/// Running searches, one for each person. Another starts when it is requested again.
const RUNNING_MAX: usize = 8;

/// Results in memory.
const SEARCHES_MAX: usize = 1_024;

/// The state of a search.
pub enum KeyPoints {
    /// The model is reading, or busy.
    Pending,
    /// The places of each key point.
    Ready(Vec<Vec<KeyPointPlace>>),
    /// The reason, as a sentence for the reader.
    Unavailable(&'static str),
}

/// Words in one line of a transcript. Offsets count code points in its corrected text.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct KeyPointPlace {
    seq: u64,
    from: u32,
    to: u32,
}

/// The key points in the candidate's part of these lines. Starts the search, and does not wait.
pub fn find(
    app: &SharedApp,
    reader: PersonId,
    question: &PlannedQuestion,
    lines: &[TranscriptLine],
) -> Result<KeyPoints, Fault> {
    let answer = answer_of(lines);
    let lines = Vec::from_iter(lines.iter().filter(|line| line.by_candidate));
    let unavailable = |reason| Ok(KeyPoints::Unavailable(reason));
    let Some(model) = local_model::stamp(app) else {
        return unavailable(
            "Finding key points needs the content model, which is not installed. Ask an admin to \
             install it.",
        );
    };
    if answer.len() > ANSWER_BYTES_MAX {
        return unavailable("This section is too long to search. Split it and try again.");
    }
    let key = fingerprint(&(model, &question.text, &question.rubric.looks_for, &answer))?;
    let searches = &mut app.outlines.lock().searches;
    if let Some(at) = searches.iter().position(|(other, _)| *other == key) {
        return match &searches[at].1 {
            Search::Running(_) => Ok(KeyPoints::Pending),
            Search::Done(found) => {
                let places = found.iter().map(|it| it.map(|it| in_lines(&lines, it.span)));
                Ok(KeyPoints::Ready(places.map(Option::unwrap_or_default).collect()))
            }
            Search::Failed => {
                searches.remove(at);
                unavailable("The content model failed. Try again, or ask an admin to reinstall it.")
            }
        };
    }
    let is_running = |(_, search): &(String, Search)| matches!(search, Search::Running(_));
    if searches.iter().filter(|entry| is_running(entry)).count() < RUNNING_MAX
        && !searches.iter().any(|(_, search)| *search == Search::Running(reader))
    {
        if searches.len() >= SEARCHES_MAX
            && let Some(oldest) = searches.iter().position(|entry| !is_running(entry))
        {
            searches.remove(oldest);
        }
        searches.push_back((key.clone(), Search::Running(reader)));
        let (app, question) = (app.clone(), question.clone());
        tokio::spawn(async move {
            let result = search(&app, reader, &question, &answer).await;
            let searches = &mut app.outlines.lock().searches;
            searches.retain(|(other, _)| *other != key);
            searches.push_back((key, result));
        });
    }
    Ok(KeyPoints::Pending)
}

/// Reads the answer part by part, so that other people's checks run in between.
async fn search(
    app: &SharedApp,
    reader: PersonId,
    question: &PlannedQuestion,
    answer: &str,
) -> Search {
    let looks_for = &question.rubric.looks_for;
    let mut best: Vec<Option<PointPlace>> = vec![None; looks_for.len()];
    let mut offset = 0;
    for part in parts(answer) {
        let input = AnswerInput {
            question: Some(question.text.clone()),
            answer: part.replace('\n', " "),
            rubric: Rubric { looks_for: looks_for.clone(), ..Rubric::default() },
            ..AnswerInput::default()
        };
        let (shared, is_whole) = (app.clone(), part.len() == answer.len());
        let work = move |models: &ContentModels| {
            let pause = || local_model::yield_to_speech(&shared);
            locate_points(models, &shared.engine, &input, is_whole, &pause)
        };
        let found = local_model::run(app, Requester::of(RequesterId::Person(reader)), work).await;
        let found = found.inspect_err(|error| tracing::error!(error, "the content model failed"));
        let Ok(Some(found)) = found else { return Search::Failed };
        for (best, found) in best.iter_mut().zip(found) {
            if let Some(PointPlace { span, log_odds }) = found
                && best.is_none_or(|best| best.log_odds < log_odds)
            {
                let span = AnswerSpan { from: span.from + offset, to: span.to + offset };
                *best = Some(PointPlace { span, log_odds });
            }
        }
        offset += part.chars().count() as u32;
    }
    Search::Done(best)
}

/// The candidate's lines, with a space between those of one reply and a line break between replies.
fn answer_of(lines: &[TranscriptLine]) -> String {
    let replies = lines.split(|line| !line.by_candidate).filter(|reply| !reply.is_empty());
    let texts =
        replies.map(|reply| Vec::from_iter(reply.iter().map(|line| line.text.as_str())).join(" "));
    Vec::from_iter(texts).join("\n")
}

/// Cuts an answer between replies, or else sentences, because half a story shows few of its points.
fn parts(mut rest: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    while rest.len() > PART_BYTES {
        let even = rest.len() / rest.len().div_ceil(PART_BYTES);
        let gaps = rest.match_indices([' ', '\n']).skip_while(|&(at, _)| at < even / 2);
        let cut = gaps.take_while(|&(at, _)| at < PART_BYTES).min_by_key(|&(at, gap)| {
            (gap == " ", !rest[..at].ends_with(['.', '?', '!']), at.abs_diff(even))
        });
        let anywhere = || (even..rest.len()).find(|&at| rest.is_char_boundary(at));
        let (part, after) =
            rest.split_at(cut.map(|(at, _)| at).or_else(anywhere).unwrap_or(rest.len()));
        parts.push(part);
        rest = after;
    }
    parts.push(rest);
    parts
}

/// A span of the joined lines as a place in each line that it touches.
fn in_lines(lines: &[&TranscriptLine], span: AnswerSpan) -> Vec<KeyPointPlace> {
    let mut start = 0;
    let place = |line: &&TranscriptLine| {
        let length = line.text.chars().count() as u32;
        let [from, to] = [span.from, span.to].map(|at| at.saturating_sub(start).min(length));
        start += length + 1;
        (from < to).then_some(KeyPointPlace { seq: line.seq, from, to })
    };
    lines.iter().filter_map(place).collect()
}
