<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import NoteField from '@/member/elections/NoteField.vue'
import { appoint, type MemberLine, type Offices } from '@/member/organisation/rights/api'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import PersonPicker from './PersonPicker.vue'

/** Appoints somebody to a post for a term. */
const props = defineProps<{ offices: Offices; post?: string }>()
const emit = defineEmits<{ close: []; done: [] }>()
const TERMS = [3, 5]
const { t, term } = useFormat()
const role = ref(props.offices.may.find((it) => it === props.post) ?? props.offices.may[0])
const years = ref(3)
const reason = ref('')
const sendsIn = ref(false)
const from = computed(() => (sendsIn.value && props.offices.sendsFrom) || props.offices.node)
const person = shallowRef<MemberLine>()

async function submit(requestId: string) {
  await appoint(props.offices.node, {
    requestId,
    member: person.value!.member,
    role: role.value!,
    years: years.value,
    reason: reason.value,
  })
  emit('done')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('offices.appoint')"
    :confirm="t('offices.appoint')"
    testid="appoint-confirm"
    foot="wide"
    :run="submit"
    @close="emit('close')"
  >
    <p class="quiet">{{ offices.name }}</p>
    <div class="field">
      <label for="appoint-role">{{ t('offices.role') }}</label>
      <select id="appoint-role" v-model="role" class="input" data-testid="appoint-role">
        <option v-for="it in offices.may" :key="it" :value="it">{{ term('role', it) }}</option>
      </select>
    </div>
    <div v-if="offices.sendsFrom" class="choices" role="group" :aria-label="t('offices.person')">
      <label v-for="it in [false, true]" :key="`${it}`" class="choice">
        <input v-model="sendsIn" type="radio" name="from" :value="it" :data-testid="`appoint-sent-${it}`" />
        <span>{{ t(it ? 'offices.sendIn' : 'offices.fromHere') }}</span>
      </label>
    </div>
    <p v-if="sendsIn" class="small quiet">{{ t('offices.sendInLine') }}</p>
    <PersonPicker :key="from" v-model="person" :node="from" />
    <div class="choices" role="group" :aria-label="t('offices.term')">
      <label v-for="it in TERMS" :key="it" class="choice">
        <input v-model="years" type="radio" name="years" :value="it" :data-testid="`appoint-years-${it}`" />
        <span>{{ t('offices.years', { n: it }) }}</span>
      </label>
    </div>
    <NoteField
      v-if="role && offices.needReason.includes(role)"
      v-model="reason"
      :label="t('offices.whyAppoint')"
      required
    />
  </FormSheet>
</template>
