<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { AccountState, AccountStep } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'

/** Shuts out whoever has taken over an account. There is no list and no name: the operator types the exact number. */
const { t, dayClock } = useFormat()
const number = ref('')
const state = shallowRef<AccountState>()
const asked = ref<AccountStep>()
async function take(step: AccountStep) {
  const typed = number.value
  const answer = await post('/api/admin/accounts', { number: typed, step })
  if (typed === number.value) state.value = answer
}
const { busy, refusal, submit, attach } = useForm(() => take('look'))
watch(number, () => (state.value = undefined))
</script>

<template>
  <div class="page stack">
    <header>
      <h1>{{ t('accounts.title') }}</h1>
      <p class="quiet">{{ t('accounts.lead') }}</p>
    </header>
    <form :ref="attach" class="card stack" @submit.prevent="submit">
      <Field v-model="number" :label="t('accounts.number')" inputmode="numeric" testid="account-number" />
      <RefusalNote :refusal="refusal" />
      <button v-if="!state" class="button" :aria-busy="busy" data-testid="account-look">
        {{ t('accounts.look') }}
      </button>
      <template v-else>
        <p role="status" data-testid="account-state">
          {{
            state.lockedAt
              ? t('accounts.locked', { at: dayClock(state.lockedAt) })
              : t('accounts.sessions', { n: state.sessions })
          }}
        </p>
        <div class="row">
          <button
            v-for="step in state.lockedAt ? (['unlock'] as const) : (['endSessions', 'lock'] as const)"
            :key="step"
            type="button"
            class="button"
            :data-testid="`account-${step}`"
            @click="asked = step"
          >
            {{ t(`accounts.step.${step}`) }}
          </button>
        </div>
      </template>
    </form>
    <ConfirmSheet
      v-if="asked"
      :title="t(`accounts.step.${asked}`)"
      :text="t(`accounts.effect.${asked}`)"
      :confirm="t(`accounts.step.${asked}`)"
      :run="() => take(asked!)"
      @close="asked = undefined"
    />
  </div>
</template>

<style scoped>
.page {
  gap: 16px;
  max-width: 960px;
}
form {
  max-width: 30rem;
}
</style>
