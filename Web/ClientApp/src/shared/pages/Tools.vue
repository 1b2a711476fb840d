<script setup lang="ts">
import { useRouter } from 'vue-router'
import { useFormat } from '@/shared/format/useFormat'
import type { Locale } from '@/shared/i18n'
import { useSession } from '@/shared/stores/session'

/** The way to every page for officers: those that name a tile in their route. */
const props = defineProps<{ testid?: string }>()
const { t, locale } = useFormat()
const session = useSession()
const tiles = useRouter()
  .getRoutes()
  .filter(({ meta }) => session.opens(meta.posts))
  .flatMap(({ path, meta }) => (meta.tile ? { ...meta.tile, to: path.replace(/\/:.*/, '') } : []))
  .filter((it) => !it.root || session.me?.operator)
  .filter((it) => !it.role || session.offices.some((office) => office.role === it.role))
  .sort((a, b) => a.order - b.order)
const idOf = (path: string) => props.testid && `${props.testid}-${path.split('/').at(-1)}`
</script>

<template>
  <nav v-if="tiles.length" class="stack" :aria-label="t('nav.all')">
    <h2>{{ t('nav.all') }}</h2>
    <ul>
      <li v-for="it in tiles" :key="it.to">
        <RouterLink :to="it.to" :title="it[locale as Locale][1]" :data-testid="idOf(it.to)">{{
          it[locale as Locale][0]
        }}</RouterLink>
      </li>
    </ul>
  </nav>
</template>

<style scoped>
h2 {
  font-size: 0.9375rem;
}
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr));
  gap: 0 12px;
}
li a {
  display: flex;
  align-items: center;
  min-height: 2.75rem;
  border-top: 1px solid var(--line);
  text-decoration: none;
}
li a:hover {
  text-decoration: underline;
}
.router-link-active {
  font-weight: 600;
}
</style>
