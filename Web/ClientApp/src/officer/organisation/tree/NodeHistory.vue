<script setup lang="ts">
import { ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import { usePaged } from '@/shared/reading/usePaged'
import { readHistory, type NodeChange } from './api'
import type { NodePaper } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useEdit } from '@/shared/forms/edits/useEdit'
import PaperFields from './PaperFields.vue'

/** What happened to a node and to those that went up in it, newest first. */
const props = defineProps<{ id: string; version?: number; mayChange?: boolean }>()
const APPROVED = ['moved', 'merged', 'dissolved']
const { t, date, clock } = useFormat()

const {
  items: changes,
  next,
  refusal,
  load,
  more,
} = usePaged(
  async (_, from) => {
    const page = await readHistory(props.id, from ? Number(from) : undefined)
    return { items: page.changes, next: page.next?.toString() }
  },
  { key: () => props.id },
)

watch(() => props.version, load)

const edit = useEdit({ paper: 'tree.paper.correct' })
const correcting = ref<{ change: number; paper: NodePaper }>()
const correct = (it: NodeChange) =>
  (correcting.value = edit.begin({ change: it.seq, paper: { day: it.paperDay, number: it.paperNumber } }))
async function save() {
  await edit.save(correcting.value!, (values, was) =>
    post('/api/org/nodes/{id}/paper', { ...values, was }, { id: props.id }),
  )
  correcting.value = undefined
  await load()
}

function sentence(it: NodeChange): string {
  const none = t('tree.none')
  if (!it.own) return t('tree.history.mergedIn', { name: it.name })
  if (it.cause === 'dissolved')
    return t(`tree.history.${it.source ? 'dissolvedTo' : 'dissolved'}`, { source: it.source })
  return t(`tree.history.${it.cause}`, {
    was: it.was ?? '',
    from: it.from ?? none,
    to: it.to ?? none,
    source: it.source ?? '',
  })
}
</script>

<template>
  <section class="card stack">
    <h2>{{ t('tree.history.title') }}</h2>
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load()" />
    <Loading v-else-if="!changes" :rows="2" />
    <p v-else-if="!changes.length" class="quiet">{{ t('tree.history.none') }}</p>
    <ol v-if="changes?.length" class="list" data-testid="node-history">
      <li v-for="it in changes" :key="it.seq" :data-cause="it.cause">
        <p v-if="it.own">{{ sentence(it) }}</p>
        <RouterLink v-else class="link" :to="`/org/tree/${it.node}`">{{ sentence(it) }}</RouterLink>
        <p v-if="it.paperDay || it.paperNumber" class="small" data-testid="node-paper">
          {{ it.paperNumber }}
          {{ it.paperDay ? t('tree.paper.approved', { day: date(it.paperDay) }) : '' }}
        </p>
        <p class="small quiet">
          {{ date(it.at) }} {{ clock(it.at) }}
          <template v-if="it.by"> · {{ t('tree.history.by', { name: it.by }) }}</template>
        </p>
        <button
          v-if="mayChange && it.own && APPROVED.includes(it.cause)"
          type="button"
          class="link small"
          data-testid="node-paper-correct"
          @click="correct(it)"
        >
          {{ t('tree.paper.correct') }}
        </button>
      </li>
    </ol>
    <button v-if="next" type="button" class="button slim" @click="more">{{ t('tree.more') }}</button>
    <FormSheet
      v-if="correcting"
      :title="t('tree.paper.correct')"
      :confirm="t('act.save')"
      testid="paper-save"
      :run="save"
      @close="correcting = undefined"
    >
      <PaperFields v-model="correcting.paper" />
    </FormSheet>
  </section>
</template>
