// The state of importing a list of people: its text or file, the preview, and the rejected rows.
import { saying } from '../../api/client.ts';
import type { KeyedError } from '../../lib/errorWording.ts';
import type { Slot } from '../../lib/storage.ts';
import {
  type ColumnField,
  type ListedPerson,
  type ListOptions,
  type PeopleList,
  readList,
} from './api.ts';
import { recallUnticked, rememberUnticked, type UntickedValue } from './untickedValues.ts';

// What a row of a class list does to the group.
export interface RowEffect {
  name: string;
  email: string | null;
  student_number: string | null;
  section: string | null;
  // What changes for a person whom the group already has.
  note: string;
  isSettled: boolean;
}

// A list as the server read it. `known` has the addresses that need not be added again, unless
// `effects` says that for each row.
export type ReadList = PeopleList & { known?: string[]; effects?: Map<ListedPerson, RowEffect> };

// The server's response to a row that was sent by itself. It was added if it has no problem.
export interface Outcome {
  row: ListedPerson;
  problem: string | null;
}

interface Destination {
  read: (source: File | string, options: ListOptions) => Promise<ReadList>;
  // Adding can email the people, so the user always sees all of them first.
  invites: boolean;
  // For a list that is imported again and again.
  unticked?: Slot<UntickedValue[]>;
}

export const PERSON_FIELDS: ColumnField[] = [
  'name',
  'first_name',
  'middle_name',
  'last_name',
  'email',
];

export class ListImport {
  readonly destination: Destination;
  text = $state('');
  file = $state.raw<File | null>(null);
  options = $state.raw<ListOptions>({});
  // Set while the user reviews the list.
  preview = $state.raw<ReadList | null>(null);
  rejected = $state.raw<ListedPerson[]>([]);
  reading = $state(false);
  error = $state('');
  // Responses to earlier requests are discarded.
  private requests = 0;
  // The corrected mapping also applies to the rejected rows when they are sent again.
  private columns: ListOptions['columns'] = null;
  // The header that the mapping belongs to.
  private header = '';

  constructor(text = '', destination: Destination = { read: readList, invites: false }) {
    this.text = text;
    this.destination = destination;
  }

  // The rows of the preview that would be added.
  get ready(): ListedPerson[] {
    const { rows = [], known = [], effects } = this.preview ?? {};
    const isSettled = (row: ListedPerson): boolean =>
      effects?.get(row)?.isSettled ?? known.includes(row.email);
    return rows.filter((row) => isImportable(row) && !isSettled(row));
  }

  // The number of valid rows that would change nothing.
  get settled(): number {
    return (this.preview?.rows.filter(isImportable).length ?? 0) - this.ready.length;
  }

  // The headings of the filled columns that only a candidate's profile could keep.
  get unusedColumns(): string[] {
    const { columns = [], class_columns } = this.preview ?? {};
    const isKept = (field: ColumnField, number: number): boolean =>
      PERSON_FIELDS.includes(field) || Object.values(class_columns ?? {}).includes(number);
    return columns
      .filter(({ field, example }, n) => example !== null && !isKept(field, n + 1))
      .map(({ heading }) => heading);
  }

  get source(): File | string {
    return this.file ?? this.text;
  }

  // What each column is read as, including a change that is still being read.
  get fields(): ColumnField[] {
    return this.options.columns ?? this.preview?.columns.map(({ field }) => field) ?? [];
  }

  // The rows that the user chose to leave out. They need no correction.
  get leftOut(): number[] {
    const hidden = (this.options.skip_hidden && this.preview?.hidden_rows?.lines) || [];
    const unticked = this.preview?.rows.filter((row) => row.reason?.key === 'row_value_skipped');
    return [...hidden, ...(unticked ?? []).map((row) => row.line)];
  }

  // The warnings that no control of the preview asks about.
  get doubts(): KeyedError[] {
    if (!this.preview) return [];
    const { questions, keyed_warnings, column_choice, name_choice, hidden_rows } = this.preview;
    const asked = [column_choice?.detail, name_choice?.detail, hidden_rows?.detail];
    return [...questions, ...keyed_warnings].filter(({ detail }) => !asked.includes(detail));
  }

  // The list to import now, or null if the user has to review it first.
  async confirmed(): Promise<PeopleList | null> {
    if (this.reading || (this.preview && this.error)) return null;
    if (this.preview) {
      // Importing accepts the suggested answer to any question.
      const columns = this.preview.columns.map(({ field }) => field);
      const { sheet, encoding, questions, column_choice } = this.preview;
      if (questions.length > 0) this.options = { ...this.options, sheet, encoding };
      const needsChoice = this.destination.invites && column_choice;
      if (needsChoice || questions.some(({ field }) => field === 'columns')) {
        this.options = { ...this.options, columns };
      }
      return this.preview;
    }

    if (!this.text.startsWith(this.header)) this.columns = null;
    this.options = this.columns ? { columns: this.columns } : {};
    const [list, options] = await this.read(this.text, this.options);
    this.options = options;
    const hasMore = list.rows.some((row) => row.other.length > 0);
    const doubts = list.warnings.length + list.questions.length + list.titles.length;
    if (!hasMore && doubts === 0 && !this.columns && !this.destination.invites) return list;
    this.preview = list;
    return null;
  }

  async choose(file: File): Promise<void> {
    [this.file, this.rejected, this.columns] = [file, [], null];
    await this.reread({});
    if (!this.preview) this.file = null;
  }

  async reread(options: ListOptions): Promise<void> {
    const request = (this.requests += 1);
    [this.options, this.reading, this.error] = [options, true, ''];
    try {
      const result = await this.read(this.source, options);
      if (request === this.requests) [this.preview, this.options] = result;
    } catch (error) {
      if (request === this.requests) this.error = saying(error);
    }
    if (request === this.requests) this.reading = false;
  }

  // Returns the list with the options that it was read with.
  private async read(
    source: File | string,
    options: ListOptions,
  ): Promise<[ReadList, ListOptions]> {
    const { read, unticked } = this.destination;
    const list = await read(source, options);
    const skip_values = unticked && !options.skip_values ? recallUnticked(unticked, list) : [];
    if (skip_values.length === 0) return [list, options];

    const narrowed = { ...options, skip_values };
    return [await read(source, narrowed), narrowed];
  }

  // Marks these rows in the preview, so that another attempt sends only the rest.
  record(outcomes: readonly Outcome[]): void {
    if (!this.preview) return;

    const added = outcomes.filter(({ problem }) => problem === null).map(({ row }) => row.email);
    const known = [...(this.preview.known ?? []), ...added];
    const rows = this.preview.rows.map((row) => {
      const problem = outcomes.find((outcome) => outcome.row === row)?.problem;
      return problem ? { ...row, problem } : row;
    });
    this.preview = { ...this.preview, known, rows };
  }

  back(): void {
    this.requests += 1;
    [this.preview, this.file, this.error, this.reading] = [null, null, '', false];
    this.columns = null;
  }

  // Leaves the rows that were not imported in the text field, below their header.
  finish(list: PeopleList, unimported: ListedPerson[]): void {
    const { unticked } = this.destination;
    if (unticked) rememberUnticked(unticked, list, this.options.skip_values ?? []);

    const { leftOut } = this;
    const rest = unimported.filter((row) => !leftOut.includes(row.line));
    // Without the other rows, a recruiter's address could be taken for the person's own.
    const hasOtherAddress = rest.some((row) => row.other.some(([, text]) => text?.includes('@')));
    const keepsFields = hasOtherAddress || (this.destination.invites && list.header !== null);
    const columns = keepsFields && this.fields.length > 0 ? this.fields : this.options.columns;
    this.back();
    this.rejected = rest.filter((row) => row.problem !== null);
    const lines = [...(list.header ? [list.header] : []), ...rest].map((row) => row.text);
    this.text = rest.length > 0 ? lines.join('\n') : '';
    if (rest.length > 0) this.columns = columns;
    this.header = list.header?.text ?? '';
  }
}

export function isImportable(row: ListedPerson): boolean {
  return row.problem === null;
}
