<script setup lang="ts">
import { computed } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readOwnDevelopment, readRights } from './api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import AppealLink from '@/shared/pages/AppealLink.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import FileSteps from '@/member/registry/development/FileSteps.vue'
import Rights from './Rights.vue'

/** What one may do, place by place, and why not: home first. */
const { t, term, date } = useFormat()

const { data, refusal, load } = useReader(() => Promise.all([readRights(), readOwnDevelopment()]))
const own = computed(() => data.value?.[0])
const file = computed(() => data.value?.[1])
useNotice(['me'], load)
const isSetBack = computed(
  () =>
    ['steppedBack', 'extended', 'ended'].includes(file.value?.steps.at(-1)?.step ?? '') ||
    file.value?.resolutions.some((it) => it.state === 'rejected'),
)
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="refusal && !own" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!own" />
    <template v-else>
      <p v-if="own.grantedUntil" class="card note" data-testid="rights-granted">
        {{ t('rights.granted', { day: date(own.grantedUntil) }) }}
      </p>
      <section v-if="own.offices.length" class="card stack">
        <h2>{{ t('rights.myOffices') }}</h2>
        <ul class="list">
          <li v-for="it in own.offices" :key="it.node + it.role" class="spread">
            <span>{{ it.nodeName }} · {{ term('role', it.role) }}</span>
            <span class="small quiet">{{
              it.until ? t('rights.until', { day: date(it.until) }) : t('rights.noUntil')
            }}</span>
          </li>
        </ul>
      </section>
      <Rights
        v-for="place in own.places"
        :key="place.node + place.kind"
        :rights="place.rights"
        data-testid="rights-place"
      >
        <div class="spread">
          <h2>{{ place.name }}</h2>
          <span class="tag">{{ t(`rights.kinds.${place.kind ?? 'instructor'}`) }}</span>
        </div>
      </Rights>
      <section v-if="file && file.steps.length" class="card stack">
        <h2>{{ t('rights.ownWay') }}</h2>
        <FileSteps :file="file" />
        <AppealLink v-if="isSetBack" />
      </section>
    </template>
  </div>
</template>

<style scoped>
.note {
  background: var(--ochre-soft);
  color: var(--ochre);
}
</style>
