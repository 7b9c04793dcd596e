// Reads a group of CVs, and adds a candidate for each. Every file has exactly one status.
import { applications } from '../../shared/api/applications.ts';
import { ApiError, saying } from '../../api/client.ts';
import { address } from '../../parts/form.svelte.ts';
import { importText as s } from '#messages';
import { contactOf, type Doubt } from './contact.ts';
import { fileProblem, fileRefusal } from '../../shared/cv/cvFile.ts';
import { FILES_MAX, isHidden } from './droppedFiles.ts';

type Status = keyof typeof s.counts | 'reading';

const ORDER: Status[] = [
  'unreadable',
  'incomplete',
  'ready',
  'reading',
  'known',
  'skipped',
  'added',
];
const RATE_LIMIT_RETRIES = 5;
const LETTER = /cover|letter|motivation|anschreiben/i;
const byName = new Intl.Collator(undefined, { numeric: true });

export class CvRow {
  readonly file: File;
  state = $state<'reading' | 'editing' | 'unreadable' | 'added' | 'known' | 'kept'>('reading');
  name = $state('');
  email = $state('');
  foundEmails = $state.raw<string[]>([]);
  // Cleared when a person confirms or edits the row.
  doubt = $state<Doubt | null>(null);
  isScan = $state(false);
  isIncluded = $state(true);
  // Why the server refused the file or the details.
  refusal = $state('');
  mailbox = $derived(this.email.trim().toLowerCase());

  constructor(file: File) {
    this.file = file;
  }
}

export class CvImport {
  rows = $state.raw<CvRow[]>([]);
  // The rows that need attention first. They move only when a run ends, and not while typing.
  shown = $state.raw<CvRow[]>([]);
  work = $state<{ kind: 'reading' | 'adding'; done: number; all: number } | null>(null);
  // What interrupted the work, such as a lost connection.
  problem = $state('');
  private readonly positionId: string;
  private isStopped = false;
  // The first included row with each email address.
  private owners: Record<string, CvRow> = $derived(
    Object.fromEntries(
      this.rows.flatMap((row) => (row.isIncluded ? [[row.mailbox, row] as const] : [])).reverse(),
    ),
  );

  constructor(positionId: string) {
    this.positionId = positionId;
  }

  async take(all: File[]): Promise<void> {
    const files = all.filter(({ name }) => !isHidden(name));
    if (files.length === 0 || files.length > FILES_MAX) {
      this.problem = files.length === 0 ? s.noFiles : s.tooMany({ max: FILES_MAX });
      return;
    }
    // A cover letter has its CV's email address, and must not take its place.
    const isLetter = (file: File): number => Number(LETTER.test(file.name));
    files.sort((a, b) => isLetter(a) - isLetter(b) || byName.compare(a.name, b.name));
    this.rows = files.map((file) => new CvRow(file));
    this.shown = this.rows;
    await this.read();
  }

  read(): Promise<void> {
    return this.each('reading', this.having('reading'), async (row) => {
      row.refusal = fileProblem(row.file) ?? '';
      if (!row.refusal) {
        const { text, mail_links } = await applications.readCv(this.positionId, row.file);
        const { name, emails, doubt } = contactOf(text, row.file.name, mail_links);
        row.doubt = doubt;
        row.name = name;
        row.email = emails[0] ?? '';
        row.foundEmails = emails;
        row.isScan = text === '';
      }
      row.state = row.refusal ? 'unreadable' : 'editing';
    });
  }

  add(source: string): Promise<void> {
    return this.each('adding', this.having('ready'), async (row) => {
      const options = { name: row.name, email: row.email, source };
      const result = await applications.addCv(this.positionId, row.file, options);
      if (!result.cv_stored) row.state = 'kept';
      else row.state = result.was_candidate ? 'known' : 'added';
    });
  }

  // Ends the work after the current file.
  stop(): void {
    this.isStopped = true;
  }

  having(status: Status): CvRow[] {
    return this.rows.filter((row) => this.statusOf(row) === status);
  }

  // What a person has to correct before this row can be added.
  problemOf(row: CvRow): string {
    if (row.refusal || row.state !== 'editing' || !row.isIncluded) return row.refusal;
    if (address(row.email)) return row.isScan ? s.scan : s.noEmail;
    const owner = this.owners[row.mailbox];
    if (owner && owner !== row) return s.duplicate({ file: owner.file.name });
    if (row.name.trim() === '') return s.noName;
    return row.doubt ? s.doubts[row.doubt] : '';
  }

  private statusOf(row: CvRow): Status {
    if (row.state !== 'editing') return row.state === 'kept' ? 'known' : row.state;
    if (!row.isIncluded) return 'skipped';
    return this.problemOf(row) ? 'incomplete' : 'ready';
  }

  // One at a time, because the server parses one file for each person.
  private async each(
    kind: 'reading' | 'adding',
    rows: CvRow[],
    step: (row: CvRow) => Promise<void>,
  ): Promise<void> {
    this.problem = '';
    this.isStopped = false;
    for (const [done, row] of rows.entries()) {
      if (this.isStopped || this.problem) break;
      this.work = { kind, done, all: rows.length };
      try {
        await withinRateLimit(() => step(row));
      } catch (error) {
        const isInvalid = error instanceof ApiError && error.code === 'input.invalid';
        row.refusal = fileRefusal(error) ?? (isInvalid ? saying(error) : '');
        if (!row.refusal) this.problem = saying(error);
        else if (kind === 'reading') row.state = 'unreadable';
      }
    }
    this.work = null;
    if (!document.activeElement?.matches('input[type="text"]')) {
      this.shown = ORDER.flatMap((status) => this.having(status));
    }
  }
}

async function withinRateLimit(request: () => Promise<void>): Promise<void> {
  for (let retries = 0; ; retries += 1) {
    try {
      return await request();
    } catch (error) {
      const isLimited = error instanceof ApiError && error.status === 429;
      if (!isLimited || retries === RATE_LIMIT_RETRIES) throw error;
      await new Promise((resolve) => setTimeout(resolve, error.retryAfterMs));
    }
  }
}
