<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { Target } from '@/member/registry/transfer/api'
import TargetPicker from '@/member/registry/transfer/TargetPicker.vue'
import { post } from '@/shared/api/http'
import type { EndReason, RosterOutcome } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { today } from './today'

/** Records that a membership has ended, or sends off a transfer to another branch of this hub on somebody's behalf. */
const props = defineProps<{ members: string[]; names: string }>()
const emit = defineEmits<{ done: [outcome: RosterOutcome]; transferred: [id: string] }>()
const REASONS: EndReason[] = [
  'transferredOut',
  'deceased',
  'resigned',
  'struckOff',
  'expelled',
  'suspended',
  'other',
]
const why = ref<EndReason | 'inside'>('transferredOut')
const day = ref('')
const reason = ref('')
const target = shallowRef<Target>()

function begin() {
  why.value = 'transferredOut'
  day.value = today()
  reason.value = ''
  target.value = undefined
}
async function end() {
  const { members } = props
  if (why.value === 'inside') {
    const asked = { target: target.value!.id, reason: 'other', note: reason.value } as const
    const { id } = await post('/api/members/{id}/transfer', asked, { id: members[0]! })
    emit('transferred', id)
  } else {
    emit(
      'done',
      await post('/api/roster/end', {
        members,
        why: why.value,
        day: day.value,
        reason: reason.value,
      }),
    )
  }
}
</script>

<template>
  <ActButton
    :label="$t('members.end.open')"
    :confirm="$t('members.end.send')"
    testid="roster-end"
    :blocked="why === 'inside' && !target"
    :run="end"
    @open="begin"
  >
    <p>{{ names }}</p>
    <Field v-model="why" :label="$t('members.end.why')" optional testid="end-why">
      <option v-for="it in REASONS" :key="it" :value="it">{{ $t(`roll.why.${it}`) }}</option>
      <option v-if="members.length === 1" value="inside">{{ $t('members.end.inside') }}</option>
    </Field>
    <template v-if="why === 'inside'">
      <p v-if="target" class="spread">
        <strong>{{ target.name }}</strong>
        <button type="button" class="link" @click="target = undefined">
          {{ $t('members.end.another') }}
        </button>
      </p>
      <TargetPicker v-else @chosen="target = $event" />
    </template>
    <Field v-else v-model="day" :label="$t('members.end.day')" type="date" :max="today()" testid="end-day" />
    <Field
      v-model="reason"
      :label="
        $t(
          why === 'other'
            ? 'roll.reason'
            : why === 'transferredOut'
              ? 'members.end.where'
              : 'members.end.note',
        )
      "
      limit="EndMemberships.reason"
      testid="end-reason"
      :optional="why !== 'other'"
    />
    <p class="small quiet">{{ $t(why === 'inside' ? 'members.end.insideEffect' : 'members.end.effect') }}</p>
  </ActButton>
</template>
