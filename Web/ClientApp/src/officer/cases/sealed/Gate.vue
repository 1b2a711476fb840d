<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { Unlocked } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import type { Ask } from './useKey'

/** The passphrase: typing it, setting the first one, changing it, or starting anew without it. */
const props = defineProps<{ ask: Ask }>()
const emit = defineEmits<{ open: [token: string] }>()
const { data, refusal: failed, load } = useGet('/api/sealed/key')
const chosen = ref<'unlock' | 'change' | 'anew'>('unlock')
const way = computed(() => (data.value?.hasKey ? chosen.value : 'first'))
const [text, again, proof] = [ref(''), ref(''), ref('')]
const made = shallowRef<Unlocked>()
const { busy, refusal, submit } = useCommand(async () => {
  const body = { text: text.value, proof: proof.value, anew: way.value === 'anew' }
  const unlocked = await props.ask<Unlocked>(way.value === 'unlock' ? 'unlock' : 'key', body)
  text.value = again.value = proof.value = ''
  if (unlocked.recovery) made.value = unlocked
  else emit('open', unlocked.token)
})
const print = () => window.print()
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="failed" class="card" :refusal="failed" retry @retry="load" />
    <Loading v-else-if="!data" :rows="2" />
    <section v-else-if="made" class="card stack">
      <h2>{{ $t('sealed.recovery') }}</h2>
      <p class="code figure" data-testid="sealed-recovery">{{ made.recovery }}</p>
      <p>{{ $t('sealed.recoveryLine') }}</p>
      <div class="row">
        <button type="button" class="button primary" @click="print">{{ $t('sealed.print') }}</button>
        <button type="button" class="button" data-testid="sealed-kept" @click="emit('open', made.token)">
          {{ $t('sealed.kept') }}
        </button>
      </div>
    </section>
    <form v-else class="card stack" autocomplete="off" @submit.prevent="submit">
      <p>{{ $t(`sealed.lead.${way}`) }}</p>
      <Field v-if="way === 'change'" v-model="proof" :label="$t('sealed.proof')" type="password" />
      <Field
        v-model="text"
        :label="$t(way === 'unlock' ? 'sealed.passphrase' : 'sealed.fresh')"
        type="password"
        testid="sealed-passphrase"
      />
      <Field
        v-if="way !== 'unlock'"
        v-model="again"
        :label="$t('sealed.again')"
        optional
        :fault="again !== text && $t('sealed.differs')"
        type="password"
        testid="sealed-again"
      />
      <RefusalNote :refusal="refusal" />
      <button class="button primary" :aria-busy="busy" data-testid="sealed-unlock">
        {{ $t(`sealed.go.${way}`) }}
      </button>
      <div v-if="way !== 'first'" class="row">
        <button
          v-if="way !== 'anew'"
          type="button"
          class="button slim bare"
          @click="chosen = way === 'unlock' ? 'change' : 'anew'"
        >
          {{ $t(way === 'unlock' ? 'sealed.forgot' : 'sealed.lost') }}
        </button>
        <button v-if="way !== 'unlock'" type="button" class="button slim bare" @click="chosen = 'unlock'">
          {{ $t('act.cancel') }}
        </button>
      </div>
    </form>
  </div>
</template>

<style scoped>
.code {
  font-size: 1.1875rem;
}
@media print {
  .row {
    display: none;
  }
}
</style>
