<script setup lang="ts">
import { ref } from 'vue'
import CopyButton from './CopyButton.vue'
import { useDraft } from './useDraft'

/** What somebody had begun to write in a place that takes no more messages. */
const props = defineProps<{ place: string }>()
const text = ref('')
useDraft(props.place, text)
</script>

<template>
  <article v-if="text.trim()" data-testid="unsent-draft">
    <p class="words" tabindex="0">{{ text }}</p>
    <div class="row">
      <span class="small quiet">{{ $t('room.unsentDraft') }}</span>
      <CopyButton :text="text" />
      <button type="button" class="button slim" @click="text = ''">{{ $t('room.discard') }}</button>
    </div>
  </article>
</template>

<style scoped>
article {
  display: grid;
  gap: 4px;
  width: 100%;
  max-width: 760px;
  margin: 0 auto;
}
.words {
  max-height: 140px;
  overflow-y: auto;
  padding: 8px 13px;
  border: 1px dashed var(--edge);
  border-radius: var(--r-m);
  white-space: pre-wrap;
}
.row {
  justify-content: flex-end;
}
</style>
