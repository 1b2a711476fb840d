<script setup lang="ts">
import { reactive, ref } from 'vue'
import AgencyChoice from '@/later/services/requests/AgencyChoice.vue'
import { post } from '@/shared/api/http'
import type { AgencyView, OfferedService } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import EntrySheet from './EntrySheet.vue'

const props = defineProps<{ agency: AgencyView; service?: OfferedService; others: AgencyView[] }>()
const { id, name = '', usualDays = 3, partners = [] } = props.service ?? {}
const edit = useEdit({
  name: 'agencies.name',
  papers: 'agencies.papers',
  usualDays: 'agencies.days',
  partners: [
    'agencies.partners',
    (ids: string[]) => props.others.filter((it) => ids.includes(it.id)).map((it) => it.name),
  ],
})
if (props.service) edit.begin(props.service)
const form = reactive({ id, name, usualDays, partners: [...partners] })
const papers = ref(props.service?.papers.join('\n') ?? '')
const save = (asked: { removed: boolean }) =>
  edit.save({ ...asked, ...form, papers: papers.value.split('\n') }, (values, was) =>
    post('/api/agencies/{id}/services', { ...values, was }, { id: props.agency.id }),
  )
</script>

<template>
  <EntrySheet :title="service?.name ?? $t('agencies.do.service')" :exists="!!service" :save="save">
    <Field
      v-model="form.name"
      :label="$t('agencies.name')"
      limit="SetAgencyService.name"
      testid="service-name"
    />
    <Field
      v-model="papers"
      :label="$t('agencies.papers')"
      limit="SetAgencyService.papers"
      optional
      :rows="3"
    />
    <Field v-model="form.usualDays" :label="$t('agencies.days')" type="number" min="1" max="365" />
    <template v-if="agency.kind !== 'unit' && others.length">
      <p class="legend">{{ $t('agencies.partners') }}</p>
      <AgencyChoice v-model="form.partners" :label="$t('agencies.partners')" :agencies="others" />
    </template>
  </EntrySheet>
</template>
