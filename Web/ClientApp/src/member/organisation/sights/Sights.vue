<script setup lang="ts">
import { computed } from 'vue'
import Unconfirmed from './Unconfirmed.vue'
import { get } from '@/shared/api/http'
import type { DisplayPurpose, VisibilityView } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'

/** 谁能看到我的什么. The hub makes the rows from what its routes declare. */
const GROUPS = ['choice', 'named', 'private'] as const
const { t } = useFormat()
const { data, refusal, load } = useReader(async () => {
  const [{ sights }, privacy] = await Promise.all([get('/api/me/sights'), get('/api/me/privacy')])
  return { sights, privacy }
})

const groupOf = (ground: DisplayPurpose) => (ground === 'choice' || ground === 'private' ? ground : 'named')
const groups = computed(() =>
  GROUPS.map((key) => ({ key, rows: data.value?.sights.filter((it) => groupOf(it.ground) === key) ?? [] })),
)
const readersOf = (row: VisibilityView) =>
  row.readers.map((it) => t(`sights.readers.${it}`)).join(t('sights.and'))
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Unconfirmed />
    <StateBlock v-if="refusal && !data" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" />
    <template v-else>
      <section
        v-for="group in groups"
        :key="group.key"
        class="card stack"
        :data-testid="`sights-${group.key}`"
      >
        <h2>{{ t(`sights.groups.${group.key}`) }}</h2>
        <template v-if="group.key === 'choice'">
          <p data-testid="sights-setting">
            {{ t(`sights.setting.${data.privacy.audience}`) }}
            {{
              data.privacy.conflicts.length ? t('sights.conflicts', { n: data.privacy.conflicts.length }) : ''
            }}
          </p>
          <div>
            <RouterLink class="button slim" to="/me/privacy">{{ t('sights.change') }}</RouterLink>
          </div>
        </template>
        <ul class="list">
          <li v-for="row in group.rows" :key="row.shown" :data-testid="`sight-${row.shown}`">
            <h3>{{ t(`sights.shown.${row.shown}`) }}</h3>
            <p v-if="group.key === 'named'">{{ t('sights.seenBy', { who: readersOf(row) }) }}</p>
            <p :class="{ 'small quiet': group.key !== 'private' }">
              {{ t(`sights.about.${row.shown}`) }} {{ row.isAudited ? t('sights.audited') : '' }}
            </p>
          </li>
        </ul>
      </section>
      <p class="small quiet">{{ t('sights.written') }}</p>
      <div>
        <RouterLink class="button slim" to="/me/data">{{ t('sights.looks') }}</RouterLink>
      </div>
    </template>
  </div>
</template>
