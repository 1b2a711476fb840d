<script setup lang="ts">
import type { ReportForm } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { usePeriodName } from './usePeriodName'

/** Who asks, on what basis, what for and until when. */
defineProps<{ form: ReportForm; node: string; name: string }>()
const { t, day } = useFormat()
const nameOf = usePeriodName()
</script>

<template>
  <header>
    <h1>{{ form.title }}</h1>
    <p class="quiet">
      {{ name }} · {{ nameOf(form.period) }} · {{ t('records.forms.by', { day: day(form.dueAt - 1) }) }}
    </p>
    <p class="small quiet">
      {{ t('records.forms.why', { node: form.nodeName, basis: form.basis, purpose: form.purpose }) }}
    </p>
  </header>
</template>
