<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { HeldDeletion } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import SaveBackupKey from './SaveBackupKey.vue'

/** What the hub's data needs from the top secretary: saving the backup key, and releasing deletions that wait. */
const { t, say, count } = useFormat()
const { data, refusal, load } = useGet('/api/safekeeping')
const isConfirmingClock = ref(false)
const releasing = shallowRef<HeldDeletion>()
const downloadKey = () => post('/api/safekeeping/backup-key/download', {})
const confirmKey = (secret: string) => post('/api/safekeeping/backup-key/confirm', { secret })
const confirmClock = () => post('/api/safekeeping/clock', {}).then(load)
const release = () => post('/api/safekeeping/deletions', { ...releasing.value! }).then(load)
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <template v-if="data">
      <section v-if="data.clockDoubt" class="card stack" data-testid="clock-doubt">
        <h2>{{ t('safekeeping.clock.title') }}</h2>
        <p>{{ say(data.clockDoubt) }}</p>
        <p class="small quiet">{{ t('safekeeping.clock.advice') }}</p>
        <button type="button" class="button" data-testid="clock-confirm" @click="isConfirmingClock = true">
          {{ t('safekeeping.clock.confirm') }}
        </button>
      </section>
      <section v-if="data.held.length" class="card stack" data-testid="held-deletions">
        <h2>{{ t('retention.unusual.title') }}</h2>
        <p class="small quiet">{{ t('retention.unusual.lead') }}</p>
        <ul class="list">
          <li v-for="it in data.held" :key="it.kind" class="spread">
            <p>
              <b>{{ t(`retention.kinds.${it.kind}`) }}</b>
              {{ t('retention.unusual.amount', { n: count(it.count) }) }}
              <template v-if="it.kind === 'strayFiles'">{{ t('retention.unusual.strayFiles') }}</template>
            </p>
            <button
              type="button"
              class="button slim release"
              data-testid="held-release"
              @click="releasing = it"
            >
              {{ t('retention.unusual.apply') }}
            </button>
          </li>
        </ul>
      </section>
      <SaveBackupKey
        class="card"
        :model-value="data.keyIsSaved"
        :download="downloadKey"
        :confirm="confirmKey"
        @update:model-value="load"
      />
      <p v-if="!data.clockDoubt && !data.held.length" class="quiet" data-testid="none-waits">
        {{ t('safekeeping.noneWaits') }}
      </p>
    </template>
    <StateBlock v-else-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else :rows="4" />
    <ConfirmSheet
      v-if="isConfirmingClock"
      :title="t('safekeeping.clock.title')"
      :text="t('safekeeping.clock.ask')"
      :confirm="t('safekeeping.clock.confirm')"
      :run="confirmClock"
      @close="isConfirmingClock = false"
    />
    <ConfirmSheet
      v-if="releasing"
      :title="t(`retention.kinds.${releasing.kind}`)"
      :text="t('retention.unusual.warning')"
      :confirm="t('retention.unusual.apply')"
      :run="release"
      @close="releasing = undefined"
    />
  </div>
</template>

<style scoped>
.release {
  flex: none;
}
</style>
