<!-- What a new admin can do first: hire, practise or invite others. -->
<script lang="ts">
  import { admin, welcome as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import ListItem from '../../ui/ListItem.svelte';
  import Section from '../../ui/Section.svelte';
  import Features from './Features.svelte';

  let { onadd }: { onadd: () => void } = $props();
</script>

<Section title={s.title}>
  <ul>
    <ListItem title={s.hiring} detail={s.hiringAbout}>
      <Button variant="primary" href="/positions?new">{s.createPosition}</Button>
    </ListItem>
    <ListItem title={s.practice} detail={s.practiceAbout}>
      <Button href="/practise">{s.tryPractice}</Button>
    </ListItem>
    <ListItem title={s.people} detail={s.peopleAbout}>
      <Button onclick={onadd}>{admin.people.add}</Button>
    </ListItem>
  </ul>
</Section>
<Features />
