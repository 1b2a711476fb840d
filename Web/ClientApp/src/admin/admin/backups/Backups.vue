<script setup lang="ts">
import { ref } from 'vue'
import AdminPage from '@/admin/admin/AdminPage.vue'
import { post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useI18n } from '@/shared/i18n'
import { useGet } from '@/shared/reading/useGet'
import BackupKeyCard from './BackupKeyCard.vue'
import DailyBackups from './DailyBackups.vue'
import RecoveryCard from './RecoveryCard.vue'

/** Backups and upgrades are done on the server. Here they are seen, and a restored hub is let loose. */
const { t, say, count, date, clock } = useFormat()
const { te } = useI18n()
const { data, refusal, load } = useGet('/api/admin/backups')
const confirming = ref(false)
const confirm = () => post('/api/admin/backups/confirm', {}).then(load)
const moment = (at: number) => `${date(at)} ${clock(at)}`
const size = (bytes: number) =>
  bytes < 1e9 ? `${(bytes / 1e6).toFixed(1)} MB` : `${(bytes / 1e9).toFixed(1)} GB`
const loss = (column: string) =>
  te(`backups.losses.${column}`) ? t(`backups.losses.${column}`) : t('backups.lossOther', { column })
</script>

<template>
  <AdminPage :data="data" :refusal="refusal" @reload="load">
    <section v-if="data?.restored" class="card stack" data-testid="restored">
      <h2 :class="{ late: !data.restored.confirmedAt }">
        {{ t(data.restored.confirmedAt ? 'backups.restored' : 'backups.held') }}
      </h2>
      <p>
        {{ t('backups.restoredAt', { at: moment(data.restored.at), from: moment(data.restored.backupAt) }) }}
      </p>
      <p v-if="data.restored.confirmedAt" class="quiet">
        {{ t('backups.confirmedAt', { at: moment(data.restored.confirmedAt) }) }}
      </p>
      <template v-else>
        <p class="quiet">{{ t('backups.heldLine') }}</p>
        <p>
          <button type="button" class="button primary" data-testid="real-system" @click="confirming = true">
            {{ t('backups.confirm') }}
          </button>
        </p>
      </template>
      <template v-if="data.restored.lost.length">
        <h3>{{ t('backups.lost') }}</h3>
        <ul class="list">
          <li v-for="it in data.restored.lost" :key="it.column" class="spread">
            <span>{{ loss(it.column) }}</span>
            <span class="quiet">{{ count(it.count) }}</span>
          </li>
        </ul>
      </template>
    </section>
    <RecoveryCard v-if="data" :recovery="data.recovery" />
    <section v-if="data?.damage" class="card stack" data-testid="media-damage">
      <h2 class="late">{{ t('backups.damage') }}</h2>
      <p class="file">{{ say(data.damage) }}</p>
      <p>{{ t('backups.repair') }} <code>hub media repair</code></p>
    </section>
    <BackupKeyCard
      v-if="typeof data?.recovery.keyIsSaved === 'boolean'"
      :saved="data.recovery.keyIsSaved"
      :is-setting="data.daily.keyIsSetting"
      @confirmed="load"
    />
    <DailyBackups v-if="data" :daily="data.daily" />
    <section v-if="data" class="card stack">
      <h2>{{ t('backups.backups') }}</h2>
      <p v-if="!data.backups.length || data.stale" class="late">
        {{ t(data.stale ? 'backups.stale' : 'backups.none') }}
      </p>
      <ul v-if="data.backups.length" class="list" data-testid="backups">
        <li v-for="it in data.backups" :key="it.at">
          <p class="spread">
            <b>{{ moment(it.at) }}</b>
            <span class="quiet">{{ size(it.bytes) }}</span>
          </p>
          <p class="small quiet file">
            {{ it.file }}
            <span v-if="it.mediaMissing" class="tag ochre">{{
              t('backups.lacks', { n: it.mediaMissing })
            }}</span>
            <span v-else-if="it.folder" class="tag pine">{{ t('backups.checked') }}</span>
          </p>
        </li>
      </ul>
      <p>{{ t('backups.how') }} <code>hub backup FILE</code></p>
    </section>
    <section v-if="data" class="card stack">
      <h2>{{ t('backups.upgrade') }}</h2>
      <p v-if="data.schema > data.program" class="late">{{ t('backups.behind', { n: data.program }) }}</p>
      <dl class="list">
        <div class="spread">
          <dt class="quiet">{{ t('backups.version') }}</dt>
          <dd>{{ data.version }}</dd>
        </div>
        <div class="spread">
          <dt class="quiet">{{ t('backups.schema') }}</dt>
          <dd>{{ data.schema }}</dd>
        </div>
        <div class="spread">
          <dt class="quiet">{{ t('backups.database') }}</dt>
          <dd>{{ data.database === 'sqlite' ? 'SQLite' : 'PostgreSQL' }} · {{ size(data.databaseBytes) }}</dd>
        </div>
        <div v-if="data.freeBytes" class="spread">
          <dt class="quiet">{{ t('backups.free') }}</dt>
          <dd>{{ size(data.freeBytes) }}</dd>
        </div>
      </dl>
      <p>{{ t('backups.check') }} <code>hub upgrade --check</code></p>
      <p class="small quiet">{{ t('backups.alone') }}</p>
    </section>
    <ConfirmSheet
      v-if="confirming"
      :title="t('backups.confirm')"
      :text="t('backups.confirmAsk')"
      :confirm="t('backups.confirm')"
      :run="confirm"
      @close="confirming = false"
    />
  </AdminPage>
</template>

<style scoped>
.late {
  color: var(--ochre);
}
.file {
  overflow-wrap: anywhere;
}
code {
  white-space: nowrap;
}
</style>
