//! Parses the CV of an application, and stores it for a person who may have no account yet.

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
use greenroom_formats::documents::DocumentKind;
use greenroom_formats::documents::file_format::FileFormat;
use greenroom_formats::documents::uploads::application_cv::{ApplicationCv, CvProblem, OpenableCv};
use greenroom_formats::documents::uploads::run_json;
use greenroom_http::error::ApiError;
use greenroom_http::write::{Upload, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::query::{self, Connection};

use crate::practice::cv as files;

/// Who uploads a CV.
#[derive(Clone, Copy)]
pub(crate) enum Sender {
    /// They would never learn that nobody could open it, so such a file is refused.
    Candidate,
    /// They may know a PDF's password, so any PDF is stored.
    Staff,
}

/// Like [`parse_from`], for a file from staff.
pub(crate) async fn parse(upload: &Upload) -> Result<(NewFile, String), ApiError> {
    parse_from(Sender::Staff, upload).await
}

/// Parses the file, and returns its metadata and its text, which may be empty.
pub(crate) async fn parse_from(
    sender: Sender,
    upload: &Upload,
) -> Result<(NewFile, String), ApiError> {
    let (media_type, text) = open(sender, upload).await?;
    let file = NewFile {
        id: FileId(fresh()),
        name: files::name(&upload.name, media_type),
        media_type: media_type.to_owned(),
        bytes: upload.bytes.len() as u64,
        sha256: files::sha256(&upload.bytes),
    };
    Ok((file, text))
}

/// The file's media type and text.
async fn open(sender: Sender, upload: &Upload) -> Result<(&'static str, String), ApiError> {
    let extension = upload.name.rsplit_once('.').unwrap_or_default().1.to_lowercase();
    let options = ApplicationCv { extension, media_type: upload.media_type.clone() };
    let opened = run_json::<Result<OpenableCv, CvProblem>>(&options, &upload.bytes).await?;
    let kind = DocumentKind::of(&upload.bytes);
    match (opened, kind, sender) {
        (Ok(Ok(OpenableCv { format, text })), ..) => {
            let is_text = matches!(format, FileFormat::Text | FileFormat::Markdown);
            let with_charset = files::plain_media_type(upload).ok().filter(|_| is_text);
            Ok((with_charset.unwrap_or(format.media_type()), text))
        }
        // A PDF that is too complex for the parser's limits still opens in a viewer.
        (Err(_), Some(DocumentKind::Pdf), _) | (_, Some(DocumentKind::Pdf), Sender::Staff) => {
            Ok((FileFormat::Pdf.media_type(), String::new()))
        }
        (Ok(Err(CvProblem::Macros)), Some(DocumentKind::Docx), Sender::Staff) => {
            files::read(upload).await.map(|(media_type, extracted)| (media_type, extracted.text))
        }
        (Ok(Err(problem)), ..) => Err(Refusal::from(problem).into()),
        (Err(refusal), ..) => Err(refusal.into()),
    }
}

/// Stores the file. `page` is the application page that it came through.
pub(crate) async fn store<T>(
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
pub(crate) async fn outcome(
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
