//! Stores the CV of a person who may have no account yet.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use greenroom_cluster::fresh;
use greenroom_domain::application::ProfileScope;
use greenroom_domain::command::Command;
use greenroom_domain::file::NewFile;
use greenroom_domain::id::{FileId, PersonId, PositionId};
use greenroom_domain::intake::IntakeCommand;
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_http::error::ApiError;
use greenroom_http::write::{Upload, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::query::{self, Connection};

use crate::hiring::candidate_profile::cv::text_of;
use crate::practice::cv as files;

/// Parses the file, and returns its metadata and its text.
pub(super) async fn parse(upload: &Upload) -> Result<(NewFile, String), ApiError> {
    let (media_type, text) = text_of(upload).await?;
    let file = NewFile {
        id: FileId(fresh()),
        name: files::name(&upload.name, media_type),
        media_type: media_type.to_owned(),
        bytes: upload.bytes.len() as u64,
        sha256: files::sha256(&upload.bytes),
    };
    Ok((file, text))
}

/// Stores the file. `page` is the application page that it came through.
pub(super) async fn store<T>(
    app: &SharedApp,
    write: &WriteRequest<T>,
    (new, upload): (&NewFile, &Upload),
    email: Email,
    page: Option<PositionId>,
) -> Result<(), ApiError> {
    let (file, bytes) = (new.id, upload.bytes.len() as u32);
    let begin: Command = IntakeCommand::BeginUpload { file, email, bytes, page }.into();
    if crate::files::store(app, write, (new, &upload.bytes), None, Some(begin.clone())).await? {
        return Ok(());
    }
    // Earlier schema versions keep it in the database. One large entry would delay other writes.
    write.prepare(app, begin).await?;
    for (number, part) in (0..).zip(upload.bytes.chunks(limit::FILE_PART_BYTES)) {
        let content = STANDARD.encode(part);
        write.prepare(app, IntakeCommand::StorePart { file, number, content }.into()).await?;
    }
    Ok(())
}

/// The candidate with this address, and whether this file is the CV of their application.
pub(super) async fn outcome(
    app: &SharedApp,
    position: PositionId,
    email: Email,
    upload: &Upload,
) -> Result<(PersonId, bool), ApiError> {
    let sha256 = files::sha256(&upload.bytes);
    let read = move |db: &Connection| {
        let Some((person, _)) = query::person::by_email(db, email.as_str())? else {
            return Ok(None);
        };
        let scope = Some(ProfileScope::Position(position));
        let cv = query::candidate_profile::cv_in(db, person.id, scope)?;
        Ok(Some((person.id, cv.is_some_and(|cv| cv.file.sha256 == sha256))))
    };
    Ok(app.replica.read(read).await?.ok_or_else(|| Refusal::not_found("candidate"))?)
}
