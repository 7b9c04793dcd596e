<!-- Chooses the key points that the answer to a typed question is checked against. -->
<script lang="ts">
  import { reviewText } from '#messages';
  import type { Id } from '../../api/types.ts';
  import { isStale, saveUnchanged } from '../../lib/api/versions.ts';
  import type { Change } from '../../lib/merge.ts';
  import { Resource } from '../../ui/resource.svelte.ts';
  import StaleNotice from '../../ui/StaleNotice.svelte';
  import { reviewApi } from '../api/review.ts';
  import { choiceOf, type KeyPoints } from './keyPoints.ts';
  import KeyPointsForm from './KeyPointsForm.svelte';
  import type { ReviewLoader } from './loader.svelte.ts';

  interface Props {
    interview: Id;
    question: Id;
    own: ReviewLoader;
    onclose: () => void;
  }
  let { interview, question, own, onclose }: Props = $props();

  const read = () => reviewApi.keyPoints(interview, question);
  const offer = new Resource(read);
  let changes = $state.raw<Change[] | null>(null);
  let earlier = $derived(offer.value?.chosen ?? null);
  let written = $derived(earlier?.source === 'own' ? earlier.points : []);

  async function save(points: KeyPoints): Promise<boolean> {
    const seen = offer.value ?? (await read());
    try {
      await own.change((id) =>
        saveUnchanged(seen, { read, valuesOf: (stored) => stored.chosen }, (headers) =>
          reviewApi.chooseKeyPoints(id, question, choiceOf(points), headers),
        ),
      );
    } catch (error) {
      if (!isStale(error)) throw error;

      await offer.load();
      changes = [
        {
          key: 'points',
          label: reviewText.points,
          text: earlier?.points.join('\n') ?? '',
          isOverridden: true,
        },
      ];
      return false;
    }
    return true;
  }
</script>

<KeyPointsForm name={question} {offer} {earlier} {written} {save} {onclose}>
  <StaleNotice {changes} />
</KeyPointsForm>
