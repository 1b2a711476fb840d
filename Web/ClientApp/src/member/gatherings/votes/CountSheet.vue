<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import { RefusedError, refusalOf } from '@/shared/api/refusal'
import type { Marks, PaperSums, VoteRecord } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { nameOf } from '@/shared/pages/people'
import NumberFields from './NumberFields.vue'
import WriteInField from './WriteInField.vue'
import { MARKS, SUMS, type Votes } from './useVotes'

/** The paper desk. The server checks the sums, and its objection appears at the numbers concerned. */
const props = defineProps<{ votes: Votes; vote: VoteRecord }>()
const emit = defineEmits<{ close: [] }>()
const { t, say } = useFormat()
const { id, mine, load } = props.votes
const before = mine.value?.entered?.count
const election = props.vote.candidates.length > 0
const subjects = election ? props.vote.candidates : [{ name: props.vote.title }]
const sums = ref<Partial<PaperSums>>({ ...before?.sums })
const lines = ref(
  subjects.map((subject, at) => ({ subject, marks: { ...before?.lines[at] } as Partial<Marks> })),
)
const writeIns = ref((before?.writeIns ?? []).map((it) => ({ ...it })))
const voids = computed(() => (sums.value.returned ?? 0) > (sums.value.issued ?? Infinity))
const wrong = ref<Refusal['fields']>()
const NONE = { ayes: 0, noes: 0, abstentions: 0 }

function faultOf(...fields: string[]) {
  const found = fields.map((it) => wrong.value?.[it]).find(Boolean)
  return found && say(found)
}

async function save() {
  const count = {
    ...(sums.value as PaperSums),
    ...(voids.value && { valid: 0, invalid: 0 }),
    lines: lines.value.map((it) => (voids.value ? NONE : (it.marks as Marks))),
    writeIns: writeIns.value.filter((it) => it.person),
  }
  try {
    await post('/api/gatherings/{id}/votes/{vote}/count', count, { id, vote: props.vote.id })
  } catch (error) {
    const { fields, ...refusal } = refusalOf(error)
    wrong.value = fields
    throw new RefusedError(refusal, 0)
  }
  await load()
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('votes.count.title')"
    :confirm="t(voids ? 'votes.void' : 'votes.count.save')"
    testid="count-save"
    :run="save"
    @close="emit('close')"
  >
    <p v-if="election" class="small quiet">{{ t('votes.count.validity', { n: vote.seats }) }}</p>
    <p v-if="vote.rule === 'admission'" class="small quiet">{{ t('votes.count.written') }}</p>
    <NumberFields
      v-model="sums"
      :legend="t('votes.count.papers')"
      :names="voids ? SUMS.slice(0, 2) : SUMS"
      testid="count"
      :fault="faultOf(...SUMS)"
    />
    <p v-if="voids" class="fault" role="alert">{{ t('votes.count.voids') }}</p>
    <template v-else>
      <NumberFields
        v-for="(line, at) in lines"
        :key="at"
        v-model="line.marks"
        :legend="nameOf(line.subject)"
        :names="MARKS"
        :candidate="election"
        :testid="`count-${at}`"
        :fault="faultOf(`lines.${at}`)"
      />
      <template v-if="mine?.electable">
        <div v-for="(it, at) in writeIns" :key="at" class="write-in">
          <WriteInField v-model="it.person" :people="mine.electable" />
          <Field v-model="it.ayes" :label="t('votes.ayes')" type="number" min="1" testid="count-write-in" />
        </div>
        <button
          type="button"
          class="button soft slim"
          data-testid="count-add"
          @click="writeIns.push({ person: '', ayes: 1 })"
        >
          {{ t('votes.count.add') }}
        </button>
      </template>
    </template>
  </FormSheet>
</template>

<style scoped>
.write-in {
  display: grid;
  grid-template-columns: 2fr 1fr;
  gap: 8px;
}
</style>
