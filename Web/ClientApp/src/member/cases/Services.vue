<script setup lang="ts">
import { routes } from '@/later'
import { get } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import type { Tile } from '@/shared/routes'
import { casePath } from './api'
import CaseRow from './CaseRow.vue'
import { withKinds } from './kinds'
import Stale from '@/shared/pages/Stale.vue'
import { useKeptList } from './useKeptList'

/** 诉求与服务: what one can ask for, then one's own cases. */
const { t, locale } = useFormat()
const ASK: Tile = {
  order: 30,
  zh: ['问支部', '有事私下问支部，24 小时内答复'],
  en: ['Ask my branch', 'A private question, answered within 24 hours'],
}
const entries = [
  { ...ASK, path: '/ask' },
  ...routes.flatMap(({ path, meta }) =>
    meta?.entry ? { ...meta.entry, path: path.replace(/\/:.*/, '') } : [],
  ),
].sort((a, b) => a.order - b.order)
const list = useKeptList(() => withKinds(get('/api/me/cases')))
const { items, refusal } = list
useNotice(['case'], list.load)
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('cases.title') }}</h1>
    <nav class="entries" :class="{ brief: items?.length }" :aria-label="t('cases.title')">
      <RouterLink
        v-for="it in entries"
        :key="it.path"
        :to="it.path"
        class="card"
        :data-testid="`entry-${it.path.split('/').at(-1)}`"
      >
        <b>{{ it[locale][0] }}</b>
        <span class="small quiet purpose">{{ it[locale][1] }}</span>
      </RouterLink>
    </nav>
    <h2>{{ t('cases.mine') }}</h2>
    <Stale look="list" :as-of="list.asOf.value" :refusal="list.refusal.value" @retry="list.load" />
    <Loading v-if="!items && !refusal" :rows="3" />
    <StateBlock v-else-if="items && !items.length" class="card" :text="t('cases.none')" />
    <ul v-else-if="items" class="list card">
      <CaseRow v-for="it in items" :key="it.id" :summary="it" :to="casePath(it.id)" />
    </ul>
    <RouterLink to="/services/code" class="link" data-testid="case-by-code">{{
      t('cases.code.link')
    }}</RouterLink>
    <!-- In a tab of its own: leaving this one would show in who is online. -->
    <div class="entries apart">
      <a href="/box/" target="_blank" rel="noopener noreferrer" class="card" data-testid="report-link">
        <b>{{ t('cases.report') }}</b>
        <span class="small quiet">{{ t('cases.reportLine') }}</span>
      </a>
    </div>
  </div>
</template>

<style scoped>
.entries {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr));
  gap: 12px;
}
.apart {
  grid-template-columns: minmax(0, 1fr);
  padding-top: 16px;
  border-top: 1px solid var(--line);
}
.entries > a {
  display: grid;
  align-content: start;
  gap: 4px;
  color: inherit;
  text-decoration: none;
  border: 1px solid var(--edge);
}
.entries > a:hover {
  border-color: currentColor;
}
@media (min-width: 768px) {
  nav.entries {
    grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr));
  }
}
/* On a phone, whoever has cases sees them without scrolling. */
@media (max-width: 767px) {
  .brief {
    grid-template-columns: repeat(auto-fill, minmax(6.25rem, 1fr));
    gap: 8px;
  }
  .brief > a {
    align-content: center;
    padding: 12px 4px;
    text-align: center;
  }
  .brief .purpose {
    display: none;
  }
}
</style>
