<script setup lang="ts">
import { reactive, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { EndReason, YearPeopleView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { nameOf } from '@/shared/pages/people'
import { noDays, sentDays } from './past'
import PastDays from './PastDays.vue'

/** Somebody left before Hub, was away for a time, or came from a sister branch. */
const props = defineProps<{ way: 'left' | 'returned' | 'came'; view: YearPeopleView }>()
const emit = defineEmits<{ done: [] }>()
const REASONS: EndReason[] = [
  'transferredOut',
  'deceased',
  'resigned',
  'struckOff',
  'expelled',
  'suspended',
  'other',
]
const BLANK = {
  member: '',
  name: '',
  elsewhere: '',
  group: '',
  why: 'transferredOut' as EndReason,
  namesake: false,
}
const { t } = useFormat()
const form = reactive({ ...BLANK })
const days = ref(noDays())

function begin(): void {
  Object.assign(form, BLANK)
  days.value = noDays()
}

const save = (): Promise<unknown> =>
  post(
    '/api/nodes/{id}/past-stays',
    {
      ...form,
      ...sentDays(days.value),
      member: form.member || undefined,
      elsewhere: form.elsewhere || undefined,
      group: form.group || undefined,
    },
    { id: props.view.node },
  )
</script>

<template>
  <ActButton
    :label="t(`yearend.people.ways.${way}`)"
    :confirm="t('act.save')"
    :testid="`past-${way}`"
    :run="save"
    @open="begin"
    @done="emit('done')"
  >
    <template v-if="way === 'left'">
      <Field
        v-model="form.name"
        :label="t('yearend.people.name')"
        limit="EnterPastStay.name"
        :hint="t('yearend.people.nameHint')"
        testid="past-name"
      />
      <label v-if="form.name" class="row tick">
        <input v-model="form.namesake" type="checkbox" data-testid="past-namesake" />{{
          t('yearend.people.namesake')
        }}
      </label>
    </template>
    <Field v-else v-model="form.member" :label="t('yearend.people.who')" testid="past-member">
      <option v-for="it in view.people" :key="it.member" :value="it.member">{{ nameOf(it) }}</option>
    </Field>
    <Field
      v-if="way !== 'returned' && view.sisters.length"
      v-model="form.elsewhere"
      :label="t(`yearend.people.${way === 'left' ? 'to' : 'from'}`)"
      :optional="way !== 'came'"
      testid="past-elsewhere"
    >
      <option v-if="way === 'left'" value="">{{ t('yearend.people.outside') }}</option>
      <option v-for="it in view.sisters" :key="it.id" :value="it.id">{{ it.name }}</option>
    </Field>
    <Field
      v-if="way === 'left' && !form.elsewhere"
      v-model="form.why"
      :label="t('yearend.people.why')"
      optional
      testid="past-why"
    >
      <option v-for="it in REASONS" :key="it" :value="it">{{ t(`roll.why.${it}`) }}</option>
    </Field>
    <PastDays
      v-model="days"
      :first="way === 'came' ? 'cameThere' : 'came'"
      :last="way === 'came' ? 'leftThere' : 'left'"
      :next="way === 'returned' ? 'back' : way === 'came' || form.elsewhere ? 'next' : undefined"
      :needs-next="way === 'returned'"
    />
    <Field
      v-if="way !== 'came' && view.groups.length"
      v-model="form.group"
      :label="t('yearend.people.group')"
      optional
      testid="past-group"
    >
      <option value="">{{ t('yearend.people.noGroup') }}</option>
      <option v-for="it in view.groups" :key="it.id" :value="it.id">{{ it.name }}</option>
    </Field>
  </ActButton>
</template>

<style scoped>
.tick {
  min-height: 2.75rem;
}
</style>
