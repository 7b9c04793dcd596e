//! The code pad: one shared text per interview, changed by edits in log order.
//!
//! An edit applies only at the version that it was made for, so clients rebase and the server never
//! merges. Offsets count UTF-16 units, as browsers do.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::kit::code::KitCode;
use super::room::Room;
use crate::command_policy::Policy;
use crate::id::{InterviewId, PersonId, QuestionId};
use crate::limit;
use crate::permission::{AccessRequest, RoomPermission, may};
use crate::refusal::{FieldError, Refusal, RefusalCode};
use crate::schema_version::CODE_PAD;
use crate::text_validation::{self, wrong};
use crate::time::Time;

/// The commands of the code pad.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum PadCommand {
    /// Edits an interview's pad.
    Edit {
        /// The interview.
        interview: InterviewId,
        /// The edit.
        edit: PadEdit,
    },
    /// Adds starter code to the kit version that the same batch publishes.
    SetKitCode {
        /// The kit's id.
        kit: String,
        /// The code of its questions.
        code: KitCode,
    },
}

impl PadCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Edit { .. } | Self::SetKitCode { .. } => Policy::since(CODE_PAD),
        }
    }
}

/// The state of a pad.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = PadResponse)]
pub struct Pad {
    /// The programming language.
    pub language: String,
    /// The code.
    pub text: String,
    /// The number of edits that led to it.
    pub version: u64,
    /// The question that it is for.
    #[schema(required)]
    pub question_id: Option<QuestionId>,
}

/// The start and end of a range, and the text that replaces it.
pub type TextChange = (usize, usize, String);

/// One edit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PadEdit {
    /// The id that its author chose, which makes a resend idempotent.
    pub id: String,
    /// The version that the offsets refer to.
    pub base_version: u64,
    /// The changes, in ascending order and without overlap.
    pub changes: Vec<TextChange>,
    /// The new language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The question that the pad is for from this edit on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub question_id: Option<QuestionId>,
}

/// Typed changes that could not become an edit, because the pad had moved on to another question,
/// was full or was closed. They are stored beside the edits, and leave the pad as it is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PadDraft {
    /// The interview.
    pub interview: InterviewId,
    /// The version that the offsets refer to.
    pub base_version: u64,
    /// The changes, in ascending order and without overlap.
    pub changes: Vec<TextChange>,
}

/// Masks a person's code in the next few pads. It precedes an erasure that would otherwise delay
/// all other writes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MaskCode {
    /// The person who is about to be erased.
    pub person: PersonId,
}

impl Default for Pad {
    fn default() -> Pad {
        Pad { language: "python".to_owned(), text: String::new(), version: 0, question_id: None }
    }
}

impl Pad {
    /// The pad after an edit.
    pub fn edited(&self, edit: &PadEdit) -> Result<Pad, Refusal> {
        if edit.base_version != self.version {
            return Err(stale(self.version));
        }
        let text = apply_changes(&self.text, &edit.changes)?;
        check_size(&text)?;
        Ok(Pad {
            language: edit.language.as_ref().unwrap_or(&self.language).clone(),
            text,
            version: self.version + 1,
            question_id: edit.question_id.or(self.question_id),
        })
    }
}

impl PadEdit {
    /// Checks what can be checked without the pad.
    pub fn check(&self) -> Result<(), FieldError> {
        if self.changes.len() > limit::PAD_CHANGES_MAX {
            let most = limit::PAD_CHANGES_MAX;
            return Err(wrong("changes", format!("at most {most}; send the rest in another edit")));
        }
        self.language.iter().try_for_each(|name| text_validation::language("language", name))
    }
}

impl PadDraft {
    /// Checks what can be checked without the pad.
    pub fn check(&self, room: &Room, by: PersonId, now: Time) -> Result<(), Refusal> {
        may(by, AccessRequest::Room(RoomPermission::Say, room))?;
        let (most, hours) = (limit::PAD_CHANGES_MAX, limit::PAD_DRAFT_LATE_HOURS);
        if is_over_for(room, hours * 3_600_000, now) {
            let detail = format!(
                "code is accepted for {hours} hours after an interview's end; send it to the \
                 interviewer another way"
            );
            return Err(Refusal::new(RefusalCode::RoomClosed, detail));
        }
        if self.changes.len() > most {
            return Err(wrong("changes", format!("at most {most}; join neighbouring ones")).into());
        }
        Ok(())
    }
}

/// Whether the interview has been over for longer than this.
pub fn is_over_for(room: &Room, ms: i64, now: Time) -> bool {
    room.state.is_over() && room.finished_at.is_none_or(|end| end.plus_ms(ms) < now)
}

/// Checks that a person may change the pad now.
pub fn may_edit(room: &Room, by: Option<PersonId>) -> Result<(), Refusal> {
    may(by, AccessRequest::Room(RoomPermission::Say, room))?;
    if room.state.is_over() {
        let detail = "the interview is over, so its code cannot be changed";
        return Err(Refusal::new(RefusalCode::RoomClosed, detail));
    }
    Ok(())
}

/// The refusal of an edit that was made for another version.
pub fn stale(version: u64) -> Refusal {
    Refusal::conflict(format!(
        "the pad is at version {version}; read it and apply your change again"
    ))
}

/// Refuses a text that does not fit into a pad.
pub fn check_size(text: &str) -> Result<(), Refusal> {
    if text.len() <= limit::PAD_BYTES_MAX {
        return Ok(());
    }
    let (most, bytes) = (limit::PAD_BYTES_MAX, text.len());
    let detail = format!("the pad holds {most} bytes, and this text has {bytes}; shorten it");
    Err(Refusal::new(RefusalCode::InputTooLarge, detail))
}

/// Applies changes to a text.
pub fn apply_changes(text: &str, changes: &[TextChange]) -> Result<String, FieldError> {
    let (mut result, mut rest, mut offset) = (String::with_capacity(text.len()), text, 0);
    for (n, (from, to, insert)) in changes.iter().enumerate() {
        let kept = from.checked_sub(offset).and_then(|units| split_at_units(rest, units));
        let parts = kept.and_then(|(kept, after)| {
            Some((kept, split_at_units(after, to.checked_sub(*from)?)?.1))
        });
        let Some((kept, after)) = parts else {
            let detail = "must lie within the text, after the previous change and between \
                          characters; offsets count UTF-16 units";
            return Err(wrong(&format!("changes[{n}]"), detail));
        };
        result.push_str(kept);
        result.push_str(insert);
        (rest, offset) = (after, *to);
    }
    Ok(result + rest)
}

/// Applies changes whose offsets were checked before they were stored, to a text in UTF-16 units.
/// It copies only from the first change on.
pub fn apply_stored(text: &mut Vec<u16>, changes: &[TextChange]) {
    let start = changes.first().map_or(usize::MAX, |change| change.0).min(text.len());
    let rest = text.split_off(start);
    let mut offset = 0;
    for (from, to, insert) in changes {
        text.extend_from_slice(rest.get(offset..from.saturating_sub(start)).unwrap_or_default());
        text.extend(insert.encode_utf16());
        offset = to.saturating_sub(start);
    }
    text.extend_from_slice(rest.get(offset..).unwrap_or_default());
}

/// The one change that turns a text into another. It leaves their common start and end alone, so
/// that the cursors of other members stay in place.
pub fn difference(old: &str, new: &str) -> Option<TextChange> {
    let same = |(a, b): (char, char)| (a == b).then_some(a.len_utf8());
    let start: usize = old.chars().zip(new.chars()).map_while(same).sum();
    let (removed, added) = (&old[start..], &new[start..]);
    let end: usize = removed.chars().rev().zip(added.chars().rev()).map_while(same).sum();
    let from = old[..start].encode_utf16().count();
    let to = from + removed[..removed.len() - end].encode_utf16().count();
    (old != new).then(|| (from, to, added[..added.len() - end].to_owned()))
}

/// `None` if the offset is beyond the end or inside a surrogate pair.
fn split_at_units(text: &str, units: usize) -> Option<(&str, &str)> {
    if text.as_bytes().get(..units)?.is_ascii() {
        return Some(text.split_at(units));
    }
    let mut passed = 0;
    for (at, character) in text.char_indices() {
        if passed >= units {
            return (passed == units).then(|| text.split_at(at));
        }
        passed += character.len_utf16();
    }
    (passed == units).then_some((text, ""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_count_utf16_units_and_never_split_a_character() {
        let change = |from, to| apply_changes("a😀é\r\n", &[(from, to, "x".to_owned())]).ok();
        assert_eq!(change(1, 3).as_deref(), Some("axé\r\n"));
        assert_eq!(change(6, 6).as_deref(), Some("a😀é\r\nx"));
        for (from, to) in [(2, 3), (1, 2), (7, 7), (3, 1), (0, usize::MAX)] {
            assert_eq!(change(from, to), None, "{from} to {to}");
        }
        assert!(apply_changes("abcd", &[(1, 3, String::new()), (2, 4, String::new())]).is_err());
        let both = [(0, 1, "xx".to_owned()), (3, 4, String::new())];
        assert_eq!(apply_changes("abcd", &both).unwrap(), "xxbc");
    }

    #[test]
    fn the_difference_turns_any_text_into_any_other() {
        let letters = ["", "a", "é", "😀", "😁"];
        let pairs = letters.iter().flat_map(|a| letters.map(|b| format!("{a}{b}")));
        let texts: Vec<_> = pairs.flat_map(|ab| letters.map(|c| format!("{ab}{c}"))).collect();
        for (old, new) in texts.iter().flat_map(|old| texts.iter().map(move |new| (old, new))) {
            assert_eq!(&apply_changes(old, difference(old, new).as_slice()).unwrap(), new);
            let mut units = old.encode_utf16().collect();
            apply_stored(&mut units, difference(old, new).as_slice());
            assert_eq!(&String::from_utf16_lossy(&units), new);
        }
        assert_eq!(difference("x = 1\n", "x = 22\n"), Some((4, 5, "22".to_owned())));
    }
}
