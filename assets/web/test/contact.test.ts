// The name and email address that are suggested for a CV.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { contactOf } from '../src/apply/contact.ts';

// The text, the file's name, and the expected name and address.
const CASES = [
  ['Curriculum Vitae\nŁUCJA NOWAK-BERG\nEmail:Lucja@Example.org.', 'cv.pdf', 'Łucja Nowak-Berg', 'lucja@example.org'],
  ['Contact\njdv@example.org\nTop Skills\nBread Baking\nJan de Vries', 'de-vries.pdf', 'Jan de Vries', 'jdv@example.org'],
  ['Mei\nChen\nReferee: boss@example.org\nmchen@example.org', '1.pdf', 'Mei Chen', 'mchen@example.org'],
  ['Senior Nurse\nName: Omar Haddad, RN | o@example.org', 'a.docx', 'Omar Haddad', 'o@example.org'],
  ['个人简历\n王小明\n邮箱：wang@example.org电话', 'a.pdf', '王小明', 'wang@example.org'],
  ['PRIYA RAMANFeatured Resume', 'a.docx', 'Priya Raman', undefined],
  ['bo berg\nSkills: Python, C, Raspberry Pi', 'a.pdf', 'Bo Berg', undefined],
  ['', 'CV_SofiaRossi_2026 (1).pdf', 'Sofia Rossi', undefined],
  ['', 'scan0001.pdf', '', undefined],
] as const;

test('the owner is found in common layouts', () => {
  for (const [text, file, name, email] of CASES) {
    const found = contactOf(text, file);
    assert.deepEqual([found.name, found.emails[0]], [name, email]);
  }
});

test('in random text, every suggested address is in the text and a name is one line', () => {
  const pieces = ['Ada', 'ROUX', 'é', '王', '@', '.', 'x.org', ' ', '\n', '(', '|', '\0', '😀'];
  let seed = 1;
  const pick = (): string => pieces[(seed = (seed * 48271) % 0x7fffffff) % pieces.length] ?? '';
  for (let run = 0; run < 500; run += 1) {
    const text = Array.from({ length: run }, pick).join('');
    const { name, emails } = contactOf(text, pick());
    assert.ok(emails.every((email) => text.toLowerCase().includes(email)));
    assert.doesNotMatch(name, /[\n@]/);
  }
});
