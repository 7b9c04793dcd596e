// Loads the review of a practice, and reloads it while a model is still checking answers.
import { ApiError, saying } from '../../api/client.ts';
import type { PracticeReview } from '../api/review.ts';
import type { Id } from '../../api/types.ts';

// A result is shown at most a fifth later than it is ready, within these limits.
const POLL_SHARE = 0.2;
const POLL_MIN_MS = 100;
const POLL_MAX_MS = 1_000;
const RETRY_MS = 3_000;

interface Source {
  load: () => Promise<PracticeReview>;
  isComplete: (review: PracticeReview) => boolean;
}

export class ReviewLoader {
  review = $state.raw<PracticeReview | null>(null);
  problem = $state('');

  private source: Source | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;
  // A response is dropped if a later request has been made or a change has arrived.
  private version = 0;
  // When the person began to wait.
  private since = 0;
  private changes: Promise<unknown> = Promise.resolve();

  // For `onMount`: the returned function stops the polling.
  watch(
    load: Source['load'],
    isComplete: Source['isComplete'] = (review) => review.pending === 0,
  ): () => void {
    this.source = { load, isComplete };
    void this.refresh();
    return () => {
      this.source = null;
      clearTimeout(this.timer);
    };
  }

  refresh(): Promise<void> {
    this.since = performance.now();
    return this.poll();
  }

  private async poll(): Promise<void> {
    if (!this.source) return;
    clearTimeout(this.timer);
    const version = (this.version += 1);
    try {
      const review = await this.source.load();
      if (version === this.version) this.show(review);
    } catch (error) {
      if (version !== this.version) return;
      this.problem = saying(error);
      const isFinal = error instanceof ApiError && [401, 403, 404].includes(error.status);
      if (!isFinal) this.refreshIn(RETRY_MS);
    }
  }

  // Sends the owner's changes one at a time, and shows the review that each returns. Rejects if
  // the request fails.
  change(request: (interview: Id) => Promise<PracticeReview>): Promise<void> {
    const send = async (): Promise<void> => {
      this.since = performance.now();
      if (this.review) this.show(await request(this.review.interview_id));
    };
    const sent = this.changes.then(send, send);
    this.changes = sent;
    return sent;
  }

  private show(review: PracticeReview): void {
    this.version += 1;
    this.review = review;
    this.problem = '';
    if (this.source && !this.source.isComplete(review)) this.refreshIn(this.pause(review));
  }

  private pause(review: PracticeReview): number {
    // Frequent requests from a whole class would slow its checks down.
    if (review.answers.some(({ wait }) => wait)) return POLL_MAX_MS;
    const pause = (performance.now() - this.since) * POLL_SHARE;
    return Math.min(Math.max(pause, POLL_MIN_MS), POLL_MAX_MS);
  }

  private refreshIn(ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.poll(), ms);
  }
}
