<script setup lang="ts">
import type { DailyBackupView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** What the hub does by itself each day, and why it could not. */
defineProps<{ daily: DailyBackupView }>()
const { t, say, date, clock } = useFormat()
const moment = (at: number) => `${date(at)} ${clock(at)}`
</script>

<template>
  <section class="card stack" data-testid="daily-backups">
    <h2>{{ t('backups.daily') }}</h2>
    <p :class="{ late: daily.state !== 'on' }">{{ t(`backups.states.${daily.state}`, { n: daily.keep }) }}</p>
    <div v-if="daily.failure" data-testid="backup-failure">
      <p class="late">{{ t('backups.failed', { at: moment(daily.failure.at) }) }}</p>
      <p class="path">{{ say(daily.failure) }}</p>
    </div>
    <dl v-if="daily.nextAt" class="list">
      <div class="spread">
        <dt class="quiet">{{ t('backups.next') }}</dt>
        <dd>{{ daily.nextAt > Date.now() ? moment(daily.nextAt) : t('backups.due') }}</dd>
      </div>
      <div class="spread">
        <dt class="quiet">{{ t('backups.folder') }}</dt>
        <dd class="path">{{ daily.folder }}</dd>
      </div>
      <div class="spread">
        <dt class="quiet">{{ t('backups.offsite') }}</dt>
        <dd class="path">{{ daily.offsite ?? t('backups.offsiteUnset') }}</dd>
      </div>
      <div v-if="daily.offsite" class="spread">
        <dt class="quiet">{{ t('backups.offsiteAt') }}</dt>
        <dd>{{ daily.offsiteAt ? moment(daily.offsiteAt) : t('backups.offsiteNone') }}</dd>
      </div>
    </dl>
    <template v-if="daily.state === 'on'">
      <p v-if="!daily.offsite" class="small">{{ t('backups.copy') }}</p>
      <p class="small quiet">{{ t(daily.selfContained ? 'backups.selfContained' : 'backups.shared') }}</p>
      <p class="small quiet">{{ t('backups.now') }} <code>hub daily-backup run</code></p>
    </template>
    <p>
      <RouterLink to="/admin/settings" class="button">{{ t('backups.settings') }}</RouterLink>
    </p>
  </section>
</template>

<style scoped>
.late {
  color: var(--ochre);
}
.path {
  overflow-wrap: anywhere;
}
dd {
  text-align: end;
}
code {
  white-space: nowrap;
}
dt {
  flex: none;
}
</style>
