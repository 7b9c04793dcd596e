// Which files an application can have, and why one was refused.
import { ApiError } from '../../api/client.ts';
import { cvFileText as s } from '#messages';
import { asSmallerPhoto } from './pictures.ts';

// A Pages file can be chosen, so that its owner learns what to do. Without HEIC, an iPhone sends JPEG.
export const CV_TYPES =
  '.pdf,.docx,.doc,.odt,.rtf,.txt,.md,.markdown,.html,.pptx,.xlsx,.pages,.webp,.tif,.tiff,image/jpeg,image/png';
export const FILES_MAX = 5;
export const BYTES_MAX = 20 << 20;
// A photographed page is legible at this size, and is sent several times faster.
const PHOTO_BYTES = 2 << 20;
const CV_NAME = /(^|[^a-z])cv([^a-z]|$)|r[eé]sum[eé]|lebenslauf|curr[ií]cul/i;

export const isHeic = (name: string): boolean => /\.hei[cf]$/i.test(name);

// A phone's photo is large, and its owner cannot easily make it smaller. Only Safari converts HEIC.
export async function withSmallerPhoto(file: File): Promise<File> {
  const isLarge = file.size > PHOTO_BYTES && /^image\/(jpeg|png|webp)$/.test(file.type);
  if (!isLarge && !isHeic(file.name)) return file;

  const redrawn = await asSmallerPhoto(file).catch(() => file);
  return isHeic(file.name) || redrawn.size < file.size ? redrawn : file;
}

// A file dialog lists files by name, which puts a certificate before the CV.
export function cvFirst(files: File[]): File[] {
  const cv = files.find((file) => CV_NAME.test(file.name.normalize()));
  return cv ? [cv, ...files.filter((file) => file !== cv)] : files;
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

// The reason for each of the files that were sent together. Null if the error is not about a file.
export function fileRefusals(error: unknown, count: number): (string | undefined)[] | null {
  const reason = fileRefusal(error);
  if (!reason || !(error instanceof ApiError) || error.status === 413) return null;
  if (count === 1) return [reason];

  return Array.from({ length: count }, (_, n) => {
    const found = error.fields.find(({ field }) => field === `file[${n}]`);
    return found?.key === 'invalid' ? s.unsupported : found?.detail;
  });
}
