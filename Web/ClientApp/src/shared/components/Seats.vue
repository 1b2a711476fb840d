<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { peopleASeat, placesOf, seatsOf, type Hall } from './seats'

/** The hall of a gathering, drawn from its numbers, with the number of people in the middle. */
const props = defineProps<Hall>()
const MAX_MOVING = 12
const { t, count } = useFormat()
const seats = computed(() => seatsOf(props))
const places = computed(() => placesOf(seats.value.length))
const radius = computed(() => 31 * Math.min(places.value.apart, 0.3))
const each = computed(() => peopleASeat(Math.max(props.expected, (props.here ?? 0) + (props.excused ?? 0))))
const people = computed(() => count(props.here ?? props.coming ?? props.expected))
const state = computed(() =>
  props.here !== undefined ? 'here' : props.coming !== undefined ? 'coming' : 'expected',
)
const sentence = computed(
  () =>
    t(`seats.${state.value}All`, {
      n: people.value,
      expected: count(props.expected),
      excused: count(props.excused ?? 0),
    }) + (props.you ? t(`seats.you-${props.you}`) : ''),
)
const few = ref(false)
watch(
  seats,
  (now, was) => (few.value = now.filter((seat, index) => seat !== was[index]).length <= MAX_MOVING),
)
</script>

<template>
  <div class="seats">
    <div role="img" :aria-label="sentence">
      <svg
        :viewBox="`${-100 - radius - 1} ${-100 - radius - 1} ${202 + 2 * radius} ${102 + 2 * radius}`"
        :class="{ few }"
      >
        <circle
          v-for="([x, y], index) in places.at"
          :key="index"
          :class="seats[index]"
          :cx="100 * x"
          :cy="100 * y"
          :r="seats[index] === 'excused' ? radius / 2 : radius"
        />
        <!-- Told apart without colours, too. -->
        <template v-for="([x, y], index) in places.at" :key="index">
          <circle
            v-if="seats[index] === 'coming'"
            class="said"
            :cx="100 * x"
            :cy="100 * y"
            :r="radius * 0.4"
          />
        </template>
      </svg>
      <p>
        <slot>
          <b :style="{ '--figures': people.length }">{{ people }}</b
          ><span class="tiny quiet">{{ t(`seats.${state}`) }}</span>
        </slot>
      </p>
    </div>
    <p v-if="each > 1" class="tiny quiet">{{ t('seats.each', { n: each }) }}</p>
  </div>
</template>

<style scoped>
.seats {
  text-align: center;
}
.seats > div {
  position: relative;
  container-type: inline-size;
}
svg {
  display: block;
  width: 100%;
}
circle {
  vector-effect: non-scaling-stroke;
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.5;
}
.few circle {
  transition: fill 0.18s;
}
.here {
  fill: var(--gold);
  stroke: var(--rim);
  stroke-width: 1;
}
.coming {
  fill: var(--ochre-soft);
  stroke: var(--rim);
}
.said {
  fill: var(--rim);
  stroke: none;
}
.excused {
  fill: var(--fill);
  stroke-width: 1;
}
.you-here,
.you-kept {
  stroke: var(--seal);
  stroke-width: 4;
}
.you-here {
  fill: var(--seal);
}
.seats > div > p {
  position: absolute;
  inset: auto 0 0;
  line-height: 1.2;
}
b {
  display: block;
  /* Neither large type nor a long figure reaches the front row. */
  font-size: min(2.25rem, 11cqw, 50cqw / var(--figures, 1));
}
.seats span {
  font-size: min(0.8125rem, 5cqw);
}
</style>
