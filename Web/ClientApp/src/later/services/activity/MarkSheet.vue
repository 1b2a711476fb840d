<script setup lang="ts">
import { reactive } from 'vue'
import { post } from '@/shared/api/http'
import type { BidCriterion, BidView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'

const props = defineProps<{
  id: string
  bid: BidView
  criteria: BidCriterion[]
  reload: () => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()
const marks = reactive<number[]>([])

async function send() {
  await post('/api/activities/{id}/marks', { unit: props.bid.unit, marks }, { id: props.id }).finally(
    props.reload,
  )
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="bid.name"
    :confirm="$t('activity.send')"
    testid="marks-send"
    :run="send"
    @close="emit('close')"
  >
    <Field
      v-for="(it, nth) in criteria"
      :key="nth"
      v-model="marks[nth]"
      :label="$t('activity.bid.weighted', { name: it.name, n: it.weight })"
      type="number"
      min="0"
      max="10"
      testid="mark"
    />
    <p class="small quiet">{{ $t('activity.bid.markHint') }}</p>
  </FormSheet>
</template>
