// Turns the server's reason for withholding something into a sentence.
import { capitalised } from '../../formats.ts';

export function sentence(reason: string): string {
  if (reason === '') return '';
  return capitalised(reason) + (/[.!?…]$/.test(reason) ? '' : '.');
}
