// Whether a CV can be shown in the browser's own PDF viewer.
import type { CandidateCv } from '../api/candidates.ts';

// Phones show no PDF in a frame, or only its first page.
export function hasPdfViewer(cv: CandidateCv | null): boolean {
  const isPdf = cv?.media_type === 'application/pdf';
  return isPdf && navigator.pdfViewerEnabled && matchMedia('(any-pointer: fine)').matches;
}
