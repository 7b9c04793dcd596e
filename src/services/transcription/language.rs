//! The language in which an interview is transcribed: its own, its position's, or the server's.

use greenroom_domain::id::InterviewId;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_inference::scheduler::TranscriberState;
use greenroom_inference::speech::{ANY_LANGUAGE, Transcription, model};
use greenroom_store::{Fault, query};

use crate::app::App;

/// The language that applies to an interview.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpokenLanguage {
    /// An ISO 639 code, or `auto`.
    pub code: String,
    /// False if it was chosen for the interview or its position, and the model lacks it. Such a
    /// model would invent words in a language that it has.
    pub is_supported: bool,
}

impl SpokenLanguage {
    /// The language of interviews for which none was chosen.
    pub fn of_server(app: &App) -> SpokenLanguage {
        let code = app.speech.language().unwrap_or(ANY_LANGUAGE).to_owned();
        SpokenLanguage { code, is_supported: true }
    }

    /// Reads an interview's language. If none was chosen, that of its position's pages applies,
    /// provided that the model has it.
    pub async fn of(app: &App, interview: InterviewId) -> Result<SpokenLanguage, Fault> {
        let read = move |db: &query::Connection| {
            let written = query::language::of_interview(db, interview)?;
            Ok((query::interviews::spoken_language::of_interview(db, interview)?, written))
        };
        let (chosen, written) = app.replica.read(read).await?;
        let has = |code: &str| supported(app).is_none_or(|codes| codes.contains(&code));
        let implied = written.map(|language| language.code().to_owned()).filter(|code| has(code));
        let Some(code) = chosen.or(implied) else { return Ok(Self::of_server(app)) };
        Ok(SpokenLanguage { is_supported: code == ANY_LANGUAGE || has(&code), code })
    }

    /// Refuses if the model lacks this language.
    pub fn check(&self) -> Result<(), Refusal> {
        if self.is_supported {
            return Ok(());
        }
        let detail = format!(
            "the speech model does not support this interview's spoken language ({}); change the \
             language, or ask an admin to install a model that supports it",
            self.code
        );
        Err(Refusal::new(RefusalCode::SpeechUnavailable, detail))
    }

    /// The language that the model heard, if it is another one.
    pub(super) fn other_in(&self, transcription: &Transcription) -> Option<String> {
        // A transcription server can return anything, and the code is shown to every member.
        let is_other = |heard: &String| is_code(heard) && *heard != self.code;
        transcription.language.clone().filter(|heard| self.code != ANY_LANGUAGE && is_other(heard))
    }
}

/// The languages of the local model. `None` without one; a server does not list its languages.
pub fn supported(app: &App) -> Option<&'static [&'static str]> {
    match app.speech.state() {
        _ if app.speech.is_remote() => None,
        TranscriberState::Ready { reader, multilingual } => {
            Some(model::languages(&reader, multilingual))
        }
        TranscriberState::Missing | TranscriberState::Broken(_) => None,
    }
}

/// Whether a text has the form of an ISO 639 code.
pub fn is_code(text: &str) -> bool {
    (2..=3).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_lowercase())
}
