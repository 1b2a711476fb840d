<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import AdminPage from '@/admin/admin/AdminPage.vue'
import { useDataWords } from '@/member/registry/data/dataWords'
import { get, post } from '@/shared/api/http'
import type { AuditSink, AuditVerdict } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import Either from '@/shared/pages/Either.vue'
import { usePaged } from '@/shared/reading/usePaged'

/** The audit without names: whether its chain holds, how far its copies are, and the entries. */
const PAGE = 50
const { t, count, dayClock } = useFormat()
const { action } = useDataWords()
const operators = ref(false)
const sinks = shallowRef<AuditSink[]>()
const { items, next, refusal, load, more } = usePaged(
  async (_, from) => {
    const { entries, ...rest } = await get('/api/admin/audit', {
      before: from ? Number(from) : null,
      operators: operators.value,
    })
    sinks.value = rest.sinks
    return { items: entries, next: entries[PAGE - 1]?.position.toString() }
  },
  { key: () => operators.value },
)
const verdict = shallowRef<AuditVerdict>()
const verify = useCommand(async () => (verdict.value = await post('/api/admin/audit/verify', {})))
</script>

<template>
  <AdminPage :lead="t('trail.lead')" :data="sinks" :refusal="refusal" @reload="load">
    <section class="card stack">
      <div class="spread">
        <h2>{{ t('trail.chain') }}</h2>
        <button
          type="button"
          class="button slim"
          :aria-busy="verify.busy.value"
          data-testid="audit-verify"
          @click="verify.submit"
        >
          {{ t('trail.verify') }}
        </button>
      </div>
      <RefusalNote :refusal="verify.refusal.value" />
      <p v-if="verdict?.break" class="late" role="alert">
        {{ t('trail.broken', { n: verdict.break.position }) }}
      </p>
      <p v-else-if="verdict" role="status">
        {{ t('trail.whole', { n: count(verdict.count) }) }} <code class="small">{{ verdict.head }}</code>
      </p>
      <p v-for="it in sinks" :key="it.sink" class="small" :class="it.failedAt ? 'late' : 'quiet'">
        {{ t('trail.sent', { sink: it.sink, n: it.position }) }}
        {{ it.failedAt ? t('trail.failed', { at: dayClock(it.failedAt), why: it.why }) : '' }}
      </p>
      <p v-if="!sinks?.length" class="small quiet">{{ t('trail.noSink') }}</p>
    </section>
    <section class="card stack">
      <Either
        v-model="operators"
        :label="t('trail.which')"
        :off="[t('trail.all'), 'trail-all']"
        :on="[t('trail.operators'), 'trail-operators']"
      />
      <ul class="list">
        <li v-for="it in items" :key="it.position" data-testid="trail-entry">
          <p class="spread">
            <span :class="{ quiet: !it.action }">{{
              it.action ? action(it.action) : t('trail.confidential')
            }}</span>
            <span class="small quiet figure">#{{ it.position }}</span>
          </p>
          <p v-if="it.at" class="small quiet">
            {{
              [dayClock(it.at), it.actor, !it.actor?.endsWith(it.subject!) && it.subject, it.detail]
                .filter(Boolean)
                .join(' · ')
            }}
          </p>
          <code v-else class="small quiet">{{ it.hash.slice(0, 16) }}…</code>
        </li>
      </ul>
      <button v-if="next" type="button" class="button" @click="more">{{ t('data.audit.more') }}</button>
    </section>
  </AdminPage>
</template>

<style scoped>
p {
  overflow-wrap: anywhere;
}
.late {
  color: var(--ochre);
}
</style>
