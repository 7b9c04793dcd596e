// Runs `greenroom demo`, whose sample people and interviews fill every page.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

export class Demo {
  // Resolves to the link to the replayed report, whose fragment lets a visitor choose a person.
  async start() {
    const variables = Object.entries(process.env).filter(([name]) => !name.startsWith('GREENROOM_'));
    const options = { env: Object.fromEntries(variables), stdio: ['ignore', 'pipe', 'inherit'] };
    this.child = spawn(process.env.GREENROOM_BIN, ['demo'], options);
    for await (const line of createInterface({ input: this.child.stdout })) {
      const report = /http\S+\/reports\/\S+/.exec(line)?.[0];
      if (report) return report;
    }
    return assert.fail('the demo printed no report');
  }

  async stop() {
    if (this.child?.kill('SIGINT')) await once(this.child, 'exit');
  }
}
