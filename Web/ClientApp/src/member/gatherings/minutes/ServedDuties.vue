<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/shared/api/http'
import type { Brief } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import { closingYear } from '@/shared/format/closingYear'
import { isYearly, yearsFor } from './forYear'
import ForYearChoice from './ForYearChoice.vue'

/** The duties that the agenda proposes, for the signer to confirm. An amendment can also correct the kind. */
const props = defineProps<{ brief: Brief; signed: boolean }>()
const duties = defineModel<string[]>('duties')
const kind = defineModel<Brief['type']>('kind', { required: true })
const forYear = defineModel<number>('forYear')
const { t, say, term } = useFormat()
const { data: proof } = useReader(
  async () => (await get('/api/gatherings/{id}/chair', { id: props.brief.id })).proof,
  { key: () => props.brief.id },
)
// Another kind gets the duties that the hub proposes for it.
watch([proof, kind], ([it]) => {
  duties.value =
    kind.value === props.brief.type
      ? it?.duties.filter((duty) => duty.chosen).map((duty) => duty.id)
      : undefined
})
watch([proof, kind], ([it]) => {
  const yearly = isYearly(kind.value) || (it?.isYearly && !isYearly(props.brief.type))
  forYear.value = it?.day && yearly ? (forYear.value ?? it.forYear ?? usualYear(it.day)) : undefined
})

/** A signed record keeps the year of its date until somebody chooses the other. */
function usualYear(day: string) {
  const looksBack = isYearly(kind.value) || proof.value?.duties.some((it) => it.id === 'debrief' && it.chosen)
  return looksBack && !props.signed ? closingYear(day) : yearsFor(day)[1]
}
const session = useSession()
</script>

<template>
  <Field
    v-if="signed && proof && proof.kinds.length > 1"
    v-model="kind"
    :label="t('minutes.edit.kind')"
    optional
    testid="minutes-kind"
  >
    <option v-for="it in proof.kinds" :key="it" :value="it">{{ term('type', it) }}</option>
  </Field>
  <fieldset v-if="session.has('records') && duties && proof?.duties.length" data-testid="minutes-duties">
    <legend class="legend">{{ t('minutes.edit.duties') }}</legend>
    <div class="choices">
      <label v-for="it in proof.duties" :key="it.id" class="choice">
        <input v-model="duties" type="checkbox" :value="it.id" /><span>{{ say(it) }}</span>
      </label>
    </div>
    <p v-if="proof.duties.some((it) => !it.proves)" class="small quiet">
      {{
        t('minutes.edit.lacks', {
          n: proof.shortestMinutes,
          duties: proof.duties
            .filter((it) => !it.proves)
            .map(say)
            .join(' · '),
        })
      }}
    </p>
  </fieldset>
  <ForYearChoice v-if="forYear && proof?.day" v-model="forYear" :day="proof.day" />
</template>
