//! HTTP client for the remote transcription server.

use std::sync::Arc;

use greenroom_inference::speech::remote::{
    SendTranscription, TranscriptionRequest, TranscriptionResponse,
};
use http::HeaderValue;

use super::http::{OutboundError, TrustRoots};
use super::model_server::{Deadline, ModelRequest, ModelServer};

/// The callback with which the transcription scheduler sends requests.
pub fn http_sender() -> SendTranscription {
    let server = ModelServer::new(TrustRoots::MACHINE);
    Arc::new(move |request| Box::pin(ask(server.clone(), request)))
}

async fn ask(
    server: ModelServer,
    request: TranscriptionRequest,
) -> Result<TranscriptionResponse, String> {
    let TranscriptionRequest {
        url,
        authorization,
        kind,
        body,
        patience: timeout,
        answer_bytes_max,
    } = request;
    let authorization = authorization.map(HeaderValue::try_from).transpose();
    let authorization =
        authorization.map_err(|_| "its API key is not a valid header value".to_owned())?;
    let request =
        ModelRequest { url, media_type: kind, body, authorization, bytes_max: answer_bytes_max };
    match server.post(&request, Deadline::after(timeout)).await {
        Ok(body) => Ok(TranscriptionResponse { status: 200, body }),
        Err(failure) => match failure.error {
            OutboundError::Status(status) => {
                Ok(TranscriptionResponse { status, body: failure.body })
            }
            error => Err(error.to_string()),
        },
    }
}
