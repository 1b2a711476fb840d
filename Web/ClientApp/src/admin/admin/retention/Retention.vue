<script setup lang="ts">
import { ref } from 'vue'
import AdminPage from '@/admin/admin/AdminPage.vue'
import { post } from '@/shared/api/http'
import type { KeptLine } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import { useGet } from '@/shared/reading/useGet'
import { useEdit } from '@/shared/forms/edits/useEdit'
import HeldData from './HeldData.vue'

/** For each kind of data: how long it is kept, since when there is some, and what the next run deletes. */
const DAYS = { days: 1, months: 30, years: 365 }
const { t, count, date, dayClock } = useFormat()
const { data, refusal, load } = useGet('/api/admin/retention')
const form = ref<{ line: KeptLine; days: number; reason: string }>()
const period = ({ kept }: KeptLine) => t(`retention.${kept.unit}`, { n: kept.count })
const edit = useEdit({
  days: [() => t(`retention.kinds.${form.value!.line.kind}`), (n: number) => t('retention.days', { n })],
  reason: 'retention.reason',
})
function open(line: KeptLine) {
  const { days } = edit.begin({ days: line.kept.count * DAYS[line.kept.unit], reason: line.changed?.reason })
  form.value = { line, days, reason: '' }
}
async function save() {
  const { line, days, reason } = form.value!
  await edit.save({ kind: line.kind, days, reason }, (values, was) =>
    post('/api/admin/retention', { ...values, was }),
  )
  await load()
  form.value = undefined
}
</script>

<template>
  <AdminPage :lead="t('retention.lead')" :data="data" :refusal="refusal" @reload="load">
    <HeldData v-if="data?.unusual.length" :held="data.unusual" why="unusual" @confirmed="load" />
    <HeldData v-if="data?.held.length" :held="data.held" why="held" @confirmed="load" />
    <section v-if="data" class="card stack">
      <p>
        {{
          data.nextAt > serverNow() ? t('retention.next', { at: dayClock(data.nextAt) }) : t('retention.soon')
        }}
        <span v-if="data.last" class="quiet">{{
          t('retention.last', { at: dayClock(data.last.endedAt), n: count(data.last.deleted) })
        }}</span>
      </p>
      <ul class="list" data-testid="retention">
        <li v-for="it in data.kinds" :key="it.kind">
          <p class="spread">
            <b>{{ t(`retention.kinds.${it.kind}`) }}</b>
            <span class="period">
              {{ period(it) }}
              <button v-if="it.range" type="button" class="link" @click="open(it)">
                {{ t('retention.change') }}<span class="sr-only">{{ t(`retention.kinds.${it.kind}`) }}</span>
              </button>
            </span>
          </p>
          <p class="small">
            {{ it.since ? t('retention.since', { day: date(it.since) }) : t('retention.empty') }}
            <span v-if="data.unusual.some(({ kind }) => kind === it.kind)" class="due">{{
              t('retention.unusual.title')
            }}</span>
            <span v-else-if="it.due" class="due">{{
              t(it.kind === 'attendance' || it.kind === 'roomText' ? 'retention.dueRooms' : 'retention.due', {
                n: count(it.due),
              })
            }}</span>
            <template v-else-if="it.since">{{ t('retention.nothingDue') }}</template>
          </p>
          <p class="small quiet">
            {{ t(`retention.notes.${it.kind}`) }}
            {{
              it.changed && t('retention.changed', { day: date(it.changed.at), reason: it.changed.reason })
            }}
          </p>
        </li>
        <li>
          <p class="spread">
            <b>{{ t('retention.records') }}</b>
            <span class="period">{{ t('retention.forever') }}</span>
          </p>
          <p v-for="it in data.audit" :key="it.kind" class="small quiet">
            {{ t('retention.audit', { kind: it.kind, n: count(it.days) }) }}
          </p>
        </li>
      </ul>
    </section>
    <FormSheet
      v-if="form"
      :title="t(`retention.kinds.${form.line.kind}`)"
      :confirm="t('act.save')"
      testid="retention-save"
      :run="save"
      @close="form = undefined"
    >
      <p class="quiet">{{ t('retention.warning') }}</p>
      <Field
        v-model="form.days"
        :label="t('retention.howLong', { least: form.line.range!.least, most: form.line.range!.most })"
        type="number"
        :min="form.line.range!.least"
        :max="form.line.range!.most"
      />
      <Field v-model="form.reason" :label="t('retention.reason')" limit="SetRetention.reason" />
    </FormSheet>
  </AdminPage>
</template>

<style scoped>
.period {
  flex: none;
}
.due {
  color: var(--ochre);
}
</style>
