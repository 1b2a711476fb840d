<script setup lang="ts">
import { computed, watch } from 'vue'
import { get, post } from '@/shared/api/http'
import type { CaseView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import Broker from './Broker.vue'
import Papers from './Papers.vue'

/** The part of a request's page that other cases don't have. */
const props = defineProps<{ view: CaseView; code?: string }>()
const emit = defineEmits<{ changed: [] }>()
const { id } = props.view.summary
const { code } = props
const { data, refusal, load } = useReader(() =>
  code ? post('/api/case-code/service', { code }) : get('/api/service-requests/{id}', { id }),
)
watch(() => props.view, load)
const mayName = computed(() => !!props.view.side && ['filed', 'accepted'].includes(props.view.summary.state))

const naming = useCommand(async () => {
  const asked = { named: !data.value!.named }
  await (code
    ? post('/api/case-code/service/name', { ...asked, code })
    : post('/api/service-requests/{id}/name', asked, { id }))
  await load()
  emit('changed')
})
</script>

<template>
  <div class="stack">
    <RefusalNote :refusal="refusal" />
    <template v-if="data">
      <Broker
        v-if="data.broker"
        :view="view"
        :broker="data.broker"
        :named="data.named"
        @changed="emit('changed')"
      />
      <section class="card stack">
        <p v-if="data.answeredOn != null" data-testid="request-day">
          {{
            $t(data.answeredOn ? 'requests.answeredOn' : 'requests.sameDay', {
              n: data.answeredOn,
              of: data.days,
            })
          }}
        </p>
        <Papers :papers="data.papers" />
        <p class="row small quiet">
          {{ $t(data.named ? 'requests.isNamed' : 'requests.isUnnamed') }}
          <button v-if="mayName" type="button" class="link" data-testid="request-name" @click="naming.submit">
            {{ $t(data.named ? 'requests.hideName' : 'requests.showName') }}
          </button>
        </p>
        <RefusalNote :refusal="naming.refusal.value" />
      </section>
    </template>
  </div>
</template>
