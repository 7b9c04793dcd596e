// Runs `greenroom demo`, whose sample people and interviews fill every page.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { environment } from './server.mjs';

// The demo would otherwise use the models that are installed on this machine.
const NO_MODELS = '/nonexistent';

export class Demo {
  // Resolves to the printed link to a report or position, whose fragment lets a visitor choose a person.
  async start(page = 'reports') {
    const options = { env: environment({ GREENROOM_DATA_DIR: NO_MODELS }), stdio: ['ignore', 'pipe', 'inherit'] };
    this.child = spawn(process.env.GREENROOM_BIN, ['demo'], options);
    for await (const line of createInterface({ input: this.child.stdout })) {
      const link = /http\S+/.exec(line)?.[0];
      if (link?.includes(`/${page}/`)) return link;
    }
    return assert.fail(`the demo printed no link to /${page}`);
  }

  async stop() {
    if (this.child?.kill('SIGINT')) await once(this.child, 'exit');
  }
}
