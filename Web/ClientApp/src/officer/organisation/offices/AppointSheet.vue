<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import NoteField from '@/member/elections/NoteField.vue'
import { appoint, type MemberLine, type Offices } from '@/member/organisation/rights/api'
import OtherCause from '@/officer/supervision/contacts/OtherCause.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { nameOf } from '@/shared/pages/people'
import PersonPicker from './PersonPicker.vue'
import TermFields from './TermFields.vue'

/** Appoints somebody to a post for a term. A new secretary takes the place of the present one. */
const props = defineProps<{ offices: Offices; post?: string }>()
const emit = defineEmits<{ close: []; done: [] }>()
const EXPLAINED = ['clerk', 'disciplineSecretary']
const { t, term } = useFormat()
const isTaken = (post: string) => post === 'secretary' && props.offices.running.some((it) => it.role === post)
// Unless it is asked for, the form does not begin with replacing somebody.
const role = ref(
  props.offices.may.find((it) => (props.post ? it === props.post : !isTaken(it))) ?? props.offices.may[0],
)
const years = ref(3)
const beganOn = ref('')
const otherCause = ref(false)
const reason = ref('')
const sendsIn = ref(false)
const from = computed(() => (sendsIn.value && props.offices.sendsFrom) || props.offices.node)
const person = shallowRef<MemberLine>()
const replaced = computed(() =>
  role.value === 'secretary' ? props.offices.running.find((it) => it.role === 'secretary') : undefined,
)
const action = computed(() => t(replaced.value ? 'offices.replace' : 'offices.appoint'))

async function submit() {
  await appoint(props.offices.node, {
    member: person.value!.member,
    role: role.value!,
    years: years.value,
    reason: reason.value,
    beganOn: beganOn.value || undefined,
    replaces: replaced.value?.member,
    otherCause: otherCause.value || undefined,
  })
  emit('done')
  emit('close')
}
</script>

<template>
  <FormSheet :title="action" :confirm="action" testid="appoint-confirm" :run="submit" @close="emit('close')">
    <p class="quiet">{{ offices.name }}</p>
    <Field v-model="role" :label="t('offices.role')" optional testid="appoint-role">
      <option v-for="it in offices.may" :key="it" :value="it">{{ term('role', it) }}</option>
    </Field>
    <p v-if="role && EXPLAINED.includes(role)" class="small quiet">{{ t(`offices.about.${role}`) }}</p>
    <p v-if="replaced" role="status" data-testid="appoint-replaces">
      {{ t('offices.replaces', { name: nameOf(replaced) }) }}
    </p>
    <div v-if="offices.sendsFrom" class="choices" role="group" :aria-label="t('offices.person')">
      <label v-for="it in [false, true]" :key="`${it}`" class="choice">
        <input v-model="sendsIn" type="radio" name="from" :value="it" :data-testid="`appoint-sent-${it}`" />
        <span>{{ t(it ? 'offices.sendIn' : 'offices.fromHere') }}</span>
      </label>
    </div>
    <p v-if="sendsIn" class="small quiet">{{ t('offices.sendInLine') }}</p>
    <PersonPicker :key="from" v-model="person" :node="from" />
    <TermFields v-model:years="years" v-model:began-on="beganOn" />
    <NoteField
      v-if="role && offices.needReason.includes(role)"
      v-model="reason"
      :label="t('offices.whyAppoint')"
      required
    />
    <OtherCause v-if="replaced" v-model="otherCause" />
  </FormSheet>
</template>
