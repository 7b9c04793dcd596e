// The name and email address that are suggested for a CV.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { contactOf } from '../src/hiring/applications/contact.ts';
import { testSeed } from './seed.ts';

// The text, the file's name, and the expected name and address.
const CASES = [
  [
    'Curriculum Vitae\nŁUCJA NOWAK-BERG\nEmail:Lucja@Example.org.',
    'cv.pdf',
    'Łucja Nowak-Berg',
    'lucja@example.org',
  ],
  [
    'Contact\njdv@example.org\nTop Skills\nBread Baking\nJan de Vries',
    'de-vries.pdf',
    'Jan de Vries',
    'jdv@example.org',
  ],
  [
    'Mei\nChen\nReferee: boss@example.org\nmchen@example.org',
    '1.pdf',
    'Mei Chen',
    'mchen@example.org',
  ],
  ['Senior Nurse\nName: Omar Haddad, RN | o@example.org', 'a.docx', 'Omar Haddad', 'o@example.org'],
  ['个人简历\n王小明\n邮箱：wang@example.org电话', 'a.pdf', '王小明', 'wang@example.org'],
  ['PRIYA RAMANFeatured Resume', 'a.docx', 'Priya Raman', undefined],
  ['bo berg\nSkills: Python, C, Raspberry Pi', 'a.pdf', 'Bo Berg', undefined],
  ['', 'CV_SofiaRossi_2026 (1).pdf', 'Sofia Rossi', undefined],
  ['HOJA DE VIDA\nAna Gil\na8@example.org', 'Hoja_de_vida.pdf', 'Ana Gil', 'a8@example.org'],
  ['Lebenslauf von Jörg Weiß', 'a.pdf', 'Jörg Weiß', undefined],
  ['السيرة الذاتية\nسارة منصور', 'a.pdf', 'سارة منصور', undefined],
  [
    'Wasifu Binafsi\nJuma Oti\njuma@example.org',
    'wasifu-binafsi.pdf',
    'Juma Oti',
    'juma@example.org',
  ],
  ['', 'scan0001.pdf', '', undefined],
] as const;

test('the owner is found in common layouts', () => {
  for (const [text, file, name, email] of CASES) {
    const found = contactOf(text, file);
    assert.deepEqual([found.name, found.emails[0]], [name, email]);
  }
});

// The text below the name, the address of a link, and the expected address and doubt.
const ADDRESSES = [
  ['Email-mira@example.org', '', 'mira@example.org', null],
  ['mail-mira@example.org', '', 'mira@example.org', 'unclear'],
  ['0113-4960000mira@example.org', '', '0113-4960000mira@example.org', 'unclear'],
  ['Write to me', 'mira%40example.org', 'mira@example.org', null],
  ['Write to me', 'template@example.org', 'template@example.org', 'owner'],
  ['mira@example.org', 'template@example.org', 'mira@example.org', null],
  ['mira.\ntolland@example.org', 'mira.tolland@example.org', 'mira.tolland@example.org', null],
  ['mira.\ntolland@example.org', '', 'mira.tolland@example.org', 'unclear'],
  ['mira@example.co\nm', 'mira@example.com', 'mira@example.com', null],
  ['mira@example.co\nm', '', 'mira@example.com', 'unclear'],
  ['mira\ntolland@example.org', '', 'miratolland@example.org', 'unclear'],
  ['mira@exam\nple.org', '', 'mira@example.org', 'unclear'],
  ['www.example.org\nmira@example.org\nExperience', '', 'mira@example.org', null],
  ['References\nBen Okoro\nben.okoro@example.org', '', 'ben.okoro@example.org', 'referee'],
  ['References: on request\nmira@example.org', '', 'mira@example.org', null],
  ['jobs@example.org', '', 'jobs@example.org', 'owner'],
  ['sunny@example.org', '', 'sunny@example.org', 'name'],
] as const;

test('an address is repaired where possible, and a guess asks for a look', () => {
  for (const [text, link, email, doubt] of ADDRESSES) {
    const found = contactOf(`Mira Tolland\n${text}`, 'cv.pdf', [`mailto:${link}`]);
    assert.deepEqual(
      [found.name, found.emails[0], found.doubt],
      ['Mira Tolland', email, doubt],
      text,
    );
  }
});

test('a known heading is no name, and an unknown one asks for a look', () => {
  const rest = '\nJörg Weiß\nsonne@example.org';
  assert.equal(contactOf(`Persönliche Daten${rest}`, 'cv.pdf').name, 'Jörg Weiß');
  assert.equal(contactOf(`Osobní Údaje${rest}`, 'cv.pdf').doubt, 'name');
});

test('in random text, every suggested address is in the text and a name is one line', () => {
  const pieces = ['Ada', 'ROUX', 'é', '王', '@', '.', 'x.org', ' ', '\n', '(', '|', '\0', '😀'];
  let seed = testSeed(1);
  const pick = (): string => pieces[(seed = (seed * 48271) % 0x7fffffff) % pieces.length] ?? '';
  for (let run = 0; run < 500; run += 1) {
    const text = Array.from({ length: run }, pick).join('');
    const { name, emails, doubt } = contactOf(text, pick());
    const unwrapped = text.toLowerCase().replace(/\s/g, '');
    assert.ok(emails.every((email) => unwrapped.includes(email)));
    assert.ok(doubt !== null || text.toLowerCase().includes(emails[0] ?? ''));
    assert.doesNotMatch(name, /[\n@]/);
  }
});
