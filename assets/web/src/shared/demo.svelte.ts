// What a page knows about `greenroom demo`. Elsewhere it stays empty.
import { http } from '../lib/api/http.ts';
import type { Schemas } from '../lib/api/schemas.ts';
import { demoHeaders, hasDemoKey } from '../lib/demoKey.ts';

class Demo {
  status = $state.raw<Schemas['SetupStatusResponse'] | null>(null);
  // Whether the dialog that offers the models is open.
  isOffering = $state(false);
  // From 0 to 1 while the models are being downloaded.
  installShare = $state<number | null>(null);

  // The key may be left from a demo that ran at this address earlier.
  async load(): Promise<boolean> {
    if (!hasDemoKey()) return false;

    const status = await http.get('/setup', { headers: demoHeaders() });
    this.status = status.demo_accounts ? status : null;
    return this.status !== null;
  }

  isSample(answer: string): boolean {
    return this.status?.demo_answers?.includes(answer) ?? false;
  }
}

export const demo = new Demo();
