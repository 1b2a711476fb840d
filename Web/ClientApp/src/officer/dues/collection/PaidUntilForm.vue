<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { SheetPerson } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { monthFromNow, useMoney } from '@/member/dues/money'
import SelectField from '@/member/dues/SelectField.vue'
import { useForm } from '@/shared/forms/useForm'

const [MONTHS_AHEAD, MONTHS_BACK] = [12, 36]
const props = defineProps<{ id: string; people: SheetPerson[] }>()
const emit = defineEmits<{ done: [sentence: string] }>()
const { t, yearMonth } = useMoney()
const month = ref(monthFromNow(-1))
const months = Array.from({ length: MONTHS_AHEAD + MONTHS_BACK + 1 }, (_, nth) =>
  monthFromNow(MONTHS_AHEAD - nth),
)
const { busy, refusal, submit, attach } = useForm(async () => {
  const members = props.people.map((it) => it.member)
  const sentences = [
    t('collection.untilDone', { n: members.length }),
    month.value && props.people.some((it) => it.own) && t('collection.ownAsked'),
  ]
  await post(
    '/api/nodes/{id}/dues/paid-until',
    { members, month: month.value || undefined },
    { id: props.id },
  )
  emit('done', sentences.filter(Boolean).join(' '))
})
</script>

<template>
  <form :ref="attach" class="stack" @submit.prevent="submit">
    <h2>{{ people.length ? t('collection.until', { n: people.length }) : t('collection.tick') }}</h2>
    <SelectField
      v-model="month"
      :label="t('collection.untilMonth')"
      :options="[
        ['', t('collection.untilNone')],
        ...months.map((it) => [it, yearMonth(it.slice(0, 7))] as const),
      ]"
      data-testid="sheet-until-month"
    />
    <RefusalNote :refusal="refusal" />
    <button
      class="button primary"
      :aria-busy="busy"
      :disabled="!people.length"
      data-testid="sheet-until-confirm"
    >
      {{ t('act.confirm') }}
    </button>
    <p class="small quiet">{{ t('collection.untilLine') }}</p>
  </form>
</template>
