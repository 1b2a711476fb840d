<script setup lang="ts">
import { computed, ref } from 'vue'
import { del, post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { CutRequest, ReplayView } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { isSpoken, momentOf, positionOf, positionText } from './timeline'

/** The chair cuts a part of the recording, or deletes all of it. */
const props = defineProps<{ id: string; replay: ReplayView; position: number }>()
const emit = defineEmits<{ changed: []; deleted: [] }>()
const SECOND = 1_000
const [from, to] = [ref(''), ref('')]

const wouldLoseScreen = ref(false)
const acceptsLoss = ref(false)

const range = computed((): Omit<CutRequest, 'exact'> | undefined => {
  const { turns, length } = props.replay
  const [first, last] = [positionOf(from.value), positionOf(to.value)]
  if (first === undefined || last === undefined || first >= last || last >= length + SECOND) return undefined
  // The length is shown rounded down, and who types it means the very end.
  const end = last + SECOND > length ? length : last
  return { from: momentOf(turns, first), to: momentOf(turns, end) }
})

/** Proposes the rest of what is being said. */
function propose(): void {
  wouldLoseScreen.value = acceptsLoss.value = false
  const { turns, length } = props.replay
  const start = props.position < length ? props.position : 0
  const turn = turns.find((it) => isSpoken(it, start))
  from.value = positionText(start)
  to.value = positionText((turn ? turn.position + turn.length : length) + SECOND - 1)
}

async function cut(): Promise<void> {
  try {
    await post(
      '/api/gatherings/{id}/replay/cuts',
      { ...range.value!, exact: !acceptsLoss.value },
      { id: props.id },
    )
  } catch (error) {
    wouldLoseScreen.value ||= refusalOf(error).rule === 'replay.cut-loses-screen'
    throw error
  }
  emit('changed')
}

async function remove(): Promise<void> {
  await del('/api/gatherings/{id}/replay', { id: props.id })
  emit('deleted')
}
</script>

<template>
  <ActButton :label="$t('replay.cut')" testid="replay-cut" :blocked="!range" :run="cut" @open="propose">
    <p>{{ $t('replay.cutAsk') }}</p>
    <Field v-model="from" :label="$t('replay.cutFrom')" testid="replay-cut-from" />
    <Field v-model="to" :label="$t('replay.cutTo')" testid="replay-cut-to" />
    <label v-if="wouldLoseScreen" class="choice">
      <input v-model="acceptsLoss" type="checkbox" data-testid="replay-cut-anyway" />
      <span>{{ $t('replay.cutAnyway') }}</span>
    </label>
    <p v-if="!range" class="small fault" role="status">
      {{ $t('replay.cutRange', { length: positionText(replay.length) }) }}
    </p>
  </ActButton>
  <ActButton :label="$t('replay.delete')" testid="replay-delete" :run="remove">
    <p>{{ $t('replay.deleteAsk') }}</p>
  </ActButton>
</template>
