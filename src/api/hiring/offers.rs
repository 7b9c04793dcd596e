//! Handlers for a candidate's offer. Only the position's hiring team reaches them.

pub(crate) mod view;

use axum::Json;
use axum::extract::State;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::DecisionEmail;
use greenroom_domain::hiring::offer::{self, LetterEmail, NewLetter, OfferCommand};
use greenroom_domain::hiring::position::Position;
use greenroom_domain::id::{FileId, OfferLetterId, PersonId, PositionId};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Day;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::{Created, Reply};
use greenroom_http::write::{WithAttachments, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::query::hiring::offer as stored;
use greenroom_store::query::{self, Connection};
use serde::Deserialize;
use utoipa::ToSchema;

use self::view::OfferResponse;
use super::application_files::{self, Sender};
use super::positions::existing;
use super::{candidate_ids, decision_emails};
use crate::uploads::{file_name, storage};

/// An offer's letter. Its uploads are the form's `file` parts.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OfferLetterBody {
    /// Null records a letter that was sent outside Greenroom.
    // A custom deserialiser makes the field required, so that omitting it does not skip the email.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required)]
    email: Option<OfferEmailBody>,
    /// The last day for the answer. The email states it below the text.
    answer_by: Day,
    /// The current letter, if there is one. If that is out of date, the response is 409.
    #[schema(value_type = Option<String>)]
    replaces: Option<OfferLetterId>,
    /// The files of that letter to attach again.
    #[serde(default)]
    #[schema(value_type = Vec<String>)]
    keep: Vec<FileId>,
}

/// The email, with the placeholders of other emails to candidates.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OfferEmailBody {
    subject: String,
    text: String,
}

/// A new date to answer by. The candidate gets no email.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AnswerByBody {
    /// The current letter. If that is out of date, the response is 409.
    #[schema(value_type = String)]
    letter: OfferLetterId,
    answer_by: Day,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id((position, person)): Id<(PositionId, PersonId)>,
) -> Result<Json<OfferResponse>, ApiError> {
    let viewer = caller.person()?;
    let (position, person) = application(&app, viewer, position, person).await?;
    view::read(&app, viewer, (position.id, person)).await
}

pub(crate) async fn send(
    State(app): State<SharedApp>,
    Id((position, person)): Id<(PositionId, PersonId)>,
    write: WriteRequest<WithAttachments<OfferLetterBody>>,
) -> Result<Created<OfferResponse>, ApiError> {
    let author = write.caller.person()?;
    let (position, person) = application(&app, author, position, person).await?;
    let (body, uploads) = (&write.body.fields, &write.body.files);

    let command = async || {
        offer::check_answer_by(body.answer_by, app.replica.now(), body.email.is_some())?;
        offer::check_attachments(uploads.iter().map(|upload| upload.content.size() as u64))?;
        let mut email = None;
        if let Some(OfferEmailBody { subject, text }) = &body.email {
            decision_emails::require_mail(&app)?;
            let draft = decision_emails::validate(person, (subject, text), "email")?;
            let DecisionEmail { subject, text, .. } =
                decision_emails::filled(&app, (author, &position.title), (draft, "email"), true)
                    .await?;
            email = Some(LetterEmail { subject, text });
        }

        let parsed = application_files::parse_all(Sender::Staff, uploads).await?;
        let files = Vec::from_iter(parsed.into_iter().map(|document| document.file));
        for (file, upload) in files.iter().zip(uploads) {
            storage::store(&app, &write, (file, upload.content.clone()), Some(person), None)
                .await?;
        }

        let (answer_by, kept, replaces) = (body.answer_by, body.keep.clone(), body.replaces);
        let letter =
            Box::new(NewLetter { id: OfferLetterId(fresh()), email, answer_by, kept, files });
        Ok(OfferCommand::Send { position: position.id, person, replaces, letter }.into())
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(view::read(&app, author, (position.id, person)).await?))
}

pub(crate) async fn set_answer_by(
    State(app): State<SharedApp>,
    Id((position, person)): Id<(PositionId, PersonId)>,
    write: WriteRequest<AnswerByBody>,
) -> Result<Reply<OfferResponse>, ApiError> {
    let author = write.caller.person()?;
    let (Position { id: position, .. }, person) =
        application(&app, author, position, person).await?;
    let AnswerByBody { letter, answer_by } = write.body;

    let command = async || {
        offer::check_answer_by(answer_by, app.replica.now(), false)?;
        Ok(OfferCommand::SetAnswerBy { position, person, letter, answer_by }.into())
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(view::read(&app, author, (position, person)).await?))
}

pub(crate) async fn download(
    State(app): State<SharedApp>,
    caller: Caller,
    Id((position, person, file)): Id<(PositionId, PersonId, FileId)>,
) -> Result<Response, ApiError> {
    let (position, person) = application(&app, caller.person()?, position, person).await?;
    let position = position.id;
    let read = move |db: &Connection| {
        let mut files = Vec::new();
        for letter in stored::letters(db, (position, person))? {
            files.extend(stored::files(db, &letter)?);
        }
        Ok(files.into_iter().find(|stored| stored.id == file))
    };

    let file = app.replica.read(read).await?.ok_or_else(|| Refusal::not_found("file"))?;
    let Some(content) = app.replica.read_file((&file).into()).await? else {
        return Ok(storage::damaged());
    };
    let headers = [
        (header::CONTENT_DISPOSITION, file_name::disposition(&file.name, &file.media_type)),
        (header::CONTENT_TYPE, file.media_type),
        (header::CACHE_CONTROL, "private, no-store".to_owned()),
    ];
    Ok((headers, content).into_response())
}

/// The position and its candidate in a path, if the viewer manages that position.
async fn application(
    app: &SharedApp,
    viewer: &Person,
    position: PositionId,
    person: PersonId,
) -> Result<(Position, PersonId), ApiError> {
    let position = existing(app, viewer, position).await?.position;
    let (id, person) = (position.id, candidate_ids::one(app, position.id, person).await?);

    let read = move |db: &Connection| query::hiring::position::has_applicant(db, id, person);
    if !app.replica.read(read).await? {
        return Err(Refusal::not_found("candidate").into());
    }
    Ok((position, person))
}
