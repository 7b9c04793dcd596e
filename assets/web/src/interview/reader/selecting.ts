// Selects words of the conversation with the mouse, a tap or the arrow keys.
import { tick } from 'svelte';
import { announce } from '../../parts/announce.svelte.ts';
import { passageOf, rangeOf, type Span } from '../rating/passage.ts';
import { offsetOf, selectedText } from '../rating/selectedText.ts';
import { type Cursor, moved, sentencesOf, wholeWords } from './cursor.ts';
import type { Place } from './place.svelte.ts';
import { firstInView, scrollToMark } from './scrolling.ts';
import type { Block } from './sections.ts';
import { t } from '#messages';

export function select(place: Place, cursors: readonly Cursor[]): void {
  place.selected = cursors.map((cursor) => passageOf(cursor.turn.lines, cursor));
}

// Takes over the browser's own selection. Returns false if that has no words of a turn.
export function selectDragged(place: Place): boolean {
  const cursors = selectedText('[data-turn]').flatMap(({ paragraph, from, to }) => {
    const turn = turnOf(place, paragraph);
    return turn ? [wholeWords({ turn, from, to })] : [];
  });
  if (cursors.length > 0) select(place, cursors);
  return cursors.length > 0;
}

export function selectTapped(place: Place, { target, clientX: x, clientY: y }: MouseEvent): void {
  const paragraph = (target as Element).closest<HTMLElement>('[data-turn]');
  const turn = turnOf(place, paragraph);
  // Each supported browser has one of the two.
  const caret = document.caretPositionFromPoint?.(x, y);
  const range = caret ? null : document.caretRangeFromPoint?.(x, y);
  const node = caret?.offsetNode ?? range?.startContainer;
  if (!paragraph || !turn || !node) return;
  const at = offsetOf(paragraph, node, caret?.offset ?? range?.startOffset ?? 0);
  const sentence = sentencesOf(turn).findLast(({ from }) => from <= at);
  if (sentence) select(place, [sentence]);
}

export async function selectByKey(
  place: Place,
  pane: HTMLElement,
  event: KeyboardEvent,
): Promise<void> {
  const cursor = cursorAt(place, place.selected.at(-1)?.parts ?? []);
  const next = cursor ? moved(turnsOf(place), cursor, event) : firstSentence(place, pane);
  // At either end the key scrolls as usual.
  if (!next) return;
  event.preventDefault();
  document.getSelection()?.removeAllRanges();
  select(place, [next]);
  const words = next.turn.text.slice(next.from, next.to);
  const speaker = pane.querySelector(`[data-speaker="${next.turn.key}"]`)?.textContent;
  announce(
    next.turn === cursor?.turn || !speaker ? words : t.labelled({ label: speaker, value: words }),
  );
  await tick();
  scrollToMark(pane, 'selected');
}

// The sentence that a link or the search led to, or else the first one in view.
function firstSentence(place: Place, pane: HTMLElement): Cursor | undefined {
  const match = place.target?.mark === 'current' ? place.matches[place.matchIndex] : undefined;
  const found = match?.block.lines.length ? { ...match, turn: match.block } : undefined;
  const start = found ?? cursorAt(place, place.linked);
  const turn = start?.turn ?? turnOf(place, firstInView(pane));
  return turn && sentencesOf(turn).find(({ to }) => to > (start?.from ?? 0));
}

function cursorAt(place: Place, spans: readonly Span[]): Cursor | undefined {
  for (const turn of turnsOf(place)) {
    const range = rangeOf(turn.lines, spans);
    if (range) return { turn, ...range };
  }
  return undefined;
}

function turnsOf(place: Place): Block[] {
  return place.shown.flatMap(({ blocks }) => blocks.filter(({ lines }) => lines.length > 0));
}

function turnOf(place: Place, paragraph: HTMLElement | null | undefined): Block | undefined {
  return turnsOf(place).find(({ key }) => key === paragraph?.dataset['turn']);
}
