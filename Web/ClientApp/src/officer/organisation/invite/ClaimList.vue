<script setup lang="ts">
import { computed } from 'vue'
import { useCommand } from '@/shared/forms/useCommand'
import { compareNames } from '@/shared/pages/names'
import type { ClaimLine } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { decide, matching, mayConfirm } from './claims'

/** Who has scanned the group's code and waits, with what the roster says to each. */
const props = defineProps<{ node: string; name: string; claims: ClaimLine[] }>()
const emit = defineEmits<{ changed: [] }>()
const { t, dayClock } = useFormat()
const ready = computed(() => matching(props.claims))
const unknown = computed(() => props.claims.filter((it) => it.verdict === 'unknown'))
/** Claims to one person stand together. */
const lines = computed(() =>
  [...props.claims].sort((a, b) => a.verdict.localeCompare(b.verdict) || compareNames(a.name, b.name)),
)
let chosen: [claims: ClaimLine[], confirm: boolean]
const { busy, refusal, submit } = useCommand(() =>
  decide(props.node, ...chosen).finally(() => emit('changed')),
)
function answer(claims: ClaimLine[], confirm: boolean) {
  if (busy.value) return
  chosen = [claims, confirm]
  return submit()
}
</script>

<template>
  <section class="card stack" data-testid="claims">
    <h2>{{ t('invite.claims.title', { n: claims.length }) }}</h2>
    <p class="small quiet">{{ t('invite.claims.care') }}</p>
    <div v-if="ready.length > 1 || unknown.length > 1" class="row">
      <button
        v-if="ready.length > 1"
        type="button"
        class="button slim"
        data-testid="claims-confirm"
        @click="answer(ready, true)"
      >
        {{ t('invite.claims.confirmMatching', { n: ready.length }) }}
      </button>
      <button
        v-if="unknown.length > 1"
        type="button"
        class="button soft slim"
        @click="answer(unknown, false)"
      >
        {{ t('invite.claims.refuseUnknown', { n: unknown.length }) }}
      </button>
    </div>
    <RefusalNote :refusal="refusal" />
    <ul class="list">
      <li v-for="it in lines" :key="it.id" class="row" data-testid="claim" :data-verdict="it.verdict">
        <div class="who">
          <p class="row">
            <b>{{ it.name }}</b><span>{{ it.phone }}</span>
            <span class="tag" :class="it.verdict === 'matches' ? 'pine' : 'ochre'">{{
              t(`invite.verdict.${it.verdict}.tag`)
            }}</span>
          </p>
          <p class="small quiet">
            {{
              [
                t('invite.claims.digits', { digits: it.digits }),
                it.branch !== name && it.branch,
                dayClock(it.at),
              ]
                .filter(Boolean)
                .join(' · ')
            }}
          </p>
          <p v-if="it.verdict !== 'matches'" class="small">{{ t(`invite.verdict.${it.verdict}.line`) }}</p>
        </div>
        <button
          v-if="mayConfirm(it)"
          type="button"
          class="button slim"
          data-testid="claim-confirm"
          @click="answer([it], true)"
        >
          {{ t('invite.claims.confirm') }}<span class="sr-only">{{ it.name }}</span>
        </button>
        <button
          type="button"
          class="button soft slim"
          data-testid="claim-refuse"
          @click="answer([it], false)"
        >
          {{ t('invite.claims.refuse') }}<span class="sr-only">{{ it.name }}</span>
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.who {
  flex: 1 1 18rem;
}
.who .row {
  row-gap: 0;
}
</style>
