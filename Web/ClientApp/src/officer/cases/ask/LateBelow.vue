<script setup lang="ts">
import { readDesk } from '@/shared/api/consultations'
import { useReader } from '@/shared/reading/useReader'

/** All that the level above learns of questions that it was not asked: a number. */
const { data } = useReader(() => readDesk(false))
</script>

<template>
  <p v-if="data?.lateBelow" class="quiet" data-testid="late-below">
    {{ $t('ask.lateBelow', { n: data.lateBelow }) }}
  </p>
</template>
