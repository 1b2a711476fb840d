<script setup lang="ts">
import { ref } from 'vue'
import { vFault } from '@/shared/components/faults'
import { codePoints } from '@/shared/format/number'

/** A new password, typed twice. */
const SHORTEST = 10
const next = defineModel<string>({ required: true })
const again = ref('')
</script>

<template>
  <div class="field">
    <label for="next">{{ $t('password.next') }}</label>
    <input
      id="next"
      v-model="next"
      v-fault="codePoints(next) < SHORTEST && $t('password.short')"
      class="input"
      type="password"
      autocomplete="new-password"
      aria-describedby="hint"
      data-testid="password-next"
    />
    <p id="hint" class="small quiet">{{ $t('password.hint') }}</p>
  </div>
  <div class="field">
    <label for="again">{{ $t('password.again') }}</label>
    <input
      id="again"
      v-model="again"
      v-fault="next !== again && $t('password.differs')"
      class="input"
      type="password"
      autocomplete="new-password"
      data-testid="password-again"
    />
  </div>
</template>
