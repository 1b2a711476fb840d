<script setup lang="ts">
import type { FormDraft } from './useFormDraft'

defineProps<{ draft?: FormDraft }>()
</script>

<template>
  <p v-if="draft?.isRestored.value" class="small spread" role="status" data-testid="draft-restored">
    <span>{{ $t('saving.restored') }}</span>
    <button type="button" class="button slim" data-testid="draft-discard" @click="draft.discard">
      {{ $t('saving.discard') }}
    </button>
  </p>
</template>
