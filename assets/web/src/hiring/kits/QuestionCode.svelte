<!-- The code of one question of a kit, folded away until it is needed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { LANGUAGES, languageName } from '../../realtime/pad/languages.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import { canRun } from '../../realtime/runner/run.ts';
  import { kitCodeText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import Select from '../../ui/Select.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { CODE_PARTS, codeField, type CodePart, type QuestionCode } from './code.ts';

  interface Props {
    code: QuestionCode;
    // The question's place in the kit, such as `questions[0]`.
    place: string;
    errors?: Readonly<Record<string, string>>;
    // Without it, the code can only be read.
    onchange?: (code: QuestionCode) => void;
  }
  let { code, place, errors = {}, onchange }: Props = $props();

  let open = $state(false);
  let language = $state(untrack(() => (code['python'] ? null : Object.keys(code)[0])) ?? 'python');
  let part = $state<CodePart>('starter');

  let written = $derived(Object.keys(code));
  let languages = $derived(
    [...new Set([...(onchange ? LANGUAGES.keys() : []), ...written])].map((value) => ({
      value,
      label:
        onchange && value in code
          ? s.written({ language: languageName(value) })
          : languageName(value),
    })),
  );
  let parts = $derived(
    CODE_PARTS.filter((one) => onchange || one === 'starter' || code[language]?.[one]),
  );
  let shown = $derived(parts.includes(part) ? part : 'starter');
  let about = $derived.by(() => {
    if (shown !== 'tests') return s.about[shown];
    if (!canRun(language)) return s.cannotRun({ language: languageName(language) });
    return language === 'sql' ? s.about.sqlTests : s.about.tests;
  });
  let failed = $derived(Object.keys(errors).find((field) => field.startsWith(`${place}.code`)));

  $effect(() => {
    if (!failed) return;
    open = true;
    const field = codeField(failed);
    if (field) ({ language, part } = field);
  });

  function write(text: string): void {
    onchange?.({ ...code, [language]: { starter: '', ...code[language], [shown]: text } });
  }

  function remove(): void {
    const [name, template] = [language, code[language]];
    if (!template) return;
    onchange?.(Object.fromEntries(Object.entries(code).filter(([other]) => other !== name)));
    const undo = async () => onchange?.({ ...code, [name]: template });
    toast.show(s.removed({ language: languageName(name) }), undo);
  }
</script>

<Disclosure
  title={s.title({ languages: written.map(languageName), count: written.map(languageName).length })}
  bind:open
>
  <div class="choice">
    <Select name="{place}.code" label={s.language} options={languages} bind:value={language} />
    <Segmented
      label={s.part}
      options={parts.map((value) => ({ value, label: s.parts[value] }))}
      bind:value={() => shown, (chosen) => (part = chosen)}
    />
  </div>
  <Lazy load={() => import('../../realtime/pad/CodeView.svelte')}>
    {#snippet children(CodeView)}
      <!-- Each text has its own editor, so that Undo never brings in another text. -->
      {#key `${language}.${shown}`}
        <CodeView
          code={code[language]?.[shown] ?? ''}
          {language}
          label={s.field[shown]({ language: languageName(language) })}
          onchange={onchange && write}
        />
      {/key}
    {/snippet}
  </Lazy>
  {#if failed}<p class="small problem">{errors[failed]}</p>{/if}
  {#if onchange}
    <div class="row apart">
      <p class="small soft">
        {about}
        {#if shown === 'tests'}
          <a href="/help/running-code#example-tests" target="_blank">{s.help}</a>
        {/if}
      </p>
      {#if language in code}
        <Button variant="quiet" onclick={remove}>
          {s.remove({ language: languageName(language) })}
        </Button>
      {/if}
    </div>
  {/if}
</Disclosure>

<style>
  .choice {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: var(--s3) var(--s4);
  }
  .problem {
    color: var(--bad);
    font-weight: 530;
  }
</style>
