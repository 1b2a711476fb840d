<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { Role, YearPeopleView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { nameOf } from '@/shared/pages/people'
import { noDays, sentDays } from './past'
import PastDays from './PastDays.vue'

/** A post that somebody has given up. */
const props = defineProps<{ view: YearPeopleView }>()
const emit = defineEmits<{ done: [] }>()
const ROLES: Role[] = ['secretary', 'deputy', 'organisation', 'publicity', 'discipline', 'committeeMember']
const { t, term } = useFormat()
const posts = computed<{ role: Role; group?: string; label: string }[]>(() => [
  ...ROLES.map((role) => ({ role, label: term('role', role) })),
  ...props.view.groups.map((it) => ({
    role: 'groupLeader' as const,
    group: it.id,
    label: `${it.name} · ${term('role', 'groupLeader')}`,
  })),
])
const [member, chosen, days] = [ref(''), ref(0), ref(noDays())]

function begin(): void {
  member.value = ''
  days.value = noDays()
}

function save(): Promise<unknown> {
  const { role, group } = posts.value[chosen.value]!
  const { firstDay, lastDay } = sentDays(days.value)
  return post(
    '/api/nodes/{id}/past-posts',
    { member: member.value, role, group, firstDay, lastDay },
    { id: props.view.node },
  )
}
</script>

<template>
  <ActButton
    :label="t('yearend.people.ways.post')"
    :confirm="t('act.save')"
    testid="past-post"
    :run="save"
    @open="begin"
    @done="emit('done')"
  >
    <p class="small quiet">{{ t('yearend.people.postHint') }}</p>
    <Field v-model="member" :label="t('yearend.people.who')" testid="past-member">
      <option v-for="it in view.people" :key="it.member" :value="it.member">{{ nameOf(it) }}</option>
    </Field>
    <Field v-model="chosen" :label="t('yearend.people.post')" optional testid="past-role">
      <option v-for="(it, at) in posts" :key="at" :value="at">{{ it.label }}</option>
    </Field>
    <PastDays v-model="days" first="began" last="ended" />
  </ActButton>
</template>
