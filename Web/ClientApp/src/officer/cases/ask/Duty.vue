<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { DeskHours, DeskRota } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { useEdit } from '@/shared/forms/edits/useEdit'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'

/** When the whole desk is alerted of a question, and who is outside those hours. */
const { t, date } = useFormat()
const { data, refusal, load } = useGet('/api/desk-duty')
const rota = ref<{ desk: DeskRota; officers: string[] }>()
const edit = useEdit({
  officers: [
    'ask.duty.rota',
    (ids: string[]) => ids.map((id) => nameOf(rota.value?.desk.officers.find((it) => it.member === id))),
  ],
})
const hours = ref<DeskHours & { starts: string; source: string }>()
const span = ({ opens, closes }: DeskHours) => t('ask.duty.span', { opens, closes })

async function save() {
  await (rota.value
    ? edit.save({ officers: rota.value.officers }, (values, was) =>
        post('/api/nodes/{id}/desk-rota', { ...values, was }, { id: rota.value!.desk.node }),
      )
    : post('/api/desk-duty/hours', hours.value!))
  rota.value = hours.value = undefined
  await load()
}
</script>

<template>
  <div class="page narrow stack">
    <header class="stack">
      <PageTitle />
      <p class="quiet">{{ t('ask.duty.lead') }}</p>
    </header>
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="4" />
    <template v-else>
      <section v-for="desk in data.desks" :key="desk.node" class="card stack" data-testid="desk-rota">
        <div class="spread">
          <h2>{{ desk.nodeName }}</h2>
          <button
            v-if="desk.maySet"
            type="button"
            class="button slim"
            data-testid="rota-set"
            @click="rota = edit.begin({ desk, officers: [...new Set(desk.weeks.map((it) => it.member))] })"
          >
            {{ t('ask.duty.rota') }}
          </button>
        </div>
        <p v-if="!desk.weeks.length">{{ t('ask.duty.noRota', { name: nameOf(desk.officers[0]) }) }}</p>
        <ol v-else class="list">
          <li v-for="it in desk.weeks" :key="it.monday" class="spread">
            <span class="quiet">{{ t('ask.duty.week', { day: date(it.monday) }) }}</span>
            <b><PersonName :of="it" /></b>
          </li>
        </ol>
      </section>
      <section class="card stack">
        <div class="spread">
          <h2>{{ t('ask.duty.hours') }}</h2>
          <button
            v-if="data.maySetHours"
            type="button"
            class="button slim"
            @click="hours = { ...data.hours, starts: '', source: '' }"
          >
            {{ t('ask.duty.change') }}
          </button>
        </div>
        <p>{{ span(data.hours) }}</p>
        <p v-for="it in data.versions" :key="it.version" class="small quiet">
          {{
            t('ask.duty.version', {
              day: date(it.starts),
              span: span(it),
              name: it.setByName,
              source: it.source,
            })
          }}
        </p>
        <p v-if="!data.maySetHours" class="small quiet">{{ t('ask.duty.setBy') }}</p>
      </section>
    </template>
    <FormSheet
      v-if="rota"
      :title="t('ask.duty.rota')"
      :confirm="t('act.save')"
      testid="rota-save"
      :run="save"
      @close="rota = undefined"
    >
      <p class="quiet">{{ t('ask.duty.rotaLead') }}</p>
      <div class="choices">
        <label v-for="it in rota.desk.officers" :key="it.member" class="choice">
          <input v-model="rota.officers" type="checkbox" :value="it.member" />
          <span>{{ rota.officers.indexOf(it.member) + 1 || '' }} {{ nameOf(it) }}</span>
        </label>
      </div>
    </FormSheet>
    <FormSheet
      v-if="hours"
      :title="t('ask.duty.hours')"
      :confirm="t('act.save')"
      testid="hours-save"
      :run="save"
      @close="hours = undefined"
    >
      <Field
        v-for="it in ['opens', 'closes'] as const"
        :key="it"
        v-model="hours[it]"
        :label="t(`ask.duty.${it}`)"
        type="number"
        min="0"
        max="24"
      />
      <Field
        v-for="it in ['starts', 'source'] as const"
        :key="it"
        v-model="hours[it]"
        :label="t(`ask.duty.${it}`)"
        limit="SetDeskHours.source"
        :type="it === 'starts' ? 'date' : 'text'"
      />
    </FormSheet>
  </div>
</template>
