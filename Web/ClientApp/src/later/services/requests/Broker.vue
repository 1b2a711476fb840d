<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { BrokerView, CasePartyView, CaseView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import Approval from './Approval.vue'
import CallSheet from './CallSheet.vue'
import Contacts from './Contacts.vue'
import SendParts from './SendParts.vue'

/** For the officer who coordinates a request: send its parts, enter what came by phone, and answer once all agree. */
const props = defineProps<{ view: CaseView; broker: BrokerView; named: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const { id } = props.view.summary
const parts = computed(() => props.view.summary.parts.filter((it) => it.outcome !== 'dropped'))
const contactsOf = (part: CasePartyView) =>
  props.broker.agencies.find((it) => it.id === part.side)?.contacts ?? []
const more = ref(false)
const calling = ref<CasePartyView>()
const dropping = ref<{ part: CasePartyView; reason: string }>()

function done() {
  more.value = false
  calling.value = dropping.value = undefined
  emit('changed')
}
async function drop() {
  const { part, reason } = dropping.value!
  await post('/api/service-requests/{id}/drop', { agency: part.side, reason }, { id })
  done()
}
</script>

<template>
  <Approval
    v-if="broker.allAgree && parts.some((it) => it.outcome?.startsWith('yes'))"
    :view="view"
    @done="done"
  />
  <section v-if="parts.length || broker.agencies.length" class="card stack" data-testid="broker">
    <h2>{{ $t('requests.broker.title') }}</h2>
    <ul v-if="parts.length" class="list">
      <li v-for="it in parts" :key="it.side" class="row part" data-testid="broker-part">
        <div>
          <b>{{ it.name }}</b>
          <Contacts :contacts="contactsOf(it)" />
        </div>
        <div class="row">
          <button type="button" class="button slim" data-testid="part-call" @click="calling = it">
            {{ $t('requests.call.title') }}
          </button>
          <button
            v-if="broker.droppable.includes(it.side)"
            type="button"
            class="button slim"
            data-testid="part-drop"
            @click="dropping = { part: it, reason: '' }"
          >
            {{ $t('requests.broker.drop') }}
          </button>
        </div>
      </li>
    </ul>
    <SendParts
      v-if="more || !view.summary.parts.length"
      :view="view"
      :broker="broker"
      :named="named"
      @done="done"
    />
    <button v-else type="button" class="button" data-testid="parts-more" @click="more = true">
      {{ $t('requests.broker.more') }}
    </button>
    <CallSheet
      v-if="calling"
      :id="id"
      :part="calling"
      :contacts="contactsOf(calling)"
      @done="done"
      @close="calling = undefined"
    />
    <FormSheet
      v-if="dropping"
      :title="dropping.part.name"
      :confirm="$t('requests.broker.drop')"
      testid="drop-send"
      :run="drop"
      @close="dropping = undefined"
    >
      <Field
        v-model="dropping.reason"
        :label="$t('requests.broker.why')"
        limit="DropPart.reason"
        :hint="$t('requests.notAgencies')"
        testid="drop-reason"
      />
    </FormSheet>
  </section>
</template>

<style scoped>
.part {
  justify-content: space-between;
}
</style>
