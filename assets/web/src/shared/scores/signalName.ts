// The label of a signal or measurement.
import { t } from '#messages';
import { lookUp, plain } from '../../lib/names.ts';

export function signalName(name: string): string {
  return lookUp(t.signals, name) ?? lookUp(t.measurements, name) ?? plain(name);
}
