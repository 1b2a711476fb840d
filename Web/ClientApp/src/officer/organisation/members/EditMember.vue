<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import { isDoubtful, refusalOf } from '@/shared/api/refusal'
import type { Category, MemberFileView, Relation, RosterOutcome } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import ActButton from '@/shared/pages/ActButton.vue'
import TextField from '@/shared/pages/TextField.vue'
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

const stored = computed(() => ({
  name: props.file.person.name,
  phone: props.file.phone ?? '',
  joined: props.file.joinedOn ?? '',
  department: props.file.department ?? '',
  category: props.file.person.category,
  relation: props.file.person.relation,
}))
const typed = ref({ ...stored.value })
const reason = ref('')
/** Fields that may be stored with another value, because their answer was lost. */
const inDoubt = ref<string[]>([])
const edits = computed(() =>
  Object.fromEntries(
    Object.entries(typed.value).filter(
      ([field, value]) =>
        inDoubt.value.includes(field) || value !== stored.value[field as keyof typeof typed.value],
    ),
  ),
)
const changesVotes = computed(() => 'category' in edits.value || 'relation' in edits.value)
const categories = computed(() => new Set([...CATEGORIES, stored.value.category ?? 'full']))

function begin() {
  typed.value = { ...stored.value }
  reason.value = ''
  inDoubt.value = []
}
async function save() {
  const asked = { ...edits.value, reason: reason.value }
  try {
    emit('done', await post('/api/members/{id}/edit', asked, { id: props.file.person.member }))
  } catch (error) {
    if (isDoubtful(refusalOf(error))) inDoubt.value = Object.keys(asked)
    throw error
  }
}
</script>

<template>
  <ActButton
    :label="t('members.edit.open')"
    :title="t('members.edit.title', { name: file.person.name })"
    :confirm="t('act.save')"
    testid="file-change"
    :run="save"
    @open="begin"
  >
    <TextField
      v-model="typed.name"
      :label="t('roll.kinds.name')"
      :most="50"
      autocomplete="off"
      testid="edit-name"
    />
    <TextField
      v-model="typed.phone"
      :label="t('roll.kinds.phone')"
      :hint="'phone' in edits && !file.person.notJoined ? t('members.edit.phoneInUse') : undefined"
      optional
      autocomplete="off"
      testid="edit-phone"
    />
    <label class="field">
      <span>{{ t('roll.kinds.joined') }}</span>
      <input v-model="typed.joined" class="input" type="date" :max="today()" data-testid="edit-joined" />
    </label>
    <TextField
      v-model="typed.department"
      :label="t('roll.kinds.department')"
      :most="100"
      optional
      testid="edit-department"
    />
    <details class="fold">
      <summary data-testid="edit-standing">{{ t('members.edit.standing') }}</summary>
      <div class="stack">
        <label class="field">
          <span>{{ t('roll.kinds.category') }}</span>
          <select v-model="typed.category" class="input" data-testid="edit-category">
            <option v-for="it in categories" :key="it" :value="it">{{ term('category', it) }}</option>
          </select>
        </label>
        <label class="field">
          <span>{{ t('roll.kinds.relation') }}</span>
          <select v-model="typed.relation" class="input" data-testid="edit-relation">
            <option v-for="it in RELATIONS" :key="it" :value="it">{{ term('relation', it) }}</option>
          </select>
        </label>
      </div>
    </details>
    <TextField
      v-if="changesVotes"
      v-model="reason"
      :label="t('roll.reason')"
      :hint="t('members.edit.votes')"
      :most="200"
      testid="edit-reason"
    />
  </ActButton>
</template>
