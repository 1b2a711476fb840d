<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import type { StudyColumn } from '@/shared/api/schema'
import { handOn } from '@/shared/components/handOn'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import ReflectionForm from './ReflectionForm.vue'
import ReflectionRow from './ReflectionRow.vue'
import { useReflections, whyOf } from './useReflections'

/** What members think of an item: the newest first, and what comes meanwhile only when they ask for it. */
const props = defineProps<{ id: string; column: StudyColumn; at?: string }>()
const Flags = defineAsyncComponent(() => import('@/officer/gatherings/console/Flags.vue'))
const { t } = useFormat()
const top = ref<HTMLElement>()
const root = Number(useRoute().query.thread) || undefined
const thread = useReflections(
  props.id,
  () => (top.value?.getBoundingClientRect().top ?? 0) < innerHeight,
  root,
)
const { list, waiting, posted, officer, more, refusal, from } = thread
const kind = computed(() => (props.column === 'debate' ? 'debate' : 'reflections'))
/** Who comes to read an answer finds it. */
const stop = watch(list, async (found) => {
  if (!found) return
  stop()
  await nextTick()
  const sought = () => document.getElementById(`r-${props.at}`)
  // An answer may stand below a hundred others.
  for (let left = Infinity; root && !sought();) {
    const branch = list.value?.find((it) => it.top.seq === root)
    if (!branch?.left || branch.left >= left) break
    left = branch.left
    await thread.answers(root)
    await nextTick()
  }
  sought()?.scrollIntoView()
  sought()?.focus({ preventScroll: true })
})
</script>

<template>
  <section class="stack" data-testid="reflections">
    <h2>{{ t(`study.thread.${kind}.title`) }}</h2>
    <ReflectionForm :thread="thread" :label="t(`study.thread.${kind}.write`)" />
    <p class="sr-only" role="status" data-testid="reflection-posted">
      <template v-if="posted"
        >{{ t('study.thread.posted') }} {{ whyOf(posted) && t(whyOf(posted)!) }}</template
      >
    </p>
    <Flags v-if="officer" :room="thread" />
    <div ref="top" role="status" tabindex="-1">
      <button
        v-if="waiting.length"
        type="button"
        class="button soft wide"
        data-testid="reflections-new"
        @click="thread.show"
        @vue:before-unmount="handOn"
      >
        {{ t('study.thread.new', { n: waiting.length }) }}
      </button>
    </div>
    <button
      v-if="from"
      type="button"
      class="button soft wide"
      data-testid="reflections-newest"
      @click="thread.newest"
    >
      {{ t('study.thread.newest') }}
    </button>
    <StateBlock v-if="refusal && !list" :refusal="refusal" retry @retry="thread.load" />
    <Loading v-else-if="!list" :rows="4" />
    <p v-else-if="!list.length" class="quiet">{{ t(`study.thread.${kind}.none`) }}</p>
    <ul v-else class="list">
      <li v-for="branch in list" :key="branch.top.seq" class="stack" tabindex="-1">
        <ReflectionRow :thread="thread" :it="branch.top" :depth="0" />
        <ReflectionRow
          v-for="{ it, depth } in branch.answers"
          :key="it.seq"
          :thread="thread"
          :it="it"
          :depth="depth"
        />
        <button
          v-if="branch.left"
          type="button"
          class="button slim soft"
          data-testid="reflection-answers"
          @click="thread.answers(branch.top.seq)"
          @vue:before-unmount="handOn"
        >
          {{ t('study.thread.answers', { n: branch.left }) }}
        </button>
      </li>
    </ul>
    <button
      v-if="more"
      type="button"
      class="button wide"
      data-testid="reflections-older"
      @click="thread.older"
    >
      {{ t('study.thread.older') }}
    </button>
  </section>
</template>

<style scoped>
section {
  gap: 12px;
  padding-top: 16px;
  border-top: 1px solid var(--line);
}
li.stack {
  gap: 10px;
}
@media (min-width: 1200px) {
  section {
    border: 0;
  }
}
</style>
