// The name under which a model is offered.
import { models as s } from '#messages';
import { lookUp, plain } from '../../lib/names.ts';
import type { ModelChoice } from '../../shared/api/models.ts';

export function sizeLabel({ size, recommended }: ModelChoice): string {
  const name = lookUp(s.sizes, size) ?? plain(size);
  return recommended ? s.recommended({ name }) : name;
}
