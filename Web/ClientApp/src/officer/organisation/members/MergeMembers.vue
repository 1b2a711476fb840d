<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { MemberLine, RosterOutcome } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import PersonName from '@/shared/pages/PersonName.vue'

/** Merges two records of one person. The one whose account is in use is kept. */
const props = defineProps<{ pair: MemberLine[] }>()
const emit = defineEmits<{ done: [outcome: RosterOutcome] }>()
const { t, term } = useFormat()
const kept = ref('')
const reason = ref('')
const inUse = computed(() => props.pair.filter((it) => !it.notJoined))
const facts = (it: MemberLine) =>
  [
    t(it.notJoined ? 'members.merge.unused' : 'members.merge.inUse'),
    it.category && term('category', it.category),
    it.nodeName,
    it.department,
    it.phone,
  ]
    .filter(Boolean)
    .join(' · ')

function begin() {
  kept.value = (inUse.value[0] ?? props.pair.find((it) => it.roles?.length) ?? props.pair[0]!).member
  reason.value = ''
}
async function merge() {
  const id = props.pair.find((it) => it.member !== kept.value)!.member
  emit('done', await post('/api/members/{id}/merge', { into: kept.value, reason: reason.value }, { id }))
}
</script>

<template>
  <ActButton
    :label="t('members.merge.open')"
    :confirm="t('members.merge.send')"
    testid="roster-merge"
    :run="merge"
    @open="begin"
  >
    <fieldset class="stack">
      <legend class="legend">{{ t('members.merge.keep') }}</legend>
      <label v-for="it in pair" :key="it.member" class="record">
        <input
          v-model="kept"
          type="radio"
          name="kept"
          :value="it.member"
          :disabled="inUse.length === 1 && it.notJoined"
        />
        <span>
          <strong><PersonName :of="it" /></strong>
          <span class="small quiet">{{ facts(it) }}</span>
        </span>
      </label>
    </fieldset>
    <Field v-model="reason" :label="t('roll.reason')" limit="MergeMember.reason" testid="merge-reason" />
    <p class="small quiet">{{ t('members.merge.effect') }}</p>
    <p v-if="inUse.length === 2" class="small">{{ t('members.merge.both') }}</p>
  </ActButton>
</template>

<style scoped>
.record {
  display: flex;
  align-items: center;
  gap: 12px;
  min-height: 3rem;
}
.record > span {
  display: grid;
}
</style>
