// Application pages and uploaded CVs.
import { browserZone } from '../../lib/timeZone.ts';
import { ApiError } from '../../api/client.ts';
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import type { Page } from '../../api/types.ts';
import { upload } from '../../lib/api/upload.ts';
import { type Precondition, saveOnLatest, saveUnchanged } from '../../lib/api/versions.ts';

export type Opening = Schemas['OpeningResponse'];
export type ApplicationLink = Schemas['ApplicationLinkResponse'];
export type ApplicationPage = Schemas['ApplicationPageResponse'];
export type ApplicationQuestion = Schemas['ApplicationQuestion'];
export type PageChanges = Schemas['ApplicationPageBody'];

interface ApplicationForm {
  files: File[];
  answers: Schemas['ApplicationAnswer'][];
  phone: string;
  otherPositions: boolean;
  // The hash of the privacy notice on screen.
  notice: string | undefined;
}

export const SOURCE_CHARS_MAX = 40;

export function formOf(fields: Record<string, string | File | File[]>): FormData {
  const form = new FormData();
  for (const [name, values] of Object.entries(fields)) {
    for (const value of [values].flat()) form.append(name, value);
  }
  return form;
}

export function nullIfMissing(error: unknown): null {
  if (error instanceof ApiError && error.status === 404) return null;
  throw error;
}

export function concerns(error: unknown, field: string): boolean {
  return error instanceof ApiError && error.fields.some((one) => one.field === field);
}

export const applications = {
  opening: (id: string): Promise<Opening | null> =>
    http.get('/openings/{id}', { path: { id } }).catch(nullIfMissing),
  start: (body: Schemas['ApplicationStartBody']) => http.post('/applications', { body }),
  link: (token: string): Promise<ApplicationLink | 'used' | null> =>
    http
      .post('/applications/link', { body: { token } })
      .catch((error: unknown) => (concerns(error, 'used_token') ? 'used' : nullIfMissing(error))),
  confirm: (
    token: string,
    { files, answers, phone, otherPositions, notice }: ApplicationForm,
    onprogress: (share: number) => void,
  ): Promise<Schemas['ApplicationConfirmResponse']> =>
    upload(
      '/applications/confirm',
      {
        query: { time_zone: browserZone(), ...(notice && { notice }) },
        body: formOf({
          token,
          answers: JSON.stringify(answers),
          ...(phone.trim() ? { phone } : {}),
          ...(otherPositions && { other_positions: 'true' }),
          file: files,
        }),
      },
      onprogress,
    ),
  page: (id: string): Promise<ApplicationPage> =>
    http.get('/positions/{id}/application-page', { path: { id } }),
  savePage: (id: string, changes: PageChanges, headers: Precondition): Promise<ApplicationPage> =>
    http.put('/positions/{id}/application-page', { path: { id }, headers, body: changes }),
  // Fails if the page has changed since `seen`, which would publish a colleague's draft.
  publish: (
    id: string,
    seen: ApplicationPage,
    changes: Pick<PageChanges, 'closing'> = {},
  ): Promise<ApplicationPage> =>
    saveUnchanged(
      seen,
      { read: () => applications.page(id), valuesOf: (page) => page.revision },
      (headers) => applications.savePage(id, { ...changes, enabled: true }, headers),
    ),
  unpublish: (id: string): Promise<ApplicationPage> =>
    saveOnLatest(
      () => applications.page(id),
      (headers) => applications.savePage(id, { enabled: false }, headers),
    ),
  forms: (id: string, person: string): Promise<Page<Schemas['ApplicationFormResponse']>> =>
    http.get('/positions/{id}/candidates/{person}/forms', { path: { id, person } }),
  readCv: (id: string, file: File): Promise<Schemas['CvPreviewResponse']> =>
    upload('/positions/{id}/cvs/preview', { path: { id }, body: formOf({ file }) }),
  addCv: (
    id: string,
    file: File,
    options: Schemas['CvImportBody'],
  ): Promise<Schemas['CvImportResponse']> =>
    upload('/positions/{id}/cvs', {
      path: { id },
      body: formOf({ options: JSON.stringify(options), file }),
    }),
};
