// Words the question about a result in the CV with the line that it was chosen for. The stored text
// cannot have that line: it is the question's id, and a job's list outlasts the CV.
import { untrack } from 'svelte';
import { interviewerText as s } from '#messages';
import { jobAds } from '../api/jobAds.ts';
import { quotesLine } from './quotedLine.ts';

// Create it while a component initialises: its effect ends with that component.
export class CvLine {
  private readonly job: () => string | null;
  private found = $state.raw<{ question: string; line: string } | null>();

  isLoaded = $derived.by(() => this.job() === null || this.found !== undefined);

  // `job` gives the id of the practice's job ad, once it is known to have one.
  constructor(interview: string, job: () => string | null) {
    this.job = job;
    const id = $derived(job());
    $effect(() => {
      if (id === null) return;
      // Without the line, the question is asked as it is stored.
      untrack(() => find(interview, id)).then(
        (found) => (this.found = found),
        () => (this.found = null),
      );
    });
  }

  // Any other question stays as it is.
  wording(question: string): string {
    if (this.found?.question !== question) return question;
    return s.aboutCvLine({ line: this.found.line.replaceAll('**', '').replace(/[.;,\s]+$/, '') });
  }
}

async function find(interview: string, job: string) {
  const { questions } = await jobAds.practice(interview);
  const asked = questions.find(
    (one) => one.reason === 'cv_achievement' && one.origin === 'template',
  );
  if (!asked || quotesLine(asked.text, asked.quote)) return null;
  if (asked.quote) return { question: asked.text, line: asked.quote };

  // A question from the job's list has the line of today's CV.
  const { items, spares } = await jobAds.questions(job);
  const line = [...items, ...spares].find(({ text }) => text === asked.text)?.quote;
  return line ? { question: asked.text, line } : null;
}
