// Checks and uploads chosen files one after another, so that they keep their order.
import { cvFileText, documentListText as s, t } from '#messages';
import { isUnconfirmed, saying } from '../../api/client.ts';
import { toast } from '../../ui/toast.svelte.ts';
import type { UploadOptions } from '../api/documents.ts';
import { BYTES_MAX, fileProblem, fileRefusal, FILES_MAX, withSmallerPhoto } from '../cv/cvFile.ts';

export interface ListedDocument {
  id: string;
  file_name: string;
  bytes: number;
  // Why the server refused a file that is not stored.
  problem?: string | undefined;
}

export type Upload = (file: File, options: UploadOptions) => unknown;

type Target = () => { documents: ListedDocument[]; upload: Upload };

export function fileSize(bytes: number): string {
  if (bytes < 1 << 20) return s.kilobytes({ size: Math.ceil(bytes / (1 << 10)) });
  return s.megabytes({ size: Math.round((10 * bytes) / (1 << 20)) / 10 });
}

function problemOf(file: File, others: ListedDocument[]): string | undefined {
  if (others.length >= FILES_MAX) return s.tooMany;
  if (file.size > BYTES_MAX) return cvFileText.tooLarge;

  const left = others.reduce((room, { bytes }) => room - bytes, BYTES_MAX);
  if (file.size > left) return s.noRoom({ size: fileSize(file.size), left: fileSize(left) });
  return fileProblem(file);
}

export class UploadQueue {
  pending = $state<{ name: string; share: number }[]>([]);
  problems = $state<string[]>([]);
  done = $state('');
  settled = Promise.resolve();
  // Uploads go on after their list is gone. A failure is then shown in a toast.
  isShown = true;
  private readonly target: Target;

  constructor(target: Target) {
    this.target = target;
  }

  add(files: File[], replaces: string | null): Promise<void> {
    if (this.pending.length === 0) this.clearMessages();

    for (const file of files) {
      this.pending.push({ name: file.name, share: 0 });
      this.settled = this.settled.then(() => this.send(file, replaces));
    }
    return this.settled;
  }

  clearMessages(): void {
    this.problems = [];
    this.done = '';
  }

  private async send(chosen: File, replaces: string | null): Promise<void> {
    const onprogress = (share: number): void => {
      if (this.pending[0]) this.pending[0].share = share;
    };

    try {
      const file = await withSmallerPhoto(chosen);
      const { documents, upload } = this.target();
      const others = documents.filter(({ id }) => id !== replaces);
      const problem = problemOf(file, others);
      if (problem) throw new Error(problem);

      await upload(file, { replaces, onprogress });
      this.done = s.added({ name: file.name });
    } catch (error) {
      const reason = fileRefusal(error) ?? saying(error);
      const { name } = chosen;
      this.problems.push(
        isUnconfirmed(error)
          ? t.labelled({ label: name, value: reason })
          : s.notAdded({ name, reason }),
      );
      if (!this.isShown) toast.fail(this.problems.join(' '));
    }
    this.pending.shift();
  }
}
