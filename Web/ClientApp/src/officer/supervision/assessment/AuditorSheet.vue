<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { get, post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'
import StepSheet from './StepSheet.vue'

/** Announces an audit, or gives one that exists to another auditor. Only people who may audit the organisation are offered. */
const props = defineProps<{ node: string; audit?: string }>()
const router = useRouter()
const [auditor, day, earliest] = [ref(''), ref(''), ref('')]
const { word, items, refusal } = usePaged(
  async (name) => {
    const found = await get('/api/nodes/{id}/auditors', { id: props.node, name })
    earliest.value = found.earliest
    day.value ||= found.earliest
    return { items: found.auditors }
  },
  { key: () => props.node },
)

async function send() {
  const asked = { auditor: auditor.value }
  if (props.audit) return post('/api/branch-audits/{id}/auditor', asked, { id: props.audit })
  const { id } = await post('/api/nodes/{id}/branch-audits', { ...asked, day: day.value }, { id: props.node })
  await router.push(`/org/audits/${id}`)
}
</script>

<template>
  <StepSheet :title="$t(audit ? 'assessment.audit.replace' : 'assessment.audit.announce')" :run="send">
    <p class="small quiet">{{ $t('assessment.audit.rule') }}</p>
    <input
      v-model="word"
      class="input"
      type="search"
      :placeholder="$t('assessment.audit.find')"
      :aria-label="$t('assessment.audit.find')"
    />
    <RefusalNote :refusal="refusal" />
    <Field v-model="auditor" :label="$t('assessment.audit.auditor')" testid="auditor">
      <option v-for="it in items" :key="it.member" :value="it.member">
        {{ nameOf(it) }} · {{ it.nodeName }}
      </option>
    </Field>
    <Field
      v-if="!audit"
      v-model="day"
      :label="$t('assessment.audit.day')"
      type="date"
      :min="earliest"
      testid="audit-day"
    />
  </StepSheet>
</template>
