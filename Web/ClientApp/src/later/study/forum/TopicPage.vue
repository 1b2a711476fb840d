<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, watch } from 'vue'
import ReflectionForm from '@/member/study/ReflectionForm.vue'
import ReflectionRow from '@/member/study/ReflectionRow.vue'
import { useReflections } from '@/member/study/useReflections'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useRead } from '@/shared/live/useRead'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import { useGet } from '@/shared/reading/useGet'
import CorrectTitle from './CorrectTitle.vue'

/** A topic: its first text, and the replies below what they answer. */
const props = defineProps<{ id: string; at?: string }>()
const Flags = defineAsyncComponent(() => import('@/officer/gatherings/console/Flags.vue'))
const { data: topic, refusal, load } = useGet('/api/topics/{id}', () => ({ id: props.id }))
const thread = useReflections(props.id, () => false)
const branch = computed(() => thread.list.value?.[0])
useRead(props.id)
// The title goes and comes back with the first text.
watch(() => branch.value?.top.gone, load)
const stop = watch(branch, async (first) => {
  stop()
  if (first?.left) await thread.answers(first.top.seq)
  await nextTick()
  document.getElementById(`r-${props.at}`)?.scrollIntoView()
})
</script>

<template>
  <div class="page narrow stack">
    <StateBlock v-if="refusal && !topic" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!topic" :rows="5" />
    <template v-else>
      <h1>{{ topic.title || $t('forum.title') }}</h1>
      <p class="small quiet">{{ $t('forum.readers', { node: topic.nodeName }) }}</p>
      <CorrectTitle v-if="topic.mayAmend?.length" :topic="topic" @done="load" />
      <AmendmentList :lines="topic.amendments" />
      <Flags v-if="thread.officer.value" :room="thread" />
      <section v-if="branch" class="card stack" data-testid="topic-thread">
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
          @click="thread.answers(branch.top.seq)"
        >
          {{ $t('study.thread.answers', { n: branch.left }) }}
        </button>
        <ReflectionForm v-if="!branch.top.gone" :thread="thread" :label="$t('forum.reply')" />
      </section>
      <StateBlock
        v-else-if="thread.refusal.value"
        :refusal="thread.refusal.value"
        retry
        @retry="thread.load"
      />
      <Loading v-else :rows="4" />
    </template>
  </div>
</template>

<style scoped>
h1 {
  overflow-wrap: anywhere;
}
</style>
