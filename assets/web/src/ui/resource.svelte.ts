// Data that a page loads, or the reason why it could not be loaded.
import { saying } from '../api/client.ts';

export class Resource<Value> {
  value = $state.raw<Value | null>(null);
  problem = $state('');
  private readonly request: () => Promise<Value>;

  constructor(request: () => Promise<Value>) {
    this.request = request;
    void this.load();
  }

  get settled(): boolean {
    return this.value !== null || this.problem !== '';
  }

  async load(): Promise<void> {
    try {
      this.value = await this.request();
      this.problem = '';
    } catch (error) {
      this.problem = saying(error);
    }
  }
}
