<script setup lang="ts">
import { ref } from 'vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { enterAs, ROLES, type Role } from './enter'
import { texts } from './texts'

const props = defineProps<{ to: string }>()
const pressed = ref<Role>('member')
// Signing out leaves from 我, which is not where the next role wants to begin.
const { busy, refusal, submit } = useCommand(() =>
  enterAs(pressed.value, /^\/me\b/.test(props.to) ? '/' : props.to),
)

function press(role: Role) {
  if (!busy.value) pressed.value = role
  return submit()
}
</script>

<template>
  <div class="demo" role="group" aria-labelledby="demo-lead" data-testid="demo-buttons">
    <b id="demo-lead">{{ texts.lead }}</b>
    <div class="row">
      <button
        v-for="role in ROLES"
        :key="role"
        type="button"
        class="button"
        :aria-busy="busy && pressed === role"
        :data-testid="`demo-${role}`"
        @click="press(role)"
      >
        {{ texts.role[role] }}
      </button>
    </div>
    <RefusalNote :refusal="refusal" />
  </div>
</template>

<style scoped>
.demo {
  display: grid;
  gap: 8px;
  padding-bottom: 16px;
  border-bottom: 1px solid var(--line);
}
.row {
  gap: 8px;
}
.button {
  flex: auto;
  min-height: 3rem;
  padding: 0 8px;
  font-size: 0.9375rem;
}
</style>
