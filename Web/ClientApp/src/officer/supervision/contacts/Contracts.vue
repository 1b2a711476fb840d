<script setup lang="ts">
import { ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { usePages } from '@/member/supervision/selections/usePages'
import { get, post } from '@/shared/api/http'
import type { ContractLine } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import FileButton from './FileButton.vue'
import FilingRow from './FilingRow.vue'
import PolicyCard from './PolicyCard.vue'

/** Filed changes of the reader's own contract, and of those of the secretaries below. */
const { t } = useFormat()
const mayFile = ref(false)
const list = usePages(async (skip) => {
  const page = await get('/api/contract-filings', { skip })
  mayFile.value = page.mayFile
  return page.lines
})
useNotice(['contact'], list.load)
const text = ref('')

const whoOf = (it: ContractLine) => `${it.nodeName} ${it.secretary ?? it.filing.named}`
const byOf = ({ enterprise, contact }: ContractLine) =>
  t(contact ? 'contacts.contracts.byContact' : 'contacts.contracts.bySecretary', { enterprise, contact })
const answer = (id: string, objects: boolean) => () =>
  post('/api/contract-filings/{id}/answer', { objects, text: text.value }, { id })
</script>

<template>
  <ListPage
    :lead="t('contacts.contracts.lead')"
    :list="list"
    :empty="t('contacts.contracts.none')"
    :more="t('act.more')"
  >
    <template #filters>
      <div v-if="mayFile" class="row"><FileButton @done="list.load" /></div>
    </template>
    <template #default="{ items }">
      <ul class="card list">
        <FilingRow
          v-for="it in items"
          :key="it.filing.id"
          :filing="it.filing"
          :who="whoOf(it)"
          :by="byOf(it)"
          :answered-by="it.answeredBy"
          :mine="it.mayAnswer"
        >
          <p v-if="!it.secretary" class="small quiet">
            {{ t(it.isOwn ? 'contacts.contracts.notSecretary' : 'contacts.contracts.noSecretary') }}
          </p>
          <AmendmentList :lines="it.amendments" />
          <div v-if="it.mayReopen" class="row">
            <AmendButton
              kind="contractAnswer"
              :run="(asked) => post('/api/contract-filings/{id}/reopen', asked, { id: it.filing.id })"
              @done="list.load"
            />
          </div>
          <div v-if="it.mayAnswer" class="row">
            <ActButton
              v-for="act in ['acknowledge', 'object']"
              :key="act"
              :label="t(`contacts.contracts.${act}`)"
              :testid="act"
              :run="answer(it.filing.id, act === 'object')"
              @open="text = ''"
              @done="list.load"
            >
              <Field
                v-model="text"
                :label="t(`contacts.contracts.${act}Text`)"
                limit="ContractChange.text"
                testid="text"
                :optional="act !== 'object'"
              />
              <p v-if="it.contact" class="small quiet">{{ t('contacts.contracts.contactReads') }}</p>
            </ActButton>
          </div>
        </FilingRow>
      </ul>
    </template>
    <template #below><PolicyCard /></template>
  </ListPage>
</template>
