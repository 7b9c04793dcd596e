//! Previews of the passage that is still being spoken.

use greenroom_inference::speech::Transcription;
use greenroom_room::speech_channel::InterimText;
use tokio::time::Instant;

use super::{ActivePassage, PassageResult, SpeechLoop, StreamPassage, StreamRange, transcript};

impl SpeechLoop {
    /// Starts an interim transcription of the unfinished passage, if there is enough new audio.
    pub(super) async fn transcribe_interim(&mut self) {
        let Some(audio_stream) = &mut self.audio_stream else { return };
        if let Some(silence) = audio_stream.silence() {
            // Acknowledge silence, so that the client can drop it and resends less.
            self.send_transcript(&silence, "", None, true).await;
        } else if let Some(StreamPassage { range, passage }) = audio_stream.unfinished()
            && self.health.language().is_supported
            // This is probably another speaker, whose caption would be shown twice.
            && !self.microphones.is_drowned_out(&range, passage.speech_span())
        {
            let passage = audio_stream.previews.unsettled(passage);
            let (app, speaker, before) = (self.app.clone(), self.speaker, self.tail());
            let language = self.health.language().code.clone();
            let work = async move {
                PassageResult::Looked(
                    transcript::transcribe_interim(&app, speaker, passage, before, language).await,
                )
            };
            let (since, work) = (Instant::now(), Box::pin(work));
            self.active = Some(ActivePassage { range, since, is_final: false, work });
        }
    }

    /// Shows the speaker and the room the result of a preview that began at `since`.
    pub(super) async fn show_interim(
        &mut self,
        range: &StreamRange,
        heard: Transcription,
        since: Instant,
    ) {
        let text = match self.audio_stream.as_mut().filter(|_| !self.app.speech.is_remote()) {
            Some(stream) => stream.previews.add(&heard, range.to_ms, since.elapsed()),
            None => heard.text,
        };
        let Some(text) = transcript::valid_text(text) else { return };
        self.send_transcript(range, &text, None, false).await;
        let question_id = range.info.question_id;
        let whole = if self.answer_so_far.0 == question_id {
            format!("{} {text}", self.answer_so_far.1)
        } else {
            text.clone()
        };
        self.room_handle.send_interim(InterimText { question_id, text, whole }).await;
    }
}
