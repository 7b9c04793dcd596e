// A time zone's city in the page's language. `Intl` has no such names.
import { cityNames } from '#messages';
import { lookUp } from '../../lib/names.ts';
import { city } from '../../positions/zone.ts';

export function cityName(zone: string): string {
  const name = city(zone);
  return lookUp(cityNames, name.replaceAll(' ', '_')) ?? name;
}
