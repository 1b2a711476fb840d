<script setup lang="ts">
import { ref } from 'vue'
import OwnCases from '@/member/cases/OwnCases.vue'
import SuggestSheet from '@/member/cases/suggestions/SuggestSheet.vue'

/** 建议: the way to a new one, and those that the member made or follows. */
const making = ref(false)
</script>

<template>
  <OwnCases kind="suggestion" :lead="$t('suggestions.lead')" :empty="$t('suggestions.none')">
    <button type="button" class="button primary" data-testid="suggestion-new" @click="making = true">
      {{ $t('suggestions.make') }}
    </button>
    <SuggestSheet v-if="making" @close="making = false" />
  </OwnCases>
</template>
