<script setup lang="ts">
import { nextTick, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { DutyPolicy } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import { FIGURES, MONTHS } from './cells'

/** The next version of the list of duties. */
const props = defineProps<{ latest: DutyPolicy; reload: () => Promise<void> }>()
const emit = defineEmits<{ close: [] }>()
const { t, say, yearMonth } = useFormat()
const [year, month] = toField(serverNow()).split('-').map(Number) as [number, number]
const starts = Array.from({ length: 13 }, (_, ahead) =>
  new Date(Date.UTC(year, month + ahead)).toISOString().slice(0, 10),
)
const edit = useEdit(
  {
    ...fieldsUnder('year.policy', Object.keys(FIGURES) as (keyof typeof FIGURES)[]),
    duties: [
      'year.policy.change',
      (all: DutyPolicy['duties']) =>
        all.map((it) => [
          it.zh,
          it.en,
          t(`year.every.${it.cycle}`),
          it.measured ? t('year.policy.measured') : '',
        ]),
    ],
  },
  async () => {
    await props.reload()
    await nextTick()
    return props.latest
  },
)
const form = ref(edit.begin({ ...props.latest, since: starts[0]!, source: '' }))

async function save() {
  await edit.save(form.value, (values) => post('/api/duty-policy', values)).finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('year.policy.change')"
    :confirm="t('year.unseen.save')"
    testid="duty-policy-save"
    :run="save"
    @close="emit('close')"
  >
    <ul class="list">
      <li v-for="(it, at) in form.duties" :key="it.id || at" class="stack">
        <b v-if="it.id">{{ say(it) }}</b>
        <template v-else>
          <Field
            v-model="it.zh"
            :label="t('year.policy.zh')"
            limit="DutyRule.zh"
            minlength="2"
            testid="duty-name"
          />
          <Field v-model="it.en" :label="t('year.policy.en')" limit="DutyRule.en" optional />
        </template>
        <div class="row">
          <select
            v-if="it.id !== 'dues' && it.id !== 'election'"
            v-model="it.cycle"
            class="input"
            :aria-label="t('year.policy.cycle')"
          >
            <option v-for="(_, cycle) in MONTHS" :key="cycle" :value="cycle">
              {{ t(`year.every.${cycle}`) }}
            </option>
          </select>
          <label class="choice">
            <input v-model="it.measured" type="checkbox" /><span>{{ t('year.policy.measured') }}</span>
          </label>
          <button
            v-if="!it.id || it.id.startsWith('added-')"
            type="button"
            class="button bare slim"
            @click="form.duties.splice(at, 1)"
          >
            {{ t('year.policy.remove') }}
          </button>
        </div>
      </li>
    </ul>
    <button
      type="button"
      class="button"
      data-testid="duty-add"
      @click="form.duties.push({ id: '', zh: '', en: '', cycle: 'quarter', measured: true })"
    >
      {{ t('year.policy.add') }}
    </button>
    <p class="small quiet">{{ t('year.policy.added') }}</p>
    <Field
      v-for="([min, max], figure) in FIGURES"
      :key="figure"
      v-model="form[figure]"
      :label="t(`year.policy.${figure}`)"
      type="number"
      :min="min"
      :max="max"
    />
    <Field v-model="form.since" :label="t('year.policy.start')" optional>
      <option v-for="it in starts" :key="it" :value="it">{{ yearMonth(it.slice(0, 7)) }}</option>
    </Field>
    <Field
      v-model="form.source"
      :label="t('year.policy.source')"
      limit="SetDutyPolicy.source"
      testid="duty-source"
    />
  </FormSheet>
</template>

<style scoped>
.row > select {
  width: auto;
}
</style>
