//! Handlers that add quotes to the caller's draft scorecard and remove them.

use axum::extract::State;
use greenroom_cluster::fresh;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::quote::{
    QUOTE_CHARS_MAX, QUOTE_PARTS_MAX, Quote, QuoteCommand, QuotePart,
};
use greenroom_domain::id::{InterviewId, QuoteId};
use greenroom_domain::permission::CardPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::hiring::quote::QuotableLine;
use greenroom_store::query::{self, Connection};
use serde::Deserialize;
use utoipa::ToSchema;

use super::scorecards::own_view;
use crate::interviews::interview_context::quotes::QuoteRange;
use crate::interviews::interview_context::scorecards::{
    CardAccess, OwnScorecardResponse, card_access,
};

/// One speaker's words, to cite as evidence.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct QuoteBody {
    /// The competency's id in the kit.
    competency: String,
    /// The words at `parts`. Whitespace is ignored when they are compared, and they are not stored.
    text: String,
    /// One range for each line, in its corrected text and in order of speaking. At most 40 lines
    /// and 2,000 characters.
    parts: Vec<QuoteRange>,
    /// The id of a quote that you removed, to restore it.
    #[serde(default)]
    restores: Option<QuoteId>,
}

/// A line that a request quotes, with its current text.
struct SelectedLine {
    range: QuoteRange,
    line: QuotableLine,
    /// The event that has this text.
    version: u64,
    /// Whether it is the speaker's next line after the previous selected one.
    is_next: bool,
}

pub(crate) async fn add(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<QuoteBody>,
) -> Result<Reply<OwnScorecardResponse>, ApiError> {
    let author = write.caller.person()?;
    let access = card_access(&app, interview, author, CardPermission::Rate).await?;
    write.body.check(&access)?;
    let command = async || {
        let ranges = write.body.parts.clone();
        let lines = app.replica.read(move |db| selected(db, interview, &ranges)).await?;
        let quote = write.body.locate(&lines.ok_or_else(other_words)?)?;
        Ok(QuoteCommand::Add { interview, quote }.into())
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(own_view(&app, interview, author.id).await?))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Id((interview, quote)): Id<(InterviewId, QuoteId)>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<OwnScorecardResponse>, ApiError> {
    let author = write.caller.person()?;
    card_access(&app, interview, author, CardPermission::Rate).await?;
    let command = async || Ok(QuoteCommand::Remove { interview, quote }.into());
    let done = write.run(&app, command).await?;
    Ok(done.reply(own_view(&app, interview, author.id).await?))
}

impl QuoteBody {
    fn check(&self, access: &CardAccess) -> Result<(), Refusal> {
        if !access.competencies().iter().any(|known| known.id == self.competency) {
            let detail = "is not a competency of this interview's kit";
            let key = ErrorKey::UnknownCompetency;
            return Err(Refusal::field("competency", detail).with_key(key));
        }
        if self.text.trim().is_empty() {
            let detail = "is empty; select the words to quote";
            return Err(Refusal::field("text", detail).with_key(ErrorKey::NothingSelected));
        }
        if self.parts.is_empty() || self.parts.iter().any(|part| part.from >= part.to) {
            let detail = "needs at least one range, each with `from` below `to`";
            return Err(Refusal::field("parts", detail).with_key(ErrorKey::NothingSelected));
        }
        let chars: u64 = self.parts.iter().map(|part| u64::from(part.to - part.from)).sum();
        if self.parts.len() > QUOTE_PARTS_MAX || chars > QUOTE_CHARS_MAX as u64 {
            let detail = format!(
                "a quote has at most {QUOTE_PARTS_MAX} lines and {QUOTE_CHARS_MAX} characters; \
                 select fewer words"
            );
            let key =
                ErrorKey::QuoteTooLong { lines: QUOTE_PARTS_MAX, characters: QUOTE_CHARS_MAX };
            return Err(Refusal::field("parts", detail).with_key(key));
        }
        Ok(())
    }

    /// Checks that one speaker said these words in this order, and returns their place.
    fn locate(&self, lines: &[SelectedLine]) -> Result<Quote, Refusal> {
        let first = &lines.first().ok_or_else(other_words)?.line;
        if lines.iter().any(|other| other.line.by != first.by) {
            let detail = "a quote has one speaker; quote each person separately";
            return Err(Refusal::field("parts", detail).with_key(ErrorKey::QuoteHasTwoSpeakers));
        }
        if !lines.is_sorted_by(|a, b| (a.line.at, a.range.seq) < (b.line.at, b.range.seq)) {
            let detail = "must be in order of speaking, with one range for each line";
            return Err(Refusal::field("parts", detail));
        }
        let is_visible = |c: &char| !c.is_whitespace();
        let (mut words, mut parts, mut was_cut) = (String::new(), Vec::new(), false);
        for SelectedLine { range, line, version, is_next } in lines {
            let QuoteRange { seq, from, to } = *range;
            let text: Vec<char> = line.text.chars().collect();
            words.extend(text.get(from as usize..to as usize).ok_or_else(other_words)?);
            let skips_words = was_cut || !is_next || text[..from as usize].iter().any(is_visible);
            let after_gap = !parts.is_empty() && skips_words;
            parts.push(QuotePart { seq, version: *version, from, to, after_gap });
            was_cut = text[to as usize..].iter().any(is_visible);
        }
        if words.chars().filter(is_visible).ne(self.text.chars().filter(is_visible)) {
            return Err(other_words());
        }
        let id = self.restores.unwrap_or_else(|| QuoteId(fresh()));
        Ok(Quote { id, competency: self.competency.clone(), at: first.at, parts })
    }
}

/// Loads the lines of these ranges. `None` if one of the events is not a line.
fn selected(
    db: &Connection,
    interview: InterviewId,
    ranges: &[QuoteRange],
) -> Result<Option<Vec<SelectedLine>>, Fault> {
    let corrections = query::hiring::quote::corrections(db, interview)?;
    let mut lines: Vec<SelectedLine> = Vec::new();
    for &range in ranges {
        let version = corrections.get(&range.seq).copied().unwrap_or(range.seq);
        let original =
            query::hiring::quote::line(db, interview, range.seq)?.filter(|it| !it.is_correction);
        let Some((original, current)) =
            original.zip(query::hiring::quote::line(db, interview, version)?)
        else {
            return Ok(None);
        };
        let is_next = match lines.last() {
            Some(previous) => {
                query::hiring::quote::follows(db, interview, previous.range.seq, range.seq)?
            }
            None => false,
        };
        let line = QuotableLine { text: current.text, ..original };
        lines.push(SelectedLine { range, line, version, is_next });
    }
    Ok(Some(lines))
}

fn other_words() -> Refusal {
    Refusal::conflict(
        "these words are not at that place in the transcript, which may have been corrected or \
         removed; reload it and select them again",
    )
}
