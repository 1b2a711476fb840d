<script setup lang="ts">
import type { Nominee } from '@/shared/api/schema'
import { nameOf } from '@/shared/pages/people'

/** Names in ballot order. Those that are `movable` have buttons to move them. */
const props = defineProps<{ people: Nominee[]; movable?: (person: Nominee) => boolean }>()
const emit = defineEmits<{ reorder: [people: Nominee[]] }>()
function move(from: number, by: number) {
  const people = [...props.people]
  people.splice(from + by, 0, ...people.splice(from, 1))
  emit('reorder', people)
}
</script>

<template>
  <ol class="list">
    <li v-for="(it, n) in people" :key="it.member" class="spread">
      <span>{{ n + 1 }}. {{ nameOf(it) }}</span>
      <span v-if="movable?.(it)" class="row">
        <button v-if="n > 0" type="button" class="button slim" @click="move(n, -1)">
          {{ $t('elections.up') }}
        </button>
        <button v-if="n < people.length - 1" type="button" class="button slim" @click="move(n, 1)">
          {{ $t('elections.down') }}
        </button>
      </span>
    </li>
  </ol>
</template>
