<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { MemberLine, RosterOutcome } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { nameOf } from '@/shared/pages/people'
import AssignGroup from './AssignGroup.vue'
import EndMembership from './EndMembership.vue'
import MergeMembers from './MergeMembers.vue'

/** What can be done with the chosen people. */
const props = defineProps<{
  people: MemberLine[]
  /** Their branch, where they have one in common. */
  branch?: string
}>()
const emit = defineEmits<{ done: [outcome: RosterOutcome] }>()
const MAX_NAMED = 10
const { t } = useFormat()
const router = useRouter()
const reason = ref('')
const members = computed(() => props.people.map((it) => it.member))
const names = computed(() => {
  const named = props.people.slice(0, MAX_NAMED).map(nameOf).join(t('members.separator'))
  return props.people.length > MAX_NAMED
    ? t('members.andMore', { names: named, n: props.people.length })
    : named
})

async function remove() {
  emit('done', await post('/api/roster/remove', { members: members.value, reason: reason.value }))
}
</script>

<template>
  <div class="row">
    <slot />
    <AssignGroup
      v-if="branch"
      :branch="branch"
      :members="members"
      :names="names"
      @done="emit('done', $event)"
    />
    <EndMembership
      :members="members"
      :names="names"
      @done="emit('done', $event)"
      @transferred="router.push(`/transfer/${$event}`)"
    />
    <MergeMembers v-if="people.length === 2" :pair="people" @done="emit('done', $event)" />
    <ActButton :label="t('members.remove.open')" testid="roster-remove" :run="remove" @open="reason = ''">
      <p>{{ names }}</p>
      <Field v-model="reason" :label="t('roll.reason')" limit="RemoveMembers.reason" testid="remove-reason" />
      <p class="small quiet">{{ t('members.remove.effect') }}</p>
    </ActButton>
  </div>
</template>
