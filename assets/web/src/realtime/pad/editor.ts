// A CodeMirror editor. It lives in a shadow root, where its styles need no exception from the CSP.
import { closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentLess,
  indentMore,
} from '@codemirror/commands';
import { bracketMatching, indentOnInput, indentUnit } from '@codemirror/language';
import { Compartment, EditorState, type Extension, type Text } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { padText } from '#messages';
import { LINE_SEPARATOR } from './changes.ts';
import './colours.css';
import { LANGUAGES } from './languages.ts';
import { withLineFeeds } from './protocol.ts';
import { theme } from './theme.ts';

/** How long after Escape the Tab key leaves the editor. Any other key ends that too. */
const LEAVE_MS = 60_000;
const REVEAL_MARGIN_PX = 40;

const editing: Extension = [
  closeBrackets(),
  indentOnInput(),
  bracketMatching(),
  EditorView.clipboardInputFilter.of(withLineFeeds),
  EditorView.domEventHandlers({ beforeinput: typeOverSelection }),
  keymap.of([
    { key: 'Escape', run: allowLeaving },
    { key: 'Tab', run: indent, shift: indentLess },
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
  ]),
];

export class Editor {
  readonly view: EditorView;
  private language = '';
  private readonly syntax = new Compartment();
  private readonly access = new Compartment();
  private readonly undo = new Compartment();

  constructor(host: HTMLElement, doc: Text, extensions: Extension) {
    const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    const state = EditorState.create({
      doc,
      extensions: [
        extensions,
        EditorState.lineSeparator.of(LINE_SEPARATOR),
        EditorView.lineWrapping,
        lineNumbers(),
        highlightSpecialChars(),
        theme,
        this.syntax.of([]),
        this.access.of([]),
        this.undo.of(history()),
      ],
    });
    this.view = new EditorView({ state, root, parent: root });
    // Outside the shadow root a key seems to come from no field, and would trigger a shortcut.
    this.view.dom.addEventListener('keydown', (event) => {
      const isCommand = event.ctrlKey || event.metaKey;
      if (!this.view.state.readOnly && (!isCommand || event.defaultPrevented)) {
        event.stopPropagation();
      }
    });
  }

  configure(label: string, isEditable: boolean): void {
    const attributes = { 'aria-label': label, tabindex: '0' };
    const access = isEditable
      ? [editing, EditorView.contentAttributes.of({ 'aria-description': padText.leave })]
      : [EditorState.readOnly.of(true), EditorView.editable.of(false)];
    const extension = [access, EditorView.contentAttributes.of(attributes)];
    this.view.dispatch({ effects: this.access.reconfigure(extension) });
  }

  async setLanguage(language: string): Promise<void> {
    this.language = language;
    const known = LANGUAGES.get(language);
    // The code stays editable if its highlighting cannot be downloaded.
    const syntax = (await known?.load?.().catch(() => null)) ?? [];
    if (this.language !== language) return;
    const unit = indentUnit.of(known?.indent ?? '    ');
    this.view.dispatch({ effects: this.syntax.reconfigure([syntax, unit]) });
  }

  /** Scrolls to an offset. Unlike CodeMirror's own effect, it never scrolls the page. */
  reveal(offset: number): void {
    this.view.requestMeasure({
      read: (view) => view.lineBlockAt(Math.min(offset, view.state.doc.length)),
      write({ top, bottom }, { scrollDOM }) {
        const lowest = bottom + REVEAL_MARGIN_PX - scrollDOM.clientHeight;
        scrollDOM.scrollTop = Math.min(top, Math.max(scrollDOM.scrollTop, lowest));
      },
    });
  }

  clearHistory(): void {
    this.view.dispatch({ effects: this.undo.reconfigure([]) });
    this.view.dispatch({ effects: this.undo.reconfigure(history()) });
  }

  destroy(): void {
    this.language = '';
    this.view.destroy();
  }
}

/** Chromium would copy the selection's colour to a `style` attribute, which the CSP forbids. */
function typeOverSelection({ inputType, data }: InputEvent, view: EditorView): boolean {
  const { from, to, empty } = view.state.selection.main;
  if (inputType !== 'insertText' || !data || empty) return false;
  const text = withLineFeeds(data);
  const insert = () =>
    view.state.update(view.state.replaceSelection(text), {
      userEvent: 'input.type',
      scrollIntoView: true,
    });
  const handlers = view.state.facet(EditorView.inputHandler);
  if (!handlers.some((handle) => handle(view, from, to, text, insert))) view.dispatch(insert());
  return true;
}

function allowLeaving(view: EditorView): boolean {
  view.setTabFocusMode(LEAVE_MS);
  return true;
}

/** Indents the selected lines, or else inserts one level at the cursor. */
function indent(view: EditorView): boolean {
  const { state } = view;
  if (!state.selection.main.empty) return indentMore(view);
  view.dispatch(state.replaceSelection(state.facet(indentUnit)), { userEvent: 'input' });
  return true;
}
