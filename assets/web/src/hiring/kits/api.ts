// Conditional requests on kits and drafts, and the preview of a kit file.
import { versionOf } from '../../lib/api/send.ts';
import { http } from '../../lib/api/http.ts';
import { ifMatch, type Precondition } from '../../lib/api/versions.ts';
import type { KitDraft, KitReading, KitText, WholeKit } from '../../api/hiring.ts';
import { fileForm } from '../../shared/imports/api.ts';
import { orNull } from '../../kits/maybe.ts';

// A response with its ETag. The tag is empty if a proxy removed the header.
export type Tagged<T> = T & { tag: string };

// The tag that a write expects, or null if it expects nothing to be stored.
export type Expected = string | null;

// What an edit starts from: the draft, or else the newest version.
export interface Stored {
  draft: KitDraft | null;
  published: WholeKit | null;
  tag: Expected;
}

function precondition(expected: Expected): Precondition {
  return expected === null ? { 'If-None-Match': '*' } : ifMatch(expected);
}

// The editor stores the tag with its draft.
async function tagged<T extends object>(request: Promise<T>): Promise<Tagged<T>> {
  const result = await request;
  return { ...result, tag: versionOf(result) ?? '' };
}

export async function loadStored(id: string): Promise<Stored> {
  const published = await orNull(tagged<WholeKit>(http.get('/kits/{id}', { path: { id } })));
  const draft = published?.built_in
    ? null
    : await orNull(tagged<KitDraft>(http.get('/kits/{id}/draft', { path: { id } })));
  return { draft, published, tag: (draft ?? published)?.tag ?? null };
}

export function saveDraft(
  kit: KitText,
  expected: Expected,
  restricted = false,
): Promise<Tagged<KitDraft>> {
  const body = { kit, ...(restricted && { restricted }) };
  const options = { path: { id: kit.id }, body, headers: precondition(expected) };
  return tagged<KitDraft>(http.put('/kits/{id}/draft', options));
}

export async function discardDraft(id: string, expected: Expected): Promise<void> {
  await http.delete('/kits/{id}/draft', { path: { id }, headers: precondition(expected) });
}

export function publishKit(
  kit: KitText,
  isNew: boolean,
  expected: Expected,
): Promise<Tagged<WholeKit>> {
  const options = { body: kit, headers: precondition(expected) };
  return tagged<WholeKit>(
    isNew
      ? http.post('/kits', options)
      : http.put('/kits/{id}', { ...options, path: { id: kit.id } }),
  );
}

export type KitColumnField = KitReading['columns'][number]['field'];

export function readKitText(
  text: string,
  format: string | null,
  columns: KitColumnField[] = [],
): Promise<KitReading> {
  return http.post('/kits/read', { body: { text, format, columns } });
}

export function readKitFile(file: File, sheet: string | null): Promise<KitReading> {
  return http.post('/kits/read', { body: fileForm(file, { sheet }) });
}
