<script setup lang="ts">
import { shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import { allPages } from '@/shared/api/pages'
import type { MinutesName } from '@/shared/api/schema'
import type { Minutes } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import MinutesNames from './MinutesNames.vue'

/** The names of a large meeting, which are read only when somebody asks for them. */
const props = defineProps<{ gathering: string; minutes: Minutes }>()
const { t, count } = useFormat()
const people = shallowRef<MinutesName[]>()
const { act, fault, busy } = useCommands()

async function readAll(): Promise<void> {
  const parts = { id: props.gathering, version: props.minutes.version }
  const pages = await allPages((after) => get('/api/gatherings/{id}/minutes/annex', { ...parts, after }))
  people.value = pages.flatMap((it) => it.people)
}
</script>

<template>
  <section data-testid="minutes-annex">
    <h3>{{ t('minutes.annex') }}</h3>
    <dl v-if="people"><MinutesNames :people="people" :earlier-wording="minutes.earlierWording" /></dl>
    <template v-else>
      <p>{{ t('minutes.annexInFile', { n: count(minutes.annex ?? 0) }) }}</p>
      <button
        type="button"
        class="button soft slim"
        :disabled="busy"
        data-testid="annex-show"
        @click="act(readAll)"
      >
        {{ t('minutes.showAnnex') }}
      </button>
      <RefusalNote :refusal="fault" />
    </template>
  </section>
</template>

<style scoped>
section > * + * {
  margin-top: 8px;
}
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 4px 20px;
  word-break: keep-all;
}
dl :deep(dt) {
  color: var(--ink-2);
}
@media print {
  section:has(dl) {
    break-before: page;
  }
  button {
    display: none;
  }
}
</style>
