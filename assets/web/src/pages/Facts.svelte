<!-- What the engine has read out of CV, job description and answers, and what does not fit
     together. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import { api } from '../api/routes.ts';
  import type { Conflict, Ledger, LedgerEntry, Profile } from '../api/types.ts';
  import { number } from '../formats.ts';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Wide from '../parts/Wide.svelte';
  import Conflicts from '../report/Conflicts.svelte';
  import { profileText } from '../strings/profile.ts';
  import { incomplete } from '../strings/incomplete.ts';
  import { t } from '../strings.ts';

  let ledger = $state.raw<Ledger | null>(null);
  let profile = $state.raw<Profile | null>(null);
  let trouble = $state('');

  async function read(): Promise<void> {
    trouble = '';
    try {
      [ledger, profile] = await Promise.all([api.ledger(), api.profile()]);
    } catch (error) {
      trouble = saying(error);
    }
  }
  void read();

  let open = $derived(ledger?.items.filter((one) => (one.state ?? 'open') === 'open') ?? []);
  let settled = $derived(ledger?.items.filter((one) => (one.state ?? 'open') !== 'open') ?? []);
  let known = $derived(new Set(profile?.cv.skills.map((skill) => skill.name) ?? []));
  let bare = $derived(profile !== null && profile.cv.stages.length + profile.cv.skills.length === 0);
  const report = (place: { interview_id: string } | null | undefined): string | null =>
    place ? `/reports/${place.interview_id}` : null;
  const links = (conflict: Conflict): readonly [string | null, string | null] => {
    const entry = conflict as LedgerEntry;
    return [report(entry.earlier_answer), report(entry.answer)];
  };
  const span = (begun: string | null, ended: string | null): string =>
    begun ? `${begun} – ${ended ?? profileText.facts.today}` : (ended ?? '–');
</script>

<div class="stack wide">
  <PageHead title={profileText.facts.title} about={profileText.facts.about} />
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      <button class="button" type="button" onclick={read}>{t.retry}</button>
    </Notice>
  {:else if !ledger || !profile}
    <p class="soft" role="status">{t.loading}</p>
  {:else}
    <section class="card stack" aria-labelledby="open">
      <h2 id="open">{profileText.facts.open(open.length, ledger.answers)}</h2>
      {#if open.length > 0}
        <Conflicts conflicts={open} {links} />
      {:else}
        <p class="soft">{profileText.facts.none(ledger.answers)}</p>
      {/if}
      {#if ledger.older_answers}
        <p class="soft">{incomplete.answers(ledger.answers)}</p>
      {:else if !ledger.complete}
        <p class="soft">{profileText.facts.incomplete}</p>
      {/if}
      {#if settled.length > 0}
        <details>
          <summary>{profileText.facts.settled(settled.length)}</summary>
          <Conflicts conflicts={settled} {links} />
        </details>
      {/if}
      <p class="small soft">{profileText.facts.ledgerAbout}</p>
    </section>

    <section class="card stack" aria-labelledby="cv">
      <h2 id="cv">{profileText.facts.cv}</h2>
      {#if bare}
        <p class="soft">{profileText.facts.noCv}</p>
        <p><a class="button" href="/practise?about">{profileText.facts.toCv}</a></p>
      {:else}
        {#if profile.cv.years !== null}<p>
            {profileText.facts.years(number(profile.cv.years))}
            {#if profile.cv.goes_on}{profileText.facts.andToday}{/if}
          </p>{/if}
        {#if profile.cv.stages.length > 0}
          <Wide by="cv">
            <table>
              <thead>
                <tr>
                  <th scope="col">{profileText.facts.when}</th>
                  <th scope="col">{profileText.facts.role}</th>
                  <th scope="col">{profileText.facts.employer}</th>
                </tr>
              </thead>
              <tbody>
                {#each profile.cv.stages as stage, n (n)}
                  <tr>
                    <td class="number">{span(stage.begun, stage.ended)}</td>
                    <td>{stage.role?.text ?? '–'}</td>
                    <td>{stage.employer?.text ?? '–'}</td>
                  </tr>
                {/each}
              </tbody>
            </table>
          </Wide>
        {/if}
        {#if profile.cv.skills.length > 0}
          <h3>{profileText.facts.skills}</h3>
          <ul class="chips">
            {#each profile.cv.skills as skill (skill.name)}
              <li>
                {skill.name}{#if skill.years !== null}
                  <span class="soft">{profileText.facts.ofYears(number(skill.years))}</span>{/if}
              </li>
            {/each}
          </ul>
        {/if}
      {/if}
    </section>

    {#if profile.job.requirements.length > 0}
      <section class="card stack" aria-labelledby="job">
        <h2 id="job">{profile.job.title ?? profileText.facts.job}</h2>
        <Wide by="job">
          <table>
            <thead>
              <tr>
                <th scope="col">{profileText.facts.wanted}</th>
                <th scope="col">{profileText.facts.weight}</th>
                <th scope="col">{profileText.facts.inCv}</th>
              </tr>
            </thead>
            <tbody>
              {#each profile.job.requirements as wanted (wanted.from)}
                <tr>
                  <td>{wanted.text}</td>
                  <td>{profileText.facts.weights[wanted.weight] ?? wanted.weight}</td>
                  <td>
                    {#each wanted.skills as skill (skill)}
                      <span class="chip"
                        >{known.has(skill) ? '✓' : '–'}
                        {skill}
                        <span class="hidden-text"
                          >{known.has(skill) ? profileText.facts.there : profileText.facts.notThere}</span
                        ></span
                      >
                    {:else}<span class="soft">{profileText.facts.noSkill}</span>{/each}
                  </td>
                </tr>
              {/each}
            </tbody>
          </table>
        </Wide>
        <p class="small soft">{profileText.facts.jobAbout}</p>
      </section>
    {/if}
  {/if}
</div>

<style>
  td {
    vertical-align: top;
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  .chips li,
  .chip {
    display: inline-block;
    padding: 0.125rem 0.625rem;
    border: 1px solid var(--line);
    border-radius: 1rem;
    white-space: nowrap;
  }
  summary {
    min-height: var(--target);
    align-content: center;
    cursor: pointer;
  }
</style>
