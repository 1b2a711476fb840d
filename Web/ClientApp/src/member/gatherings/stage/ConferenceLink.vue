<script setup lang="ts">
import { computed, watch } from 'vue'
import { reconnects } from '@/shared/api/unreachable'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useSubmit } from '@/shared/components/useSubmit'
import { useLoaded } from '@/shared/pages/useLoaded'
import type { StageApi } from './api'

/** The link to the company's video conference. The hub is told of the tap, and keeps the seat meanwhile. */
const props = defineProps<{ api: StageApi }>()
const { data, refusal, load } = useLoaded(props.api.read)
const follow = useSubmit(props.api.followConference)
const host = computed(() => data.value?.conference && new URL(data.value.conference).host)
watch(reconnects, () => refusal.value && load())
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
