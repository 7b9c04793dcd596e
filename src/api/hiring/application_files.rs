//! Parses the files of an application, and stores them for a person who may have no account yet.

use crate::uploads::{file_name, storage, text};
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::file::NewFile;
use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::hiring::document::{DocumentCommand, NewDocument};
use greenroom_domain::hiring::intake::IntakeCommand;
use greenroom_domain::id::{FileId, PersonId, PositionId};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_coverage::TextCoverage;
use greenroom_domain::text_validation::Email;
use greenroom_formats::documents::DocumentKind;
use greenroom_formats::documents::file_format::FileFormat;
use greenroom_formats::documents::uploads::application_cv::{ApplicationCv, CvProblem, OpenableCv};
use greenroom_formats::documents::uploads::stream_json;
use greenroom_http::error::ApiError;
use greenroom_http::write::{SpooledFile, Upload, WriteRequest};
use greenroom_runtime::content::Content;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};

/// Who uploads a file.
#[derive(Clone, Copy)]
pub(crate) enum Sender {
    /// They would never learn that nobody could open it, so such a file is refused.
    Candidate,
    /// They may know a PDF's password, so any PDF is stored, and so is a HEIC photo.
    Staff,
}

/// A file that arrived in memory.
pub(crate) fn spooled(Upload { name, media_type, bytes }: &Upload) -> SpooledFile {
    SpooledFile {
        name: name.clone(),
        media_type: media_type.clone(),
        content: Content::Memory(bytes[..].into()),
        sha256: storage::sha256(bytes),
    }
}

/// Among several files, the refusal names each unreadable one as the field `file[INDEX]`.
pub(crate) async fn parse_all(
    sender: Sender,
    files: &[SpooledFile],
) -> Result<Vec<NewDocument>, ApiError> {
    let mut documents = Vec::new();
    let mut refused: Option<Refusal> = None;
    for (index, file) in files.iter().enumerate() {
        match parse(sender, file).await {
            Err(ApiError::Refused(refusal)) if files.len() > 1 => {
                let detail = format!("{:.200}: {}", file.name, refusal.detail);
                let all = refused.get_or_insert_with(|| Refusal::new(refusal.code, detail));
                all.fields.extend(refusal.about(&format!("file[{index}]")).fields);
            }
            parsed => documents.push(parsed?),
        }
    }
    refused.map_or(Ok(documents), |refusal| Err(refusal.into()))
}

/// Parses the file. Its text may be empty.
pub(crate) async fn parse(sender: Sender, upload: &SpooledFile) -> Result<NewDocument, ApiError> {
    let OpenableCv { format, text, coverage } = open(sender, upload).await?;
    if matches!((sender, format), (Sender::Candidate, FileFormat::Heic)) {
        let detail = "it is a HEIC photo, which most browsers cannot show; send a screenshot of \
            it, or export it as a JPEG";
        return Err(ErrorKey::FileIsHeic
            .explain(detail)
            .refuse(RefusalCode::InputUnreadable)
            .into());
    }

    let mut media_type = format.media_type();
    if matches!(format, FileFormat::Text | FileFormat::Markdown)
        && upload.content.size() <= limit::CV_FILE_BYTES_MAX
    {
        media_type = text::plain_media_type(&upload.load().await?).unwrap_or(media_type);
    }

    let file = NewFile {
        id: FileId(fresh()),
        name: file_name::name(&upload.name, media_type),
        media_type: media_type.to_owned(),
        bytes: upload.content.size() as u64,
        sha256: upload.sha256.clone(),
    };
    Ok(NewDocument { file, text, coverage })
}

async fn open(sender: Sender, upload: &SpooledFile) -> Result<OpenableCv, ApiError> {
    let extension = upload.name.rsplit_once('.').unwrap_or_default().1.to_lowercase();
    let options = ApplicationCv { extension, media_type: upload.media_type.clone() };
    let problem =
        match stream_json::<Result<OpenableCv, CvProblem>>(&options, &upload.content).await? {
            Ok(Ok(opened)) => return Ok(opened),
            Ok(Err(problem)) => Ok(problem),
            Err(refusal) => Err(refusal),
        };

    let upload = upload.load().await?;
    let (format, text) = match (problem, DocumentKind::of(&upload.bytes), sender) {
        // A PDF that is too complex for the parser's limits still opens in a viewer.
        (Err(_), Some(DocumentKind::Pdf), _) | (_, Some(DocumentKind::Pdf), Sender::Staff) => {
            (FileFormat::Pdf, String::new())
        }
        (Ok(CvProblem::Macros), Some(DocumentKind::Docx), Sender::Staff) => {
            (FileFormat::Docx, text::read(&upload).await?.1.text)
        }
        (Ok(problem), ..) => return Err(Refusal::from(problem).into()),
        (Err(refusal), ..) => return Err(refusal.into()),
    };
    Ok(OpenableCv { format, text, coverage: TextCoverage::default() })
}

/// Stages the coverage of a CV, and returns what the main command has fields for.
pub(crate) fn stage_coverage<T>(
    write: &WriteRequest<T>,
    NewDocument { file, text, coverage }: NewDocument,
) -> (NewFile, String) {
    write.staged.after([DocumentCommand::SetCoverage { file: file.id, coverage }.into()]);
    (file, text)
}

/// Stores the file. `page` is the application page that it came through.
pub(crate) async fn store<T>(
    app: &SharedApp,
    write: &WriteRequest<T>,
    (new, upload): (&NewFile, &SpooledFile),
    email: Email,
    page: Option<PositionId>,
) -> Result<(), ApiError> {
    let (file, bytes) = (new.id, new.bytes as u32);
    let begin = IntakeCommand::BeginUpload { file, email, bytes, page }.into();
    storage::store(app, write, (new, upload.content.clone()), None, Some(begin)).await?;
    Ok(())
}

/// The candidate whom `find` returns, and the checksums of their application's files in order.
pub(crate) async fn outcome(
    app: &SharedApp,
    position: PositionId,
    find: impl FnOnce(&Connection) -> Result<Option<Person>, Fault> + Send + 'static,
) -> Result<(PersonId, Vec<String>), ApiError> {
    let read = move |db: &Connection| {
        let Some(person) = find(db)? else { return Ok(None) };
        let stored =
            query::hiring::documents::all_in(db, person.id, ProfileScope::Position(position))?;
        Ok(Some((person.id, stored.into_iter().map(|one| one.file.sha256).collect::<Vec<_>>())))
    };
    Ok(app.replica.read(read).await?.ok_or_else(|| Refusal::not_found("candidate"))?)
}
