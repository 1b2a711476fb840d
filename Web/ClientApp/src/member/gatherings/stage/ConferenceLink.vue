<script setup lang="ts">
import { computed } from 'vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import type { StageApi } from './api'

/** The link to the company's video conference. The hub is told of the tap, and keeps the seat meanwhile. */
const props = defineProps<{ api: StageApi }>()
const { data, refusal } = useReader(props.api.read)
const follow = useCommand(props.api.followConference)
const host = computed(() => data.value?.conference && new URL(data.value.conference).host)
</script>

<template>
  <div class="small">
    <p v-if="data?.conference" class="row">
      <a
        class="link"
        :href="data.conference"
        target="_blank"
        rel="noopener noreferrer"
        data-testid="conference-link"
        @click="follow.submit"
        >{{ $t('stage.conference.join') }}</a
      >
      <span class="tiny quiet">{{ $t('stage.conference.stays', { host }) }}</span>
    </p>
    <RefusalNote :refusal="refusal ?? follow.refusal.value" />
  </div>
</template>
