<script setup lang="ts">
import { ref, useId } from 'vue'
import { vFault } from '@/shared/components/faults'
import Icon from '@/shared/components/Icon.vue'
import { codePoints } from '@/shared/format/number'

/** A first password, typed once. It can be looked at instead of typed again. */
const SHORTEST = 10
const password = defineModel<string>({ required: true })
const shown = ref(false)
const id = useId()
</script>

<template>
  <div class="field">
    <label :for="id">{{ $t('join.password') }}</label>
    <div class="secret">
      <input
        :id="id"
        v-model="password"
        v-fault="codePoints(password) < SHORTEST && $t('join.short')"
        class="input"
        :type="shown ? 'text' : 'password'"
        autocomplete="new-password"
        autocapitalize="off"
        :aria-describedby="`${id}-hint`"
        data-testid="first-password"
      />
      <button type="button" :aria-pressed="shown" :aria-label="$t('act.show')" @click="shown = !shown">
        <Icon name="eye" />
      </button>
    </div>
    <p :id="`${id}-hint`" class="small quiet">{{ $t('join.hint') }}</p>
  </div>
</template>

<style scoped>
.secret {
  position: relative;
}
.input {
  padding-right: 56px;
}
button {
  position: absolute;
  inset: 0 0 0 auto;
  display: grid;
  place-items: center;
  padding: 0 16px;
}
</style>
