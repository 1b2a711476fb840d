<script setup lang="ts" generic="T">
import { computed } from 'vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import type { List } from '@/shared/reading/usePaged'

/** A list that comes page by page. Lines that follow each other under one heading stand together. */
const props = defineProps<{ list: List<T>; empty: string; heading?: (it: T) => string }>()
const { items, next, refusal } = props.list
const groups = computed(() => {
  const all: { heading?: string; lines: T[] }[] = []
  for (const it of items.value ?? []) {
    const heading = props.heading?.(it)
    if (!all.length || all.at(-1)!.heading !== heading) all.push({ heading, lines: [] })
    all.at(-1)!.lines.push(it)
  }
  return all
})
</script>

<template>
  <div class="stack">
    <RefusalNote v-if="items" :refusal="refusal" />
    <StateBlock v-else-if="refusal" :refusal="refusal" retry @retry="list.load" />
    <Loading v-else :rows="4" />
    <p v-if="items && !items.length" class="quiet" data-testid="no-lines">{{ empty }}</p>
    <section v-for="(group, nth) in groups" :key="nth" class="stack">
      <h3 v-if="group.heading" class="small">{{ group.heading }}</h3>
      <ul class="list">
        <li v-for="(it, at) in group.lines" :key="at" class="line" data-testid="line">
          <div class="what"><slot :it="it" /></div>
          <slot name="act" :it="it" />
        </li>
      </ul>
    </section>
    <button v-if="next" type="button" class="button" @click="list.more">{{ $t('act.more') }}</button>
  </div>
</template>

<style scoped>
h3 {
  padding: 6px 12px;
  border-radius: 8px;
  background: var(--sunken);
}
.line {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 12px;
  align-items: center;
}
.what {
  flex: 1 1 11rem;
  min-width: 0;
}
</style>
