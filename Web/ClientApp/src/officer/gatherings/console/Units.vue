<script setup lang="ts">
import { onUnmounted, reactive, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { Counts, UnitTurnout } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { serverNow, useNow } from '@/shared/live/clock'
import { useGet } from '@/shared/reading/useGet'

/** A large gathering by branch, in the order of the tree: its seats, and one button to remind those who are absent. */
const props = defineProps<{ id: string; counts: Counts; isOver?: boolean }>()
const emit = defineEmits<{ reminded: [] }>()
/** The hub goes through the whole roster for it. */
const APART_MS = 3_000
/** Nobody is called twice within this time. */
const REST_MS = 60_000
const MAX_DOTS = 60
const { t, count } = useFormat()
const now = useNow()
const { data: units, load } = useGet('/api/gatherings/{id}/units', () => ({ id: props.id }))
let soon: ReturnType<typeof setTimeout> | undefined
watch(
  () => [props.counts.inside, props.counts.present, props.counts.excused].join(),
  () => (soon ??= setTimeout(() => (soon = void load()), APART_MS)),
)
onUnmounted(() => clearTimeout(soon))

const absent = (it: UnitTurnout) => it.expected - it.present - it.excused
const dots = (it: UnitTurnout) => Math.min(it.expected, MAX_DOTS)
const here = (it: UnitTurnout) => (props.isOver ? it.present : it.inside)
const taken = (it: UnitTurnout) => Math.ceil((here(it) / it.expected) * dots(it))
const remindedAt = reactive(new Map<string, number>())
const rests = (it: UnitTurnout) => now.value - (remindedAt.get(it.node) ?? 0) < REST_MS

const { refusal, submit: remind } = useCommand(async (unit: UnitTurnout) => {
  if (rests(unit)) return
  await post('/api/gatherings/{id}/units/remind', { node: unit.node }, { id: props.id })
  remindedAt.set(unit.node, serverNow())
  emit('reminded')
})
</script>

<template>
  <section v-if="units && units.length > 1" class="stack" data-testid="console-units">
    <h2>{{ t('console.units.title') }}</h2>
    <RefusalNote :refusal="refusal" />
    <ul class="list">
      <li v-for="it in units" :key="it.node" class="spread" data-testid="console-unit">
        <div>
          <b>{{ it.name }}</b>
          <p class="dots" aria-hidden="true">
            <i v-for="n in dots(it)" :key="n" :class="{ taken: n <= taken(it) }" />
          </p>
          <p class="tiny quiet">
            {{
              t(isOver ? 'console.units.came' : 'console.units.line', {
                inside: count(here(it)),
                expected: count(it.expected),
                excused: count(it.excused),
              })
            }}
          </p>
        </div>
        <button
          v-if="absent(it) > 0 && !isOver"
          type="button"
          class="button soft slim"
          :aria-disabled="rests(it)"
          data-testid="unit-remind"
          @click="rests(it) || remind(it)"
        >
          {{ rests(it) ? t('console.units.reminded') : t('console.units.remind', { n: count(absent(it)) })
          }}<span class="sr-only">{{ it.name }}</span>
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
h2 {
  font-size: 1rem;
}
.button {
  flex: none;
}
.dots {
  display: flex;
  flex-wrap: wrap;
  margin-block: 4px;
}
i {
  width: 9px;
  height: 9px;
  margin: 0 3px 3px 0;
  border: 1px solid var(--edge);
  border-radius: 50%;
}
.taken {
  border-color: var(--rim);
  background: var(--gold);
}
</style>
