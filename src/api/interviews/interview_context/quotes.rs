//! Reads the words of a scorecard's quotes from the transcript, with what has changed since.

use std::collections::BTreeMap;
use std::ops::Range;

use greenroom_domain::hiring::quote::{QUOTE_CHARS_MAX, Quote, QuotePart};
use greenroom_domain::id::{PersonId, QuoteId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::interviews::speakers::{SpeakerAttribution, UNKNOWN_SPEAKER};
use greenroom_domain::time::Time;
use greenroom_services::outline;
use greenroom_store::Fault;
use greenroom_store::query::hiring::guest_request::StoredContest;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::speech::{link_to, offset_ms};

/// A correction can replace a word with pages. The rest is behind the quote's link.
const CORRECTED_CHARS_MAX: usize = 2 * QUOTE_CHARS_MAX;

/// A passage of the interview that a scorecard cites as evidence.
#[derive(Serialize, ToSchema)]
pub(crate) struct ScorecardQuote {
    id: QuoteId,
    competency: String,
    status: QuoteStatus,
    /// The words as they were quoted. Null once they are removed or erased.
    #[schema(required)]
    text: Option<String>,
    /// The words after a later correction, widened to include the change. At most 4,000
    /// characters, followed by an ellipsis if there are more.
    #[schema(required)]
    corrected_text: Option<String>,
    /// The candidate's objections to the quoted lines.
    disputes: Vec<String>,
    #[schema(required)]
    speaker: Option<String>,
    by_candidate: bool,
    /// Present if the speaker is unknown or guessed.
    #[serde(skip_serializing_if = "Option::is_none")]
    attribution: Option<SpeakerAttribution>,
    /// When it was said.
    at: Time,
    /// The time since the interview began.
    #[schema(required)]
    offset_ms: Option<u64>,
    /// Its place in the current transcript.
    parts: Vec<QuoteRange>,
    /// The page that shows that place: a path, or in an export a URL.
    pub(crate) link: String,
}

/// What has happened to quoted words.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum QuoteStatus {
    Current,
    Corrected,
    Removed,
    Erased,
}

/// A range of a transcript line, a typed answer or a chat message. Offsets count code points.
#[derive(Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct QuoteRange {
    pub(crate) seq: u64,
    pub(crate) from: u32,
    pub(crate) to: u32,
}

/// What all quotes of one interview are read against.
struct QuoteReader<'a> {
    db: &'a Connection,
    room: &'a Room,
    started_at: Option<Time>,
    corrections: BTreeMap<u64, u64>,
    disputes: Vec<StoredContest>,
}

/// The quotes of one scorecard. The caller checks that the viewer may read it.
pub(crate) fn of(
    db: &Connection,
    room: &Room,
    author: PersonId,
) -> Result<Vec<ScorecardQuote>, Fault> {
    let quotes = query::hiring::quote::of(db, room.plan.id, author)?;
    if quotes.is_empty() {
        return Ok(Vec::new());
    }
    let reader = QuoteReader {
        db,
        room,
        started_at: outline::started_at(db, room)?,
        corrections: query::hiring::quote::corrections(db, room.plan.id)?,
        disputes: query::hiring::guest_request::contests(db, room.plan.id, None)?,
    };
    quotes.iter().map(|quote| reader.read(quote)).collect()
}

impl QuoteReader<'_> {
    fn read(&self, quote: &Quote) -> Result<ScorecardQuote, Fault> {
        let interview = self.room.plan.id;
        let line = |seq| query::hiring::quote::line(self.db, interview, seq);
        let (mut quoted, mut current) = (String::new(), String::new());
        let (mut parts, mut by) = (Vec::new(), None);
        let mut attribution = None;
        for part in &quote.parts {
            let latest = self.corrections.get(&part.seq).copied().unwrap_or(part.seq);
            let (Some(then), Some(now)) = (line(part.version)?, line(latest)?) else {
                return Ok(self.without_words(quote, QuoteStatus::Removed));
            };
            // Lines can get different speakers after they were quoted together.
            let own = line(part.seq)?.and_then(|original| original.attribution);
            if own == Some(SpeakerAttribution::Unknown) || by.is_some() && by != then.by {
                attribution = Some(SpeakerAttribution::Unknown);
            } else if own == Some(SpeakerAttribution::Guessed) {
                attribution = attribution.or(own);
            }
            by = then.by;
            let [then, now] = [then, now].map(|line| line.text.chars().collect::<Vec<_>>());
            let range = part.from as usize..part.to as usize;
            let moved = after_correction(&then, &now, range.clone());
            parts.push(QuoteRange {
                seq: part.seq,
                from: moved.start as u32,
                to: moved.end as u32,
            });
            append(&mut quoted, part, then.get(range));
            append(&mut current, part, now.get(moved));
        }
        let Some(speaker) =
            by.map(|by| query::accounts::person::by_id(self.db, by)).transpose()?.flatten()
        else {
            return Ok(self.without_words(quote, QuoteStatus::Erased));
        };
        if let Some((end, _)) = current.char_indices().nth(CORRECTED_CHARS_MAX) {
            current.replace_range(end.., "…");
        }
        let is_quoted = |dispute: &&StoredContest| parts.iter().any(|part| part.seq == dispute.seq);
        let is_unknown = attribution == Some(SpeakerAttribution::Unknown);
        let is_corrected = current != quoted;
        let status = if is_corrected { QuoteStatus::Corrected } else { QuoteStatus::Current };
        let view = self.without_words(quote, status);
        Ok(ScorecardQuote {
            text: Some(quoted),
            corrected_text: is_corrected.then_some(current),
            disputes: self.disputes.iter().filter(is_quoted).map(|it| it.text.clone()).collect(),
            by_candidate: !is_unknown && self.room.part(speaker.id) == Some(MemberRole::Candidate),
            speaker: Some(if is_unknown {
                UNKNOWN_SPEAKER.to_owned()
            } else {
                speaker.display_name
            }),
            offset_ms: Some(offset_ms(self.started_at, quote.at)),
            link: format!("{}{}", view.link, range_query(&parts)),
            attribution,
            parts,
            ..view
        })
    }

    fn without_words(&self, quote: &Quote, status: QuoteStatus) -> ScorecardQuote {
        ScorecardQuote {
            id: quote.id,
            competency: quote.competency.clone(),
            status,
            text: None,
            corrected_text: None,
            disputes: Vec::new(),
            speaker: None,
            by_candidate: false,
            attribution: None,
            at: quote.at,
            offset_ms: None,
            parts: Vec::new(),
            link: link_to(self.room, quote.parts.first().map_or(0, |first| first.seq)),
        }
    }
}

/// The part of a link that selects the words: the range of the first line, and where they end.
fn range_query(parts: &[QuoteRange]) -> String {
    match parts {
        [] => String::new(),
        [only] => format!("&from={}&to={}", only.from, only.to),
        [first, .., last] => {
            format!("&from={}&to={}&last={}&end={}", first.from, first.to, last.seq, last.to)
        }
    }
}

fn append(text: &mut String, part: &QuotePart, words: Option<&[char]>) {
    if !text.is_empty() && part.after_gap {
        text.push_str(" …");
    }
    let words = String::from_iter(words.unwrap_or_default());
    greenroom_domain::word_spacing::append(text, words.trim());
}

/// Where a range of a line is after a correction. It grows to include the changed words, because a
/// change beside a quote, such as an added "not", can reverse its meaning.
fn after_correction(old: &[char], new: &[char], range: Range<usize>) -> Range<usize> {
    if old == new {
        return range;
    }
    let is_same = |(a, b): &(&char, &char)| a == b;
    let prefix = old.iter().zip(new).take_while(is_same).count();
    let suffix = old[prefix..].iter().rev().zip(new[prefix..].iter().rev());
    let changed_end = new.len() - suffix.take_while(is_same).count();
    let word_start = new[..prefix].iter().rposition(|c| c.is_whitespace()).map_or(0, |at| at + 1);
    let word_rest = new[changed_end..].iter().take_while(|c| !c.is_whitespace()).count();
    let moved_end = new.len().saturating_sub(old.len().saturating_sub(range.end));
    range.start.min(word_start)..moved_end.max(changed_end + word_rest)
}

#[cfg(test)]
mod tests {
    use super::after_correction;

    #[test]
    fn a_corrected_range_has_the_quote_and_the_changed_words() {
        let old: Vec<char> = "Well, I led fifty people there.".chars().collect();
        for (new, expected) in [
            ("Well, I led fifty people there.", "led fifty people"),
            ("Well, I led fifteen people there.", "led fifteen people"),
            ("Well, I never led fifty people there.", "never led fifty people"),
            ("Well, I led fifty people here.", "led fifty people here."),
            ("Well, I led", "led"),
            ("Nö", "Nö"),
        ] {
            let new: Vec<char> = new.chars().collect();
            let found: String = new[after_correction(&old, &new, 8..24)].iter().collect();
            assert_eq!(found, expected);
        }
    }
}
