<script setup lang="ts">
import { computed, ref } from 'vue'
import Purpose from '@/member/registry/data/Purpose.vue'
import { excuseMyself } from '@/shared/api/gatherings'
import { post } from '@/shared/api/http'
import type { MeetingReply } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'

/** 参加 or 请假 with one tap. A reason can follow. */
const props = defineProps<{ id: string; reply?: MeetingReply; reload: () => Promise<void> }>()
const { t } = useFormat()
const { act, fault } = useCommands(props.reload)
const explaining = ref(false)
const excused = computed(() => !!props.reply?.reason)
const answer = (coming: boolean) =>
  act(() => post('/api/gatherings/{id}/reply', { coming }, { id: props.id }))
</script>

<template>
  <div class="answers">
    <button
      type="button"
      class="button"
      :class="{ primary: !reply }"
      :aria-pressed="!!reply && !excused"
      data-testid="meeting-come"
      @click="answer(true)"
    >
      {{ t('plans.reply.come') }}
    </button>
    <button
      type="button"
      class="button"
      :aria-pressed="excused"
      data-testid="meeting-excuse"
      @click="excused || answer(false)"
    >
      {{ t('now.excuse') }}
    </button>
  </div>
  <p v-if="reply" class="small" role="status">
    {{ t(excused ? 'plans.reply.excused' : 'plans.reply.coming', { reason: reply.reason }) }}
    <button v-if="excused" type="button" class="link" @click="explaining = true">
      {{ t('plans.reply.explain') }}
    </button>
  </p>
  <RefusalNote :refusal="fault" />
  <ConfirmSheet
    v-if="explaining"
    :title="t('plans.reply.explain')"
    :ask="t('now.reason')"
    limit="ExcuseRequest.reason"
    :hint="t('now.reasonHint')"
    :confirm="t('act.save')"
    :run="(reason) => excuseMyself(id, reason).then(reload)"
    @close="explaining = false"
    ><Purpose of="absence"
  /></ConfirmSheet>
</template>

<style scoped>
.answers {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 8px;
}
</style>
