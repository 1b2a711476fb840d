<script setup lang="ts">
import type { Proceedings } from '@/shared/api/schema'

/** Who chairs and who takes the minutes. */
defineProps<{ proceedings: Proceedings; summoner: string }>()
</script>

<template>
  <p class="small quiet" data-testid="agenda-chair">
    {{ $t('agenda.chair', { name: proceedings.chair?.name ?? summoner }) }}
    <template v-if="proceedings.recorder"
      >· {{ $t('agenda.recorder', { name: proceedings.recorder.name }) }}</template
    >
  </p>
</template>
