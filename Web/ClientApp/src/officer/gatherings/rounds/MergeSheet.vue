<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { OpinionText } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Merges some of the others into this opinion, or this one into one that stands ahead. */
const props = defineProps<{
  gathering: string
  opinion: OpinionText
  others: OpinionText[]
  areAhead: boolean
}>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const offered = props.others
const chosen = ref<string[]>([])
const target = ref('')

async function merge(): Promise<void> {
  const [opinion, opinions] = props.areAhead
    ? [target.value, [props.opinion.id]]
    : [props.opinion.id, chosen.value]
  await post(
    '/api/gatherings/{id}/rounds/opinions/{opinion}/merge',
    { opinions },
    { id: props.gathering, opinion },
  )
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t(areAhead ? 'rounds.desk.mergeTarget' : 'rounds.desk.mergeInto')"
    :confirm="t('rounds.desk.merge')"
    testid="merge-send"
    :blocked="!areAhead && !chosen.length"
    :run="merge"
    @close="emit('close')"
  >
    <p><b>{{ opinion.text }}</b></p>
    <p class="small quiet">{{ t('rounds.desk.mergeNote') }}</p>
    <div>
      <label v-for="it in offered" :key="it.id" data-testid="merge-choice">
        <input v-if="areAhead" v-model="target" type="radio" name="target" :value="it.id" required />
        <input v-else v-model="chosen" type="checkbox" :value="it.id" />
        {{ it.text }}
      </label>
    </div>
  </FormSheet>
</template>

<style scoped>
label {
  display: flex;
  align-items: baseline;
  gap: 8px;
  padding-block: 10px;
  border-top: 1px solid var(--line);
}
input {
  flex: none;
}
</style>
