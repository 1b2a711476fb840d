<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { RemediesView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useNow } from '@/shared/live/clock'

/** The ways back from a meeting that is over: go on with it, void it, or take the voiding back. */
const props = defineProps<{ id: string; remedies: RemediesView; reload: () => Promise<void> }>()
const { t, clock, say } = useFormat()
const router = useRouter()
const now = useNow()
const sheet = ref<'reopen' | 'void' | 'restore'>()
const reason = ref('')
const mayReopen = computed(() => (props.remedies.reopenUntil ?? 0) > now.value)
const other = computed(() => (props.remedies.voided ? 'restore' : 'void'))

async function run() {
  const { id } = props
  const action = sheet.value
  if (action === 'reopen') await post('/api/gatherings/{id}/reopen', {}, { id })
  else if (action === 'restore') await post('/api/gatherings/{id}/restore', {}, { id })
  else await post('/api/gatherings/{id}/void', { reason: reason.value }, { id })
  sheet.value = undefined
  if (action === 'reopen') await router.push(`/console/${id}`)
  await props.reload()
}
</script>

<template>
  <div class="row remedies" data-testid="meeting-remedies">
    <template v-if="mayReopen">
      <button type="button" class="button slim" data-testid="meeting-reopen" @click="sheet = 'reopen'">
        {{ t('minutes.reopen.act') }}
      </button>
      <span class="small quiet">{{ t('minutes.reopen.until', { time: clock(remedies.reopenUntil!) }) }}</span>
    </template>
    <button
      v-if="remedies.mayVoid"
      type="button"
      class="button soft slim"
      :data-testid="`meeting-${other}-open`"
      @click="sheet = other"
    >
      {{ t(`minutes.${other}.act`) }}
    </button>
    <details v-else-if="remedies.whyNot" class="small quiet">
      <summary>{{ t(`minutes.${other}.act`) }}</summary>
      {{ say(remedies.whyNot) }}
    </details>
    <FormSheet
      v-if="sheet"
      :title="t(`minutes.${sheet}.act`)"
      :confirm="t(`minutes.${sheet}.act`)"
      testid="remedy-confirm"
      :run="run"
      @close="sheet = undefined"
    >
      <p class="quiet">{{ t(`minutes.${sheet}.ask`) }}</p>
      <template v-if="sheet === 'void'">
        <p v-if="remedies.hasResult">{{ t('minutes.void.resultStays') }}</p>
        <Field
          v-model="reason"
          :label="t('minutes.void.reason')"
          limit="VoidMeeting.reason"
          testid="void-reason"
        />
      </template>
    </FormSheet>
  </div>
</template>

<style scoped>
summary {
  padding-block: 0.75rem;
}
@media print {
  .remedies {
    display: none;
  }
}
</style>
