<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { CardMonth } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** The host notes a month's dues on the card, or takes a wrong note off. */
const props = defineProps<{ id: string; month: CardMonth }>()
const emit = defineEmits<{ changed: [] }>()
const { t } = useFormat()
const open = ref<'enter' | 'remove'>()
const yuan = ref<number>()

async function enter() {
  const fen = Math.round(yuan.value! * 100)
  await post('/api/cards/{id}/dues', { month: props.month.month, fen }, { id: props.id })
  open.value = undefined
  emit('changed')
}

async function remove(reason: string) {
  await post('/api/cards/{id}/dues/remove', { month: props.month.month, reason }, { id: props.id })
  emit('changed')
}
</script>

<template>
  <button
    v-if="month.noted"
    type="button"
    class="button slim"
    data-testid="card-dues-remove"
    @click="open = 'remove'"
  >
    {{ t('transfer.cardDues.remove') }}
  </button>
  <button
    v-else-if="!month.paid"
    type="button"
    class="button slim"
    data-testid="card-dues"
    @click="open = 'enter'"
  >
    {{ t('transfer.cardDues.enter') }}
  </button>
  <FormSheet
    v-if="open === 'enter'"
    :title="t('transfer.cardDues.title', { month: month.month })"
    :confirm="t('act.save')"
    testid="card-dues-save"
    :run="enter"
    @close="open = undefined"
  >
    <Field
      v-model="yuan"
      :label="t('transfer.cardDues.amount')"
      type="number"
      inputmode="decimal"
      min="0.01"
      step="0.01"
    />
    <p class="small quiet">{{ t('transfer.cardDues.enterText') }}</p>
  </FormSheet>
  <ConfirmSheet
    v-if="open === 'remove'"
    :title="t('transfer.cardDues.title', { month: month.month })"
    :text="t('transfer.cardDues.removeText')"
    :ask="t('transfer.reasonAsk')"
    limit="RemoveCardDues.reason"
    :confirm="t('transfer.cardDues.remove')"
    :run="remove"
    @close="open = undefined"
  />
</template>
