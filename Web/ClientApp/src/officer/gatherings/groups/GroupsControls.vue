<script setup lang="ts">
import { post } from '@/shared/api/http'
import type { GroupSplit } from '@/shared/api/schema'
import Countdown from '@/shared/components/Countdown.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import ActButton from '@/shared/pages/ActButton.vue'

/** The groups' time: how much is left, more of it, or its end. */
const props = defineProps<{ gathering: string; split: GroupSplit; chairs: boolean }>()
const EXTEND_MINUTES = 5
const endAt = (at?: number) => post('/api/gatherings/{id}/breakouts/end', { at }, { id: props.gathering })
const {
  busy,
  refusal,
  submit: extend,
} = useCommand(() => endAt(props.split.endsAt + EXTEND_MINUTES * 60_000))
</script>

<template>
  <div class="row controls">
    <span class="running small">{{ $t('groups.title') }}</span>
    <Countdown v-slot="{ text }" :to="split.endsAt"
      ><b class="small">{{ $t('room.left', { t: text }) }}</b></Countdown
    >
    <slot />
    <div v-if="chairs" class="row">
      <button type="button" class="button slim" :aria-busy="busy" data-testid="groups-extend" @click="extend">
        {{ $t('groups.extend', { n: EXTEND_MINUTES }) }}
      </button>
      <ActButton
        :label="$t('groups.callBack')"
        :confirm="$t('groups.callBackNow')"
        testid="groups-end"
        primary
        :run="() => endAt()"
      >
        <p class="quiet">{{ $t('groups.callBackAsk') }}</p>
      </ActButton>
    </div>
    <RefusalNote :refusal="refusal" />
  </div>
</template>

<style scoped>
.controls {
  gap: 4px 12px;
  padding-left: 12px;
}
@media (max-width: 767px) {
  .controls {
    width: 100%;
  }
}
</style>
