<script setup lang="ts">
import { computed, ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { advance, type Transfer, type TransferPage } from './api'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'
import { yesOf } from './stages'

/** The officer's yes: what it means, and the letter where one is on paper. */
const props = defineProps<{ item: Transfer }>()
const emit = defineEmits<{ close: []; changed: [page: TransferPage] }>()
const { t } = useFormat()
const letter = ref('')
const days = ref(90)
const issues = computed(() => props.item.state === 'sourceBranchOk')
const receives = computed(() => props.item.state === 'inTransit' && props.item.kind !== 'out')
const needed = computed(() => issues.value && props.item.kind === 'out')

async function submit() {
  const page = await advance(props.item.id, {
    from: props.item.state,
    letter: letter.value.trim() || undefined,
    days: days.value,
  })
  emit('changed', page)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t(`transfer.yes.${yesOf(item)}`)"
    :confirm="t(`transfer.yes.${yesOf(item)}`)"
    testid="advance-confirm"
    :run="submit"
    @close="emit('close')"
  >
    <p>
      {{
        item.kind === 'unit'
          ? t('transfer.unitTitle', { n: item.count })
          : nameOf({ member: item.member, name: item.memberName })
      }}<br />
      {{ item.sourceName || t('transfer.outside') }} → {{ item.targetName }}
    </p>
    <p class="quiet small">{{ t(`transfer.yesMeans.${yesOf(item)}`) }}</p>
    <template v-if="issues || receives">
      <Field
        v-model="letter"
        :label="t(needed ? 'transfer.letterNumber' : 'transfer.letterOptional')"
        :limit="40"
        :optional="!needed"
        testid="letter"
      />
      <Field
        v-if="issues && letter"
        v-model="days"
        :label="t('transfer.letterDays')"
        type="number"
        min="1"
        max="90"
      />
    </template>
  </FormSheet>
</template>
