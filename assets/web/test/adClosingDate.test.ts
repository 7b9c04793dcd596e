// Which closing date is read from a job ad. The ads are model-written.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { closingDateIn } from '../src/hiring/applications/adClosingDate.ts';

const read = (line: string): string =>
  closingDateIn(`Baker\n\nStart: 1 June 2027\n${line}\nInterviews: 9 April 2027`, '2027-01-09');

test('a labelled date is read in every language and usual form', () => {
  for (const line of [
    'Closing date: 15 March 2027',
    '**Closing date:** 5pm on Monday 15th March',
    '## Application deadline\n\nMar. 15, 2027',
    'Apply by 03/15/2027. Interviews are on 2 April.',
    'Applications close on 15/03/27',
    'Deadline: 2027-03-15',
    'The closing date for applications is\nMonday, March 15, 2027 at 4:00pm.',
    'Bitte bewerben Sie sich bis zum 15. März 2027.',
    'Bewerbungsfrist: 15.03.2027',
    'Fecha límite: 15 de marzo de 2027',
    'Date limite de candidature : 15 mars 2027',
  ]) {
    assert.equal(read(line), '2027-03-15', line);
  }
});

test('no date is read if it is unlabelled, past, ambiguous or no day', () => {
  for (const line of [
    '',
    'You meet every deadline, from 15 March 2027 on.',
    'Closing date: open until filled',
    'Closing date: open until filled. Start on 15 March 2027.',
    'Closing date: TBC, interviews on 15 March 2027',
    'Closing Date: Ongoing  Start date: 15 March 2027',
    'Wir erwarten Bewerbungen für eine Stelle, befristet bis 31.12.2027',
    'Closing date: 15 March 2026',
    'Closing date: 20 December',
    'Closing date: 03/04/2027',
    'Closing date: 30 February 2027',
    'Closing date: 15 March 2027\nApply by 1 March 2027',
  ]) {
    assert.equal(read(line), '', line);
  }
});
