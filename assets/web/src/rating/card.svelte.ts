// One's own scorecard as a page sees it. What is written on it is saved by itself.
import { ApiError, saying, sayingFailed } from '../api/client.ts';
import {
  type CardPatch,
  type Competency,
  hiring,
  type InterviewKit,
  type OwnCard,
} from '../api/hiring.ts';
import type { Id, Time } from '../api/types.ts';
import { announce } from '../parts/announce.svelte.ts';
import { addQuote, removeQuote, type ScorecardQuote } from '../shared/quotes/api.ts';
import { Drafts } from '../lib/storage.ts';
import { rating as s, scorecardText } from '#messages';
import { toast } from '../ui/toast.svelte.ts';
import { isEmpty, quoted, ratingOf, withEdits, withQuote } from './edits.ts';
import type { Passage } from '../interview/rating/passage.ts';
import { ownFirst } from './plan.ts';
import { type Refusal, Saver, type Saving } from './saver.ts';
import { trySave } from '../lib/api/versions.ts';
import { enteredOn, hasOtherChanges, mergeEdits, mergeRestored, parseBase } from '../interview/rating/mergeCard.ts';

export class Sheet {
  // As it is on this page: the server's card under the edits that it may not have.
  card = $state.raw<OwnCard | null>(null);
  // What is rated; one's own competencies come first.
  competencies = $state.raw<readonly Competency[]>([]);
  // Null before anything was written.
  saving = $state<Saving | null>(null);
  // False where a reload would lose what is not saved.
  kept = $state(true);
  // What the server would not save, by field, and in one sentence.
  errors = $state.raw<Readonly<Record<string, string>>>({});
  refusal = $state('');
  // Why there is no card to show, and whether asking again may help.
  trouble = $state('');
  denied = $state(false);
  // Edits that reached nobody before the card was submitted from elsewhere.
  late = $state.raw<CardPatch | null>(null);
  // The competency that quotes go to.
  aim = $state('');
  // Apart from the card, because a slow save of that may return an older list.
  quotes = $state.raw<readonly ScorecardQuote[]>([]);

  writable = $derived(this.card?.state === 'empty' || this.card?.state === 'draft');
  quotable = $derived(this.writable && this.competencies.length > 0);

  private readonly id: Id;
  private readonly me: Id;
  private readonly saver: Saver;
  private readonly drafts: Drafts;
  // The version on which the unsaved edits are based.
  private stored: OwnCard | null = null;
  private quoting: Promise<unknown> = Promise.resolve();

  constructor(id: Id, me: Id) {
    this.id = id;
    this.me = me;
    this.drafts = new Drafts(id);
    const desk = {
      put: (edits: CardPatch) => this.save(edits),
      later: (ms: number, act: () => void) => {
        const timer = setTimeout(act, ms);
        return () => clearTimeout(timer);
      },
      random: () => Math.random(),
      saved: (card: OwnCard, sent: CardPatch) => this.take(withEdits(card, sent)),
      tell: (state: Saving, refusal: Refusal | null) => this.tell(state, refusal),
    };
    // By person too: two of them may use this browser one after the other.
    this.saver = new Saver(desk, this.drafts, `card.${me}`);
  }

  open(): () => void {
    void this.load();
    const online = (): void => void (this.saving === 'trying' && this.saver.flush());
    window.addEventListener('online', online);
    return () => {
      window.removeEventListener('online', online);
      this.saver.stop();
    };
  }

  async load(resend = true): Promise<void> {
    this.trouble = '';
    try {
      const card = await this.withQuotes(() => hiring.ownCard(this.id));
      if (!this.stored && card.state === 'draft' && !isEmpty(this.saver.edits)) this.restore(card);
      if (!this.stored || isEmpty(this.saver.edits)) this.stored = card;
      this.take(card);
    } catch (error) {
      this.denied = error instanceof ApiError && (error.status === 403 || error.status === 404);
      this.trouble = saying(error);
      return;
    }
    const left = this.saver.edits;
    if (isEmpty(left)) return;
    if (this.card?.state === 'submitted') this.late = left;
    else if (this.card?.state === 'declined') this.forgetLate();
    else if (resend) void this.saver.flush();
  }

  // The kit comes by itself: a card can be read and written without it.
  takeKit(kit: InterviewKit): void {
    this.competencies = ownFirst(kit, kit.kit?.competencies ?? [], this.me);
    this.aim ||= this.competencies[0]?.id ?? '';
  }

  edit(edits: CardPatch): void {
    if (!this.card || !this.writable) return;
    this.card = withEdits(this.card, edits);
    this.saver.add(edits);
    this.kept = this.saver.kept;
  }

  async addQuotes(
    competency: string,
    passages: readonly Passage[],
    confirm: (text: string) => void = toast.show,
  ): Promise<void> {
    const to = this.competencies.find(({ id }) => id === competency);
    if (!to) return;
    if (passages.length === 0) return toast.show(s.selectFirst);
    this.aim = competency;
    try {
      for (const passage of passages)
        await this.withQuotes(() => addQuote(this.id, { competency, ...passage }));
      confirm(s.wasQuoted({ name: to.name }));
    } catch (error) {
      toast.fail(sayingFailed(error, (cause) => scorecardText.notQuoted({ cause })));
    }
  }

  async removeQuote(quote: ScorecardQuote): Promise<void> {
    const { id, competency, parts, text, status } = quote;
    try {
      await this.withQuotes(() => removeQuote(this.id, id));
      const body = { competency, text: text ?? '', parts, restores: id };
      const undo = async () => void (await this.withQuotes(() => addQuote(this.id, body)));
      toast.show(scorecardText.quoteRemoved, status === 'current' ? undo : undefined);
    } catch (error) {
      toast.fail(sayingFailed(error, (cause) => scorecardText.notRemoved({ cause })));
    }
  }

  // Whether the whole of a paragraph is a quote.
  hasQuote({ text, lines }: { text: string; lines: readonly { seq: number }[] }): boolean {
    // In some scripts, a quote has no space between its lines.
    const isWhole = (quoted?: string | null) => quoted?.replaceAll(' ', '') === text.replaceAll(' ', '');
    return this.quotes.some(
      (one) => one.parts[0]?.seq === lines[0]?.seq && isWhole(one.corrected_text ?? one.text),
    );
  }

  // A note has no place in the transcript, so its text is copied into the evidence.
  quoteNote(words: string, at: Time | null): void {
    const to = this.competencies.find(({ id }) => id === this.aim);
    if (!this.card || !this.writable || !to) return;
    const { evidence } = ratingOf(this.card, to.id);
    const longer = withQuote(evidence, quoted(words, at));
    if (longer !== evidence) this.edit({ ratings: [{ competency: to.id, evidence: longer }] });
    announce(s.wasQuoted({ name: to.name }));
  }

  hasNote(words: string, at: Time | null): boolean {
    const quote = quoted(words, at);
    return this.card?.ratings.some(({ evidence }) => evidence.includes(quote)) ?? false;
  }

  // Freezes it for good.
  async submit(): Promise<void> {
    if (!(await this.saver.flush())) throw new Error(this.refusal || s.notSavedYet);

    const read = (): Promise<OwnCard> => hiring.ownCard(this.id);
    const result = await trySave(this.stored ?? (await read()), { read, valuesOf: enteredOn }, (headers) =>
      this.withQuotes(() => hiring.submitCard(this.id, headers)),
    );
    this.card = this.stored = 'saved' in result ? result.saved : result.newer;
    if ('newer' in result) throw new Error(scorecardText.merged);
  }

  async decline(reason: string): Promise<void> {
    // What was written is part of what is declined; whether it arrives decides nothing.
    await this.saver.flush();
    this.card = await hiring.declineCard(this.id, reason);
    this.forgetLate();
  }

  async amend(body: { reason: string } & Omit<CardPatch, 'private_note'>): Promise<void> {
    this.card = await hiring.amendCard(this.id, body);
    this.forgetLate();
  }

  forgetLate(): void {
    this.late = null;
    this.saver.forget();
    this.keepBase();
  }

  // Runs such requests one after another, so that the last response has the current quotes.
  private async withQuotes(request: () => Promise<OwnCard>): Promise<OwnCard> {
    const response = this.quoting.then(request, request);
    this.quoting = response;
    const card = await response;
    this.quotes = card.quotes ?? [];
    if (card.saved_at) this.saving ??= 'saved';
    return card;
  }

  // After a stale save, the saver sends the merged edits next.
  private async save(edits: CardPatch): Promise<OwnCard> {
    const read = (): Promise<OwnCard> => hiring.ownCard(this.id);
    const seen = this.stored;
    if (!seen) return this.restore(await read());

    const result = await trySave(seen, { read, valuesOf: enteredOn }, (headers) =>
      hiring.saveCard(this.id, edits, headers),
    );
    const card = 'saved' in result ? result.saved : result.newer;
    this.stored = card;

    if ('newer' in result && hasOtherChanges(seen, edits, card)) {
      this.saver.add(mergeEdits(seen, this.saver.edits, card));
      if (card.state === 'draft') toast.show(scorecardText.merged);
    }
    return card;
  }

  // Rebases the edits of an earlier visit on the current card.
  private restore(card: OwnCard): OwnCard {
    const base = parseBase(this.drafts.read(`card-base.${this.me}`)) ?? card;
    const { edits } = this.saver;
    if (hasOtherChanges(base, edits, card)) toast.show(scorecardText.merged);

    this.stored = card;
    this.saver.add(mergeRestored(base, edits, card));
    return card;
  }

  private keepBase(): void {
    // The stored edits may be those of another tab.
    if (!this.stored || (isEmpty(this.saver.edits) && this.drafts.read(`card.${this.me}`))) return;

    const { ratings, recommendation, summary, private_note } = this.stored;
    const base = JSON.stringify({ ratings, recommendation, summary, private_note });
    this.drafts.write(`card-base.${this.me}`, isEmpty(this.saver.edits) ? '' : base);
  }

  private take(card: OwnCard): void {
    const open = card.state === 'empty' || card.state === 'draft';
    this.card = open ? withEdits(card, this.saver.edits) : card;
  }

  private tell(state: Saving, refusal: Refusal | null): void {
    this.saving = state;
    this.keepBase();
    if (state === 'saving') return;
    this.refusal = refusal?.text ?? '';
    this.errors = Object.fromEntries((refusal?.fields ?? []).map((one) => [one.field, one.detail]));
    // Submitted or declined on another page meanwhile: then there is something else to show.
    if (refusal?.code === 'conflict.state') void this.load(false);
  }
}
