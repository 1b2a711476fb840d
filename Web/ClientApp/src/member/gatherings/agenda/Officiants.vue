<script setup lang="ts">
import type { Proceedings } from '@/shared/api/schema'
import { nameOf } from '@/shared/pages/people'

/** Who chairs and who takes the minutes. */
defineProps<{ proceedings: Proceedings; summoner: string }>()
</script>

<template>
  <p class="small quiet" data-testid="agenda-chair">
    {{ $t('agenda.chair', { name: nameOf(proceedings.chair) || summoner }) }}
    <template v-if="proceedings.recorder"
      >· {{ $t('agenda.recorder', { name: nameOf(proceedings.recorder) }) }}</template
    >
  </p>
</template>
