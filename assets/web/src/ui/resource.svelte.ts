// Data that a page loads, or the reason why it could not be loaded.
import { saying } from '../api/client.ts';

export class Resource<Value> {
  value = $state.raw<Value | null>(null);
  problem = $state('');
  private readonly request: () => Promise<Value>;
  private latest = 0;

  constructor(request: () => Promise<Value>) {
    this.request = request;
    void this.load();
  }

  get settled(): boolean {
    return this.value !== null || this.problem !== '';
  }

  // When requests overlap, only the last one counts.
  async load(): Promise<void> {
    const turn = (this.latest += 1);
    try {
      const value = await this.request();
      if (turn !== this.latest) return;
      this.value = value;
      this.problem = '';
    } catch (error) {
      if (turn === this.latest) this.problem = saying(error);
    }
  }
}
