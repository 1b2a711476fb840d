<script setup lang="ts">
import { reactive, ref } from 'vue'
import AgencyChoice from '@/later/services/requests/AgencyChoice.vue'
import { post } from '@/shared/api/http'
import type { AgencyView, OfferedService } from '@/shared/api/schema'
import EntrySheet from './EntrySheet.vue'

const props = defineProps<{ agency: AgencyView; service?: OfferedService; others: AgencyView[] }>()
const { id, name = '', usualDays = 3, partners = [] } = props.service ?? {}
const form = reactive({ id, name, usualDays, partners: [...partners] })
const papers = ref(props.service?.papers.join('\n') ?? '')
const save = (asked: { removed: boolean }) =>
  post(
    '/api/agencies/{id}/services',
    { ...asked, ...form, papers: papers.value.split('\n') },
    { id: props.agency.id },
  )
</script>

<template>
  <EntrySheet :title="service?.name ?? $t('agencies.do.service')" :exists="!!service" :save="save">
    <label class="field">
      <span>{{ $t('agencies.name') }}</span>
      <input v-model="form.name" class="input" maxlength="40" required data-testid="service-name" />
    </label>
    <label class="field">
      <span>{{ $t('agencies.papers') }}</span>
      <textarea v-model="papers" class="input" rows="3" />
    </label>
    <label class="field">
      <span>{{ $t('agencies.days') }}</span>
      <input v-model.number="form.usualDays" type="number" min="1" max="365" class="input" required />
    </label>
    <template v-if="agency.kind !== 'unit' && others.length">
      <p class="legend">{{ $t('agencies.partners') }}</p>
      <AgencyChoice v-model="form.partners" :label="$t('agencies.partners')" :agencies="others" />
    </template>
  </EntrySheet>
</template>
