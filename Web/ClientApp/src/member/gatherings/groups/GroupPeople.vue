<script setup lang="ts">
import { computed, ref } from 'vue'
import type { NamedPerson } from '@/shared/api/schema'
import Avatar from '@/shared/components/Avatar.vue'
import { nameOf } from '@/shared/pages/people'

/** Who is in the group, with a ring around those who make sound. A long list is folded, but never hides a speaker. */
const props = defineProps<{
  people: NamedPerson[]
  me: string
  speakers: string[]
  places: number
}>()
const isUnfolded = ref(false)
const speaks = (it: NamedPerson) => props.speakers.includes(it.member)
const shown = computed(() => {
  const { people, places } = props
  if (isUnfolded.value) return people
  const first = new Set([...people.filter((it) => speaks(it) || it.member === props.me), ...people])
  const kept = [...first].slice(0, places)
  return people.filter((it) => kept.includes(it))
})
</script>

<template>
  <ul :aria-label="$t('groups.people')">
    <li
      v-for="it in shown"
      :key="it.member"
      class="tiny"
      :class="{ speaks: speaks(it), me: it.member === me }"
      :data-testid="speaks(it) ? 'group-speaker' : 'group-person'"
    >
      <Avatar :id="it.member" :name="it.name" class="face" />
      {{ it.member === me ? $t('room.me') : nameOf(it) }}
      <span v-if="speaks(it)" class="sr-only">{{ $t('voice.isSounding') }}</span>
    </li>
  </ul>
  <button
    v-if="people.length > places"
    type="button"
    class="link small"
    :aria-expanded="isUnfolded"
    @click="isUnfolded = !isUnfolded"
  >
    {{ isUnfolded ? $t('groups.fold') : $t('groups.unfold', { n: people.length }) }}
  </button>
</template>

<style scoped>
ul {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: 10px 4px;
  margin: 14px 0 8px;
  text-align: center;
}
li .face {
  width: 42px;
  height: 42px;
  margin: 0 auto 6px;
}
.speaks {
  font-weight: 600;
}
.speaks .face {
  box-shadow:
    0 0 0 2px var(--surface),
    0 0 0 5px var(--ink);
}
.speaks.me .face {
  box-shadow:
    0 0 0 2px var(--surface),
    0 0 0 5px var(--seal);
}
</style>
