// Which files can be a CV, and why one was refused.
import { ApiError } from '../../api/client.ts';
import { cvFileText as s } from '#messages';
import { asSmallerPhoto } from './pictures.ts';

// A Pages file can be chosen, so that its owner learns what to do. Without HEIC, an iPhone sends JPEG.
export const CV_TYPES =
  '.pdf,.docx,.doc,.odt,.rtf,.txt,.md,.markdown,.html,.pptx,.xlsx,.pages,.webp,.tif,.tiff,image/jpeg,image/png';
const BYTES_MAX = 5 << 20;

// A phone's photo is often over the limit, and its owner cannot easily make it smaller.
export async function withinLimit(file: File): Promise<File> {
  if (file.size <= BYTES_MAX || !file.type.startsWith('image/')) return file;
  return asSmallerPhoto(file).catch(() => file);
}

// What is known before sending. The server detects the other types by their content.
export function fileProblem(file: File): string | undefined {
  if (/^(audio|video)\//.test(file.type)) return s.unsupported;
  return file.size > BYTES_MAX ? s.tooLarge : undefined;
}

// The reason, if the server refused the file itself.
export function fileRefusal(error: unknown): string | undefined {
  if (!(error instanceof ApiError)) return undefined;
  if (error.code === 'input.unsupported_type') return s.unsupported;
  return error.code === 'input.unreadable' || error.status === 413 ? error.message : undefined;
}
