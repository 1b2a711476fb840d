<script setup lang="ts">
import Sheet from '@/shared/components/Sheet.vue'

/** Shown this once: the hub keeps only their hashes. */
const props = defineProps<{ codes: string[] }>()
const emit = defineEmits<{ close: [] }>()
const file = `data:text/plain,${encodeURIComponent(props.codes.join('\r\n'))}`
</script>

<template>
  <Sheet :title="$t('account.recovery')" @close="emit('close')">
    <p>{{ $t('account.recoveryLine') }}</p>
    <ul data-testid="recovery-codes">
      <li v-for="it in codes" :key="it">{{ it }}</li>
    </ul>
    <div class="row">
      <a class="button" :href="file" download="recovery-codes.txt">{{ $t('account.download') }}</a>
      <button type="button" class="button primary" data-testid="recovery-done" @click="emit('close')">
        {{ $t('account.kept') }}
      </button>
    </div>
  </Sheet>
</template>

<style scoped>
ul {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(20ch, 1fr));
  gap: 4px 12px;
  padding: 12px;
  border-radius: var(--r-m);
  background: var(--sunken);
  font-family: ui-monospace, 'DejaVu Sans Mono', monospace;
  list-style: none;
  text-align: center;
}
</style>
