<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import Field from '@/shared/forms/Field.vue'
import { onlyChanged } from '@/shared/forms/edits/values'
import type { Category, MemberFileView, Relation, RosterOutcome } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import ActButton from '@/shared/pages/ActButton.vue'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import { nameOf } from '@/shared/pages/people'
import { today } from './today'

/** Edits a person in place. Only what differs is sent, so another officer's edit of another field survives. */
const props = defineProps<{ file: MemberFileView }>()
const emit = defineEmits<{ done: [outcome: RosterOutcome] }>()
const { t, term } = useFormat()
const CATEGORIES: Category[] = [
  'full',
  'probationary',
  'disciplined',
  'candidate',
  'activist',
  'applicant',
  'guest',
]
const RELATIONS: Relation[] = ['registered', 'temporaryLetter', 'activityCard', 'pocket', 'unknown']

const valuesOf = (file: MemberFileView) => ({
  name: file.person.name,
  phone: file.phone ?? '',
  joined: file.joinedOn ?? '',
  arrived: file.arrivedOn ?? '',
  confirmed: file.confirmedOn ?? '',
  department: file.department ?? '',
  category: file.person.category,
  relation: file.person.relation,
})
const edit = useEdit(
  {
    ...fieldsUnder('roll.kinds', ['name', 'phone', 'joined', 'arrived', 'confirmed', 'department']),
    category: ['roll.kinds.category', (it: string) => term('category', it)],
    relation: ['roll.kinds.relation', (it: string) => term('relation', it)],
  },
  async () => valuesOf(await get('/api/members/{id}/file', { id: props.file.person.member })),
)
const stored = ref(valuesOf(props.file))
const typed = ref(valuesOf(props.file))
const reason = ref('')
const changesVotes = computed(
  () => typed.value.category !== stored.value.category || typed.value.relation !== stored.value.relation,
)
const categories = computed(() => new Set([...CATEGORIES, stored.value.category ?? 'full']))

function begin() {
  stored.value = valuesOf(props.file)
  typed.value = edit.begin(stored.value)
  reason.value = ''
}
const save = () =>
  edit.save(typed.value, async (values, was) => {
    const asked = { ...onlyChanged(values, was!), reason: reason.value }
    emit('done', await post('/api/members/{id}/edit', asked, { id: props.file.person.member }))
  })
</script>

<template>
  <ActButton
    :label="t('members.edit.open')"
    :title="t('members.edit.title', { name: nameOf(file.person) })"
    :confirm="t('act.save')"
    testid="file-change"
    :run="save"
    @open="begin"
  >
    <Field v-model="typed.name" :label="t('roll.kinds.name')" limit="EditMember.name" testid="edit-name" />
    <Field
      v-model="typed.phone"
      :label="t('roll.kinds.phone')"
      optional
      :hint="
        typed.phone !== stored.phone && !file.person.notJoined ? t('members.edit.phoneInUse') : undefined
      "
      testid="edit-phone"
    />
    <Field
      v-model="typed.joined"
      :label="t('roll.kinds.joined')"
      optional
      type="date"
      :max="today()"
      testid="edit-joined"
    />
    <Field
      v-model="typed.department"
      :label="t('roll.kinds.department')"
      limit="EditMember.department"
      optional
      testid="edit-department"
    />
    <details class="fold">
      <summary data-testid="edit-standing">{{ t('members.edit.standing') }}</summary>
      <div class="stack">
        <Field v-model="typed.category" :label="t('roll.kinds.category')" optional testid="edit-category">
          <option v-for="it in categories" :key="it" :value="it">{{ term('category', it) }}</option>
        </Field>
        <Field v-model="typed.relation" :label="t('roll.kinds.relation')" optional testid="edit-relation">
          <option v-for="it in RELATIONS" :key="it" :value="it">{{ term('relation', it) }}</option>
        </Field>
        <Field
          v-if="stored.category === 'full' || stored.confirmed"
          v-model="typed.confirmed"
          :label="t(typed.category === 'probationary' ? 'members.probationEnds' : 'roll.kinds.confirmed')"
          optional
          type="date"
          :max="typed.category === 'probationary' ? undefined : today()"
          testid="edit-confirmed"
        />
        <Field
          v-model="typed.arrived"
          :label="t('roll.kinds.arrived')"
          optional
          :hint="t('members.edit.arrived')"
          type="date"
          :max="today()"
          testid="edit-arrived"
        />
      </div>
    </details>
    <Field
      v-if="changesVotes"
      v-model="reason"
      :label="t('roll.reason')"
      limit="EditMember.reason"
      :hint="t('members.edit.votes')"
      testid="edit-reason"
    />
  </ActButton>
</template>
