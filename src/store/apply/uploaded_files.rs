//! Attaches uploaded files to their owners, and stores them chunk by chunk until the schema version
//! allows `file_store`.
//!
//! **Invariant:** every chunk belongs to a file or to an upload in progress. An unfinished upload
//! is deleted by its owner's next upload, or by anyone's after an hour, so abandoned chunks do not
//! accumulate.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use greenroom_domain::accounts::person::CandidateContext;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::file::NewFile;
use greenroom_domain::id::{FileId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::operations::privacy::held;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::PLAN_CHANGES;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use super::super::query;
use super::accounts::people;
use super::{ApplyResult, file_store};

pub(super) fn store_part(
    db: &Connection,
    envelope: &Envelope,
    person: PersonId,
    file: FileId,
    number: u32,
    content: &str,
) -> ApplyResult<CommandOutcome> {
    let Ok(content) = STANDARD.decode(content) else {
        return Err(Refusal::field("content", "the part is not base64").into());
    };
    let fits = (1..=limit::FILE_PART_BYTES).contains(&content.len());
    if !fits || number as usize >= limit::CV_FILE_BYTES_MAX.div_ceil(limit::FILE_PART_BYTES) {
        return Err(Refusal::field(
            "content",
            "the part is too large, or the file has too many parts",
        )
        .into());
    }
    if number == 0 {
        begin(db, envelope.at, person, file)?;
    } else if upload_of(db, person)? != Some(file) {
        return Err(upload_superseded());
    }
    db.prepare_cached(
        "INSERT OR REPLACE INTO file_part (file, number, content) VALUES (?1, ?2, ?3)",
    )?
    .execute(params![file, number, content])?;
    Ok(CommandOutcome::Done)
}

/// Completes an upload: the file becomes the person's CV, and the engine reads its text.
pub(super) fn store_cv(
    db: &Connection,
    envelope: &Envelope,
    person: PersonId,
    new: &NewFile,
    text: &str,
) -> ApplyResult<CommandOutcome> {
    // Older nodes replace it, and all nodes must decide alike.
    let is_held = "SELECT 1 FROM hold WHERE ended_at IS NULL AND person = ?1";
    if query::schema_version::current(db)? >= PLAN_CHANGES
        && db.prepare_cached(is_held)?.exists([person])?
        && query::uploaded_file::of(db, person, query::uploaded_file::CV)?.is_some()
    {
        return Err(held("CV", "replaced or deleted").into());
    }
    complete(db, envelope.at, person, (person, query::uploaded_file::CV), new)?;
    let context =
        query::accounts::person::context(db, person)?.unwrap_or_else(CandidateContext::blank);
    let context = CandidateContext { cv_text: text.to_owned(), ..context };
    people::set_context(db, envelope.at, person, &context)?;
    Ok(CommandOutcome::FileKept { file: new.id, characters: text.chars().count() as u64 })
}

/// Turns an upload into the owner's file for a purpose, replacing the previous one.
pub(super) fn complete(
    db: &Connection,
    at: Time,
    uploader: PersonId,
    (owner, purpose): (PersonId, &str),
    new: &NewFile,
) -> ApplyResult<()> {
    if !file_store::end(db, new.id)? {
        check_parts(db, uploader, new)?;
    }
    // Each application has a CV of its own, which the caller replaces.
    let is_only = purpose != query::uploaded_file::APPLICATION_CV;
    if let Some(old) = query::uploaded_file::of(db, owner, purpose)?.filter(|_| is_only) {
        remove_parts(db, old.id)?;
        db.prepare_cached("DELETE FROM file WHERE id = ?1")?.execute([old.id])?;
    }
    db.prepare_cached("DELETE FROM upload WHERE file = ?1")?.execute([new.id])?;
    db.prepare_cached(
        "INSERT INTO file (id, owner, purpose, name, media_type, bytes, sha256, at)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
    )?
    .execute(params![
        new.id,
        owner,
        purpose,
        new.name,
        new.media_type,
        new.bytes as i64,
        new.sha256,
        at.0
    ])?;
    Ok(())
}

fn check_parts(db: &Connection, uploader: PersonId, new: &NewFile) -> ApplyResult<()> {
    if upload_of(db, uploader)? != Some(new.id) {
        return Err(upload_superseded());
    }
    let (parts, bytes): (i64, i64) = db
        .prepare_cached(
            "SELECT count(*), coalesce(sum(length(content)), 0) FROM file_part WHERE file = ?1",
        )?
        .query_row([new.id], |row| Ok((row.get(0)?, row.get(1)?)))?;
    let wanted = new.bytes.div_ceil(limit::FILE_PART_BYTES as u64);
    if (parts as u64, bytes as u64) != (wanted, new.bytes) {
        return Err(upload_superseded());
    }
    Ok(())
}

fn begin(db: &Connection, at: Time, person: PersonId, file: FileId) -> ApplyResult<()> {
    if let Some(old) = upload_of(db, person)? {
        remove_upload(db, old)?;
    }
    let abandoned: Option<String> = db
        .prepare_cached(
            "SELECT file FROM upload WHERE begun_at <= ?1 ORDER BY begun_at, file LIMIT 1",
        )?
        .query_row([at.plus_ms(-limit::UPLOAD_FORGOTTEN_MS).0], |row| row.get(0))
        .optional()?;
    if let Some(Ok(abandoned)) = abandoned.map(|id| id.parse()) {
        remove_upload(db, abandoned)?;
    }
    db.prepare_cached("INSERT INTO upload (file, owner, begun_at) VALUES (?1, ?2, ?3)")?
        .execute(params![file, person, at.0])?;
    Ok(())
}

fn upload_of(db: &Connection, person: PersonId) -> ApplyResult<Option<FileId>> {
    let id: Option<String> = db
        .prepare_cached("SELECT file FROM upload WHERE owner = ?1")?
        .query_row([person], |row| row.get(0))
        .optional()?;
    Ok(id.and_then(|id| id.parse().ok()))
}

fn remove_upload(db: &Connection, file: FileId) -> ApplyResult<()> {
    remove_parts(db, file)?;
    db.prepare_cached("DELETE FROM upload WHERE file = ?1")?.execute([file])?;
    Ok(())
}

fn remove_parts(db: &Connection, file: FileId) -> ApplyResult<()> {
    db.prepare_cached("DELETE FROM file_part WHERE file = ?1")?.execute([file])?;
    Ok(())
}

fn upload_superseded() -> super::ApplyError {
    let detail = "a newer upload of yours replaced this one; upload the file again";
    Refusal::conflict(detail).into()
}

#[cfg(test)]
mod tests {
    use greenroom_domain::accounts::person::Role;
    use greenroom_domain::command::{
        AccountCommand, ClusterCommand, Command, CvCommand, NewPerson,
    };
    use greenroom_domain::refusal::RefusalCode;
    use greenroom_domain::text_validation::Email;

    use super::*;
    use crate::state::{StateDb, StateEntry, StatePayload};

    fn id<T: std::str::FromStr>(n: u8) -> T
    where
        T::Err: std::fmt::Debug,
    {
        format!("019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a{n:02x}").parse().unwrap()
    }

    fn apply(state: &StateDb, at: i64, command: Command) -> CommandOutcome {
        let envelope = Envelope::own(Time(at), command);
        let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
        state.apply_entries(&[entry]).unwrap().remove(0).outcome.unwrap()
    }

    fn part(state: &StateDb, at: i64, (person, file): (u8, u8), number: u32) -> CommandOutcome {
        let content = STANDARD.encode("bytes");
        let (person, file) = (id(person), id(file));
        apply(state, at, CvCommand::StoreChunk { person, file, number, content }.into())
    }

    fn count(state: &StateDb, table: &str) -> i64 {
        let count = format!("SELECT count(*) FROM {table}");
        state.read(|db| Ok(db.query_row(&count, [], |row| row.get(0))?)).unwrap()
    }

    #[test]
    fn abandoned_uploads_are_removed_and_active_ones_are_kept() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        apply(&state, 0, ClusterCommand::Upgrade { to: 3 }.into());
        for n in 1..=3 {
            let person = NewPerson {
                id: id(n),
                email: Email::new("email", &format!("p{n}@example.org")).unwrap(),
                display_name: "P".to_owned(),
                role: Role::Candidate,
                password_hash: None,
                invite_expires_at: None,
            };
            apply(&state, 0, AccountCommand::Create { person: Box::new(person) }.into());
        }
        let hour = limit::UPLOAD_FORGOTTEN_MS;
        for number in 0..3 {
            assert_eq!(part(&state, 0, (1, 11), number), CommandOutcome::Done);
        }
        assert_eq!(part(&state, hour - 1, (2, 12), 0), CommandOutcome::Done);
        assert_eq!((count(&state, "upload"), count(&state, "file_part")), (2, 4));
        // An hour after the first upload another person starts one; only the first is deleted.
        assert_eq!(part(&state, hour, (3, 13), 0), CommandOutcome::Done);
        assert_eq!((count(&state, "upload"), count(&state, "file_part")), (2, 2));
        let CommandOutcome::Refused { refusal } = part(&state, hour, (1, 11), 3) else {
            panic!("kept")
        };
        assert_eq!(refusal.code, RefusalCode::ConflictState);
        // A person's next upload replaces their unfinished one.
        assert_eq!(part(&state, hour, (2, 14), 0), CommandOutcome::Done);
        assert_eq!((count(&state, "upload"), count(&state, "file_part")), (2, 2));
        // A declared size larger than the chunks is refused.
        let file = NewFile {
            id: id(14),
            name: "cv.txt".to_owned(),
            media_type: "text/plain".to_owned(),
            bytes: 6,
            sha256: String::new(),
        };
        let (person, text) = (id(2), "bytes".to_owned());
        let keep = CvCommand::FinishUpload { person, file: Box::new(file), text }.into();
        assert!(matches!(apply(&state, hour, keep), CommandOutcome::Refused { .. }));
        assert_eq!(count(&state, "file"), 0);
    }
}
