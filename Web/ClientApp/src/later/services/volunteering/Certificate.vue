<script setup lang="ts">
import Pending from '@/shared/pages/Pending.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import { hoursOf } from './hours'

const props = defineProps<{ id: string }>()
const { t, date } = useFormat()
const { data, refusal, load } = useGet('/api/volunteering/stints/{id}', () => ({ id: props.id }))
const print = () => window.print()
</script>

<template>
  <div class="page narrow stack">
    <p class="spread tools">
      <button v-if="data" type="button" class="button slim" @click="print">
        {{ t('volunteering.certificate.print') }}
      </button>
    </p>
    <template v-if="!data">
      <h1>{{ t('volunteering.certificate.title') }}</h1>
      <Pending :refusal="refusal" @retry="load" />
    </template>
    <article v-else class="card main stack" data-testid="stint-certificate">
      <h1>{{ t('volunteering.certificate.title') }}</h1>
      <p>
        {{
          t('volunteering.certificate.text', {
            name: data.name,
            day: date(data.day),
            work: data.work,
            n: hoursOf(data.minutes),
          })
        }}
      </p>
      <p class="issuer"><b>{{ data.hostName }}</b><br />{{ date(data.decidedAt!) }}</p>
      <p class="tiny quiet">{{ t('volunteering.certificate.number', { id }) }}</p>
    </article>
  </div>
</template>

<style scoped>
article {
  gap: 28px;
  padding: 40px 28px;
}
h1 {
  text-align: center;
}
.issuer {
  justify-self: end;
  text-align: right;
}
@media print {
  .tools {
    display: none;
  }
}
</style>
