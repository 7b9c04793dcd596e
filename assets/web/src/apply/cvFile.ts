// Which files can be a CV, and why one was refused.
import { ApiError } from '../api/client.ts';
import { cvFileText as s } from '../strings/apply.ts';

export const CV_TYPES = '.pdf,.docx,.odt,.rtf,.txt,.md,.markdown';
const BYTES_MAX = 5 << 20;

// What is known before sending. The server detects the other types by their content.
export function fileProblem(file: File): string | undefined {
  if (/^(image|audio|video)\//.test(file.type)) return s.unsupported;
  return file.size > BYTES_MAX ? s.tooLarge : undefined;
}

// The reason, if the server refused the file itself.
export function fileRefusal(error: unknown): string | undefined {
  if (!(error instanceof ApiError)) return undefined;
  if (error.code === 'input.unsupported_type') return s.unsupported;
  return error.code === 'input.unreadable' || error.status === 413 ? error.message : undefined;
}
