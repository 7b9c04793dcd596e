// Facts about a report that several of its views need.
import type { Report } from '../../api/types.ts';
import { reportText } from '#messages';

// Imported from the previous system, which kept figures and no answers.
export function isImported(report: Report): boolean {
  return report.calibration?.version === 'seed-v1';
}

export function hasReview(report: Report): boolean {
  return report.kind === 'practice' && !isImported(report);
}

export function calibrationLine({ calibration }: Report): string {
  return calibration
    ? reportText.report.printed({ version: calibration.version, hash: calibration.sha256 })
    : '';
}
