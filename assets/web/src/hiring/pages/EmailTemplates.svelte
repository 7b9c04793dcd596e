<!-- For managers and admins: the list of email templates, and the editor of the chosen one. -->
<script lang="ts">
  import { mailApi, type Template, type TemplateName } from '../../shared/api/mail.ts';
  import { isSame } from '../../shared/mail/placeholders.ts';
  import TemplateEditor from '../mail/TemplateEditor.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import { go, queryParam } from '../../router.svelte.ts';
  import { emailTemplates as s, t } from '#messages';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Select from '../../ui/Select.svelte';

  const list = new Resource(mailApi.templates);
  const hrefOf = (name: TemplateName): string => `/email-templates?name=${name}`;
  let items = $derived(list.value?.items ?? []);
  let groups = $derived([...new Set(items.map(({ name }) => s.templates[name].group))]);
  let chosen = $derived(
    items.find(({ name }) => name === (queryParam('name') ?? 'invitation')) ?? items[0],
  );

  function replace(saved: Template): void {
    list.value &&= {
      ...list.value,
      items: items.map((one) => (one.name === saved.name ? saved : one)),
    };
  }
</script>

<div class="stack wide">
  <PageHead title={s.title} back={{ href: '/positions', label: t.nav.positions }} />
  <Loaded resource={list}>
    {#snippet children({ organisation })}
      {#if chosen}
        <div class="layout">
          <nav class="stack" aria-label={s.title}>
            {#each groups as group (group)}
              <div role="group" aria-label={group}>
                <p class="small soft" aria-hidden="true">{group}</p>
                {#each items.filter(({ name }) => s.templates[name].group === group) as one (one.name)}
                  <a href={hrefOf(one.name)} aria-current={one === chosen ? 'true' : undefined}>
                    {s.templates[one.name].title}
                    {#if !isSame(one.current, one.default)}<span class="small soft">
                        {s.edited}
                      </span>{/if}
                  </a>
                {/each}
              </div>
            {/each}
          </nav>
          <div class="narrow">
            <Select
              name="template"
              label={s.template}
              hideLabel
              value={chosen.name}
              options={items.map(({ name }) => ({ value: name, label: s.templates[name].title }))}
              onchange={(name) => go(hrefOf(name), { replace: true })}
            />
          </div>
          {#key chosen.name}
            <TemplateEditor
              template={chosen}
              {organisation}
              onsaved={replace}
              reload={() => list.load()}
            />
          {/key}
        </div>
      {/if}
    {/snippet}
  </Loaded>
</div>

<style>
  .layout {
    display: grid;
    grid-template-columns: 11.5rem minmax(0, 1fr);
    align-items: start;
    gap: var(--s4) var(--s6);
  }
  nav {
    margin-inline-start: calc(-1 * var(--s2));
  }
  nav p {
    font-size: 0.75rem;
    font-weight: 560;
    padding: 0 var(--s2) var(--s1);
  }
  a {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: var(--target);
    padding-inline: var(--s2);
    border-radius: var(--round);
    color: inherit;
    text-decoration: none;
  }
  a:hover,
  a[aria-current] {
    background: var(--sunken);
  }
  a[aria-current] {
    font-weight: 570;
  }
  .narrow {
    display: none;
  }
  @media (max-width: 60rem) {
    .layout {
      grid-template-columns: minmax(0, 1fr);
    }
    nav {
      display: none;
    }
    .narrow {
      display: block;
    }
  }
</style>
