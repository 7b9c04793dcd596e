//! The outline of a live interview: its transcript, divided by the questions of its guide.
//!
//! `transcript` and `guide` read what `input` gives to the matcher. `worker` runs the `encoder`
//! in the background, and `sections` lays people's corrections over the best matching so far.
//!
//! **Invariant:** reading an outline never waits for a model.
//!
//! **Invariant:** every `transcript.final` event is in exactly one section.

pub(crate) mod encoder;
mod guide;
mod input;
pub mod key_points;
mod sections;
mod transcript;
pub mod worker;

use greenroom_domain::id::QuestionId;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::time::Time;
use greenroom_outline::{Exchange, Topic};
use greenroom_store::Fault;
use greenroom_store::query::Connection;
pub use guide::PlannedQuestion;
pub use input::OutlineInput;
pub use sections::{Section, SectionSource};
use transcript::Transcript;
pub use transcript::TranscriptLine;

use crate::app::App;
use crate::outline_state::Matching;

/// A transcript with its sections.
pub struct Outline {
    /// Whether the encoder has yet to read some of it.
    pub pending: bool,
    /// While it is pending: the percentage that the encoder has read.
    pub progress: Option<usize>,
    /// Whether the encoder matched all of it.
    pub by_model: bool,
    /// Whether the last lines are beyond the size limit, and so have no text.
    pub truncated: bool,
    /// The time from which places in the transcript are counted.
    pub started_at: Option<Time>,
    /// In order of speaking.
    pub lines: Vec<TranscriptLine>,
    /// In the same order.
    pub sections: Vec<Section>,
    /// The guide.
    pub questions: Vec<PlannedQuestion>,
    /// The questions with no section, submitted answer or code. A suggestion is no section.
    pub not_found: Vec<QuestionId>,
}

/// An interview's outline. The caller checks permissions.
pub fn read(app: &App, db: &Connection, room: &Room) -> Result<Outline, Fault> {
    Ok(Outline::of(app, OutlineInput::load(app, db, room)?))
}

/// [`Outline::started_at`], without dividing the transcript.
pub fn started_at(db: &Connection, room: &Room) -> Result<Option<Time>, Fault> {
    Ok(Transcript::load(db, room)?.started_at)
}

impl Outline {
    /// The best outline so far. Queues the transcript if the encoder can improve on it.
    pub fn of(app: &App, mut input: OutlineInput) -> Outline {
        let suits_encoder = input.suits_encoder();
        let recent = app.outlines.matching(input.interview).filter(|_| suits_encoder);
        let current = recent.as_ref().filter(|recent| recent.fingerprint == input.fingerprint);
        let matched = input.stored.take().filter(|_| suits_encoder);
        let matched = matched.or_else(|| current.map(|current| current.exchanges.clone()));
        let by_model = matched.is_some();
        let pending = !by_model && suits_encoder && encoder::folder(app).is_some();
        if pending {
            app.outlines.enqueue(input.interview, Some(input.lane));
        }
        let exchanges = matched.unwrap_or_else(|| {
            let by_words = greenroom_outline::divide(&input.guide, &input.lines, None);
            match recent {
                Some(recent) => continued(&recent, &input.seqs, by_words),
                None => by_words,
            }
        });
        let sections = sections::build(&input, &exchanges);
        let questions = Vec::from_iter(input.questions.into_iter().filter(|it| it.is_visible));
        let has_section = |id| sections.iter().any(|section| section.question_id() == Some(id));
        let missing = questions.iter().filter(|it| !it.is_answered && !has_section(it.id));
        let not_found = missing.map(|question| question.id).collect();
        let progress = app.outlines.lock().progress.get(&input.interview).copied();
        let progress = pending.then_some(progress.unwrap_or(0));
        let Transcript { lines, started_at, truncated, .. } = input.transcript;
        Outline {
            pending,
            progress,
            by_model,
            truncated,
            started_at,
            lines,
            sections,
            questions,
            not_found,
        }
    }

    /// The indexes of the section and the line of a transcript event.
    pub fn find(&self, seq: u64) -> Option<(usize, usize)> {
        let line = self.lines.iter().position(|line| line.seq == seq)?;
        Some((self.sections.iter().position(|section| section.lines.contains(&line))?, line))
    }
}

/// An earlier matching for the lines that it covers, and word overlap for the newer ones, so that
/// the outline of a running interview does not alternate between the two.
fn continued(earlier: &Matching, seqs: &[u64], by_words: Vec<Exchange>) -> Vec<Exchange> {
    let seam = earlier.seqs.iter().zip(seqs).take_while(|(then, now)| then == now).count();
    let kept = earlier.exchanges.iter().filter(|exchange| exchange.lines.start < seam);
    let mut all = Vec::from_iter(kept.cloned());
    let Some(last) = all.last_mut() else { return by_words };
    last.lines.end = seam;
    let mut topic = last.topic;
    let mut is_weak = last.weak;
    for mut exchange in by_words.into_iter().filter(|exchange| exchange.lines.end > seam) {
        let changes_topic = exchange.starts_section && exchange.topic != topic;
        let ends_sure_match = exchange.weak && !is_weak && matches!(topic, Topic::Question(_));
        exchange.starts_section =
            exchange.lines.start >= seam && (changes_topic || ends_sure_match);
        exchange.lines.start = exchange.lines.start.max(seam);
        if exchange.starts_section {
            is_weak = exchange.weak;
            if changes_topic {
                topic = exchange.topic;
            }
        }
        all.push(Exchange { topic, ..exchange });
    }
    all
}
