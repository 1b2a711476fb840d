<script setup lang="ts">
import type { HallGroups } from '@/shared/api/schema'
import Countdown from '@/shared/components/Countdown.vue'

/** For those who stay in the hall: where everybody is, and until when. */
defineProps<{ groups: HallGroups }>()
</script>

<template>
  <div data-testid="groups-out">
    <p role="status"><b>{{ $t('groups.named', { name: groups.question }) }}</b></p>
    <Countdown v-slot="{ text }" :to="groups.endsAt"
      ><p class="quiet">{{ $t('groups.allBackIn', { t: text }) }}</p></Countdown
    >
  </div>
</template>
