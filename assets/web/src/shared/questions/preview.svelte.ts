// What the server's parser finds in typed or pasted questions.
import { saying } from '../../api/client.ts';
import { http } from '../../lib/api/http.ts';
import type { Result } from '../../lib/api/routeTypes.ts';

export type QuestionList = Result<'post', '/question-lists/read'>;

const EMPTY: QuestionList = { questions: [], left_out: [] };

export class Preview {
  list = $state.raw(EMPTY);
  problem = $state('');
  busy = $state(false);
  private request: Promise<QuestionList> | null = null;

  // The text has changed, so a response that is on its way no longer counts.
  invalidate(): void {
    this.request = null;
    this.busy = true;
  }

  // Sends one request for each change. Null if it failed; the next call then tries again.
  async read(text: string, eachLine: boolean): Promise<QuestionList | null> {
    this.request ??= text.trim()
      ? http.post('/question-lists/read', { body: { text, each_line: eachLine } })
      : Promise.resolve(EMPTY);
    const request = this.request;

    try {
      const list = await request;
      if (request === this.request) this.show(list, '');
      return list;
    } catch (error) {
      if (request !== this.request) return null;
      this.request = null;
      this.show(EMPTY, saying(error));
      return null;
    }
  }

  private show(list: QuestionList, problem: string): void {
    this.list = list;
    this.problem = problem;
    this.busy = false;
  }
}
