<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { AgencyContact, AgencyView, ChangeAgency, OfferedService } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useEdit } from '@/shared/forms/edits/useEdit'
import ContactSheet from './ContactSheet.vue'
import LinkSheet from './LinkSheet.vue'
import ServiceSheet from './ServiceSheet.vue'

/** One entry of the directory, with its services and contacts. */
const props = defineProps<{ agency: AgencyView; others: AgencyView[]; isFirst: boolean; isNew: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const { t, date } = useFormat()
const { id } = props.agency
const sheet = shallowRef<
  | { is: 'service'; service?: OfferedService }
  | { is: 'contact'; contact?: AgencyContact }
  | { is: 'link'; contact: AgencyContact }
  | { is: 'rename' | 'remove' }
>()
const edit = useEdit({ name: 'agencies.name' })
const name = ref(props.agency.name)

function open(is: 'service' | 'contact' | 'rename' | 'remove') {
  name.value = edit.begin(props.agency).name
  sheet.value = { is }
}
function done() {
  sheet.value = undefined
  emit('changed')
}
const change = (asked: Omit<ChangeAgency, 'requestId'>) => async () => {
  await post('/api/agencies/{id}', asked, { id })
  done()
}
const { refusal, submit: moveUp } = useCommand(change({ movesUp: true }))
const rename = () =>
  edit
    .save({ name: name.value }, (values, was) => post('/api/agencies/{id}', { ...values, was }, { id }))
    .then(done)
</script>

<template>
  <details class="fold" :open="isNew" data-testid="kept-agency">
    <summary>
      {{ agency.name }}
      <span v-if="agency.kind !== 'agency'" class="tag">{{ t(`requests.kinds.${agency.kind}`) }}</span>
    </summary>
    <div class="stack body">
      <ul class="list">
        <li v-for="service in agency.services" :key="service.id" class="spread">
          <div>
            <b>{{ service.name }}</b>
            <p class="small quiet">{{ t('requests.usual', { n: service.usualDays }) }}</p>
          </div>
          <button type="button" class="button slim" @click="sheet = { is: 'service', service }">
            {{ t('agencies.edit') }}
          </button>
        </li>
        <li v-for="contact in agency.contacts" :key="contact.id" class="row contact">
          <div>
            <b>{{ contact.name }}</b> {{ contact.phone }}
            <p v-if="agency.kind !== 'unit'" class="small quiet">
              {{
                contact.linkedAt
                  ? t('agencies.link.since', { day: date(contact.linkedAt), until: date(contact.linkUntil!) })
                  : t('agencies.link.none')
              }}
            </p>
          </div>
          <div class="row">
            <button
              v-if="agency.kind !== 'unit'"
              type="button"
              class="button slim"
              data-testid="contact-link"
              @click="sheet = { is: 'link', contact }"
            >
              {{ t('agencies.link.title') }}
            </button>
            <button type="button" class="button slim" @click="sheet = { is: 'contact', contact }">
              {{ t('agencies.edit') }}
            </button>
          </div>
        </li>
      </ul>
      <div class="row">
        <button
          v-for="is in ['service', 'contact', 'rename', 'remove'] as const"
          :key="is"
          type="button"
          class="button soft slim"
          :data-testid="`agency-${is}`"
          @click="open(is)"
        >
          {{ t(`agencies.do.${is}`) }}
        </button>
        <button v-if="!isFirst" type="button" class="button soft slim" @click="moveUp">
          {{ t('agencies.do.up') }}
        </button>
      </div>
      <RefusalNote :refusal="refusal" />
    </div>
    <ServiceSheet
      v-if="sheet?.is === 'service'"
      :agency="agency"
      :service="sheet.service"
      :others="others"
      @close="done"
    />
    <ContactSheet v-else-if="sheet?.is === 'contact'" :agency="id" :contact="sheet.contact" @close="done" />
    <LinkSheet v-else-if="sheet?.is === 'link'" :agency="id" :contact="sheet.contact" @close="done" />
    <FormSheet
      v-else-if="sheet"
      :title="agency.name"
      :confirm="t(`agencies.do.${sheet.is}`)"
      testid="agency-change"
      :run="sheet.is === 'remove' ? change({ removed: true }) : rename"
      @close="sheet = undefined"
    >
      <p v-if="sheet.is === 'remove'" class="quiet">{{ t('agencies.removeAsk') }}</p>
      <Field v-else v-model="name" :label="t('agencies.name')" limit="ChangeAgency.name" />
    </FormSheet>
  </details>
</template>

<style scoped>
.body {
  padding-block: 8px 16px;
}
.contact {
  justify-content: space-between;
}
</style>
