// The fairness report identifies a group by its English labels, such as "Female, Asian".
import { surveyText } from '#messages';
import { lookUp } from '../../lib/names.ts';

const s = surveyText.options;
const TRANSLATIONS = {
  Female: s.female,
  Male: s.male,
  'Non-binary or another': s.other,
  'Hispanic or Latino': s.hispanic_or_latino,
  White: s.white,
  'Black or African American': s.black,
  'Native Hawaiian or Pacific Islander': s.pacific_islander,
  Asian: s.asian,
  'Native American or Alaska Native': s.native_american,
  'Two or more races': s.two_or_more,
};

export function groupName(group: string): string {
  const labels = group.split(', ');
  return labels.map((label) => lookUp(TRANSLATIONS, label) ?? label).join(', ');
}
