<!-- Asks for the private address of a calendar. The server reads it before it stores it. -->
<script lang="ts">
  import { ApiError } from '../../api/client.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import { availability as strings } from '#messages';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import Values from '../../ui/Values.svelte';
  import { availability, type CalendarState } from './api.ts';

  interface Props {
    hosts: readonly string[];
    ondone: (state: CalendarState) => void;
    onclose: () => void;
  }
  let { hosts, ondone, onclose }: Props = $props();
  const s = strings.calendar;
  const form = new Form();
  const SECURE = /^\s*((https|webcals?):\/\/[^@/\s]+\/|http:\/\/(localhost|127\.|\[::1\]))/i;

  let url = $state('');
  let checks = $derived({ url: SECURE.test(url) ? undefined : s.problems.invalid_address });
  let refusals: Record<string, string> = $derived({
    'input.invalid': s.notAllowed({ hosts }),
    'input.unreadable': s.unreadable,
    'input.unsupported_type': s.problems.not_a_calendar,
    'input.too_large': s.problems.too_large,
  });

  async function run(): Promise<void> {
    try {
      ondone(await availability.connect(url));
    } catch (error) {
      if (error instanceof ApiError) {
        for (const field of error.fields) field.detail = refusals[error.code] ?? field.detail;
      }
      throw error;
    }
  }
</script>

<FormDialog title={s.connect} action={s.confirm} {form} {checks} {run} {onclose}>
  <TextField
    name="url"
    type="url"
    autocomplete="off"
    label={s.address}
    error={form.errors.url}
    bind:value={url}
  />
  <div class="small"><Values values={Object.entries(s.providers)} /></div>
  <p class="small soft" role="status">{form.busy ? s.reading : s.privacy}</p>
</FormDialog>
