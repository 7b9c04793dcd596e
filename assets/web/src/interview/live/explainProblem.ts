// Puts into words why speech is not being stored, and what this reader can do about it.
import type { TranscriptionSetup } from '../../realtime/api/transcription.ts';
import type { SpeechProblem } from '../../api/types.ts';
import { transcriptionText } from '#messages';
import { spokenLanguageName } from '../../realtime/speech/languageName.ts';

interface Situation {
  setup: Pick<TranscriptionSetup, 'spoken_language' | 'english_only'>;
  // Null if it is the reader.
  speaker: string | null;
  isInterviewer: boolean;
}

export function explain(problem: SpeechProblem, situation: Situation): string {
  const { cause, next } = transcriptionText;
  const { setup, speaker, isInterviewer } = situation;
  const who = { isReader: !speaker, speaker: speaker ?? '' };
  const language = spokenLanguageName(setup.spoken_language);
  const advise = (why: string, interviewer: string, others = speaker ? '' : next.carryOn): string =>
    `${why} ${isInterviewer ? interviewer : others}`.trim();
  switch (problem.code) {
    case 'other_language': {
      const why = cause.otherLanguage({
        ...who,
        heardLanguage: spokenLanguageName(problem.heard),
        language,
      });
      return advise(why, '', next.askToSwitch);
    }
    case 'unsupported_language':
      return advise(cause.unsupported({ language }), next.installOther);
    case 'unclear':
      return advise(
        cause.unclear({ ...who, isEnglishOnly: setup.english_only }),
        next.closer,
        next.closer,
      );
    case 'no_sound':
      return advise(cause.noSound(who), next.microphone);
    case 'delayed':
      return advise(cause.delayed(who), next.wait);
    case 'failing':
      return advise(cause.failing, next.check);
    case 'full':
      return advise(cause.full, next.another);
    case 'no_model':
      return advise(cause.noModel, next.install);
  }
}
