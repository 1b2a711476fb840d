<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { placesOf } from '@/shared/components/seats'

/** A person in the hall, as officers see it. */
export interface Seated {
  id: string
  name: string
  state: 'here' | 'coming' | 'empty' | 'left' | 'excused'
  you?: boolean
}

/**
 * The hall with names. A press on an empty seat reminds its owner; the list beside it does the same for who uses the
 * keyboard, so that nobody tabs through the whole hall.
 */
const props = defineProps<{ people: Seated[] }>()
const emit = defineEmits<{ remind: [person: Seated] }>()
const ORDER = ['here', 'coming', 'empty', 'left', 'excused']
/** Whoever comes or goes, everybody keeps the seat they had: a press must not hit somebody else. */
const taken = new Map<string, number>()
const { t, count } = useFormat()
const hall = computed(() => {
  const { at, apart } = placesOf(props.people.length)
  const radius = 0.43 * Math.min(apart, 0.25)
  const side = 1 + radius
  const rank = (it: Seated) => (it.you ? -1 : ORDER.indexOf(it.state))
  for (const it of [...props.people].sort((a, b) => rank(a) - rank(b)))
    if (!taken.has(it.id)) taken.set(it.id, taken.size)
  const seats = [...props.people]
    .sort((a, b) => taken.get(a.id)! - taken.get(b.id)!)
    .map((person, index) => {
      const [x, y] = at[index]!
      const style = {
        left: `${50 * (1 + x / side)}%`,
        top: `${(100 * (y + side)) / (side + radius)}%`,
        width: `${(100 * radius) / side}%`,
      }
      return { person, style }
    })
  return { seats, ratio: (2 * side) / (side + radius) }
})
const here = computed(() => props.people.filter((it) => it.state === 'here').length)
/** Whom one may not see by name, one cannot call by name. */
const empty = (it: Seated) => !!it.name && (it.state === 'empty' || it.state === 'coming')
</script>

<template>
  <div class="hall" :style="{ aspectRatio: hall.ratio }">
    <component
      :is="empty(person) ? 'button' : 'span'"
      v-for="{ person, style } in hall.seats"
      :key="person.id"
      :type="empty(person) ? 'button' : undefined"
      :tabindex="empty(person) ? -1 : undefined"
      :aria-label="empty(person) ? t('console.remindOne', { name: person.name }) : undefined"
      :title="person.name"
      :class="[person.state, { you: person.you }]"
      :style="style"
      data-testid="seat"
      @click="empty(person) && emit('remind', person)"
      >{{ [...person.name][0] }}</component
    >
    <p>
      <slot><b>{{ count(here) }}</b><span class="quiet">{{ t('seats.here') }}</span></slot>
    </p>
  </div>
</template>

<style scoped>
.hall {
  position: relative;
  container-type: inline-size;
}
.hall > :not(p) {
  position: absolute;
  display: grid;
  place-items: center;
  aspect-ratio: 1;
  min-width: 0;
  min-height: 0;
  padding: 0;
  border: 1px solid var(--rim);
  border-radius: 50%;
  background: var(--gold);
  color: var(--on-gold);
  font-size: min(0.9375rem, 3cqi);
  font-weight: 600;
  line-height: 1;
  transform: translate(-50%, -50%);
}
.hall > .empty,
.hall > .left,
.hall > .coming {
  border: 2px solid var(--ink);
  background: none;
  color: var(--ink);
}
.hall > .coming {
  border: 4px double var(--rim);
}
.hall > button:hover {
  background: var(--fill);
}
.hall > .excused {
  border-color: var(--edge);
  background: var(--sunken);
  color: var(--ink-2);
}
.hall > .you {
  border-color: var(--seal);
}
.hall > .here.you {
  background: var(--seal);
  color: var(--on-seal);
}
p {
  position: absolute;
  inset: auto auto 0 50%;
  transform: translateX(-50%);
  text-align: center;
  line-height: 1.2;
}
b {
  display: block;
  font-size: min(3.25rem, 12cqi);
  line-height: 1;
}
</style>
