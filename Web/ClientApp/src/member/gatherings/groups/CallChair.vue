<script setup lang="ts">
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import type { GroupsApi } from './api'

/** Anybody of a group calls the chair, and takes the call back. */
const props = defineProps<{ id: string; api: GroupsApi; isCalling: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const { busy, refusal, submit } = useCommand(async () => {
  await props.api.call(props.id, !props.isCalling)
  emit('changed')
})
</script>

<template>
  <div class="calling small">
    <p class="row">
      <b role="status">{{ isCalling ? $t('groups.call.waiting') : '' }}</b>
      <button type="button" class="link" :aria-busy="busy" data-testid="group-call" @click="submit">
        {{ $t(isCalling ? 'groups.call.withdraw' : 'groups.call.chair') }}
      </button>
    </p>
    <RefusalNote :refusal="refusal" />
  </div>
</template>

<style scoped>
b {
  flex: 1;
  color: var(--ochre);
}
</style>
