<script setup lang="ts">
import { ref } from 'vue'
import OwnCases from '@/member/cases/OwnCases.vue'
import RaiseSheet from './RaiseSheet.vue'

/** 调解: the way to a new one, and those that the reader takes part in. */
const raising = ref(false)
</script>

<template>
  <OwnCases kind="mediation" :lead="$t('mediations.lead')" :empty="$t('mediations.none')">
    <button type="button" class="button primary" data-testid="mediation-new" @click="raising = true">
      {{ $t('mediations.raise') }}
    </button>
    <RaiseSheet v-if="raising" @close="raising = false" />
  </OwnCases>
</template>
