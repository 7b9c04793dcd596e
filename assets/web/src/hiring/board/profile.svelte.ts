// One candidate, with their row in the pipeline if the viewer manages that position.
import { type Candidate, candidates } from '../../shared/api/candidates.ts';
import { ApiError, saying } from '../../api/client.ts';
import { pipeline, type PipelineRow } from '../../shared/api/pipeline.ts';
import { candidateText } from '#messages';

export class Profile {
  readonly id: string;
  candidate = $state.raw<Candidate | null>(null);
  row = $state.raw<PipelineRow | null>(null);
  problem = $state('');
  isMissing = $state(false);
  private readonly position: string | null;
  // Counts requests, so that a slow response cannot replace a newer one.
  private requests = 0;

  // Without a position, the server chooses the application.
  constructor(id: string, position: string | null) {
    this.id = id;
    this.position = position;
  }

  // A failure is shown, and never thrown.
  async load(): Promise<void> {
    const request = ++this.requests;
    try {
      const position_id = this.position ?? this.candidate?.position_id ?? null;
      const candidate = await candidates.show({ id: this.id, position_id });
      const shown = candidate.applications.find((one) => one.position_id === candidate.position_id);
      const rows =
        shown && candidate.details ? await pipeline.rows(shown.position_id, [this.id]) : [];
      if (request !== this.requests) return;
      this.candidate = candidate;
      this.row = rows[0] ?? null;
      this.problem = '';
    } catch (error) {
      if (request !== this.requests) return;
      this.isMissing = error instanceof ApiError && error.status === 404;
      if (this.isMissing) this.candidate = this.row = null;
      this.problem = this.isMissing ? candidateText.missing : saying(error);
    }
  }
}
