<script setup lang="ts">
import { computed } from 'vue'
import Icon from '@/shared/components/Icon.vue'
import { offered, slugOf } from '@/shared/places/locate'
import { useHere } from '@/shared/shell/sitemap'
import { useSession } from '@/shared/stores/session'

/** The pages that this one leads to, each with what it is for. The slot takes what is new on one. */
const session = useSession()
const { here, words } = useHere()
const pages = computed(() => offered(here.value?.pages.at(-1)?.pages, session))
</script>

<template>
  <ul class="card rows" data-testid="page-rows">
    <li v-for="it in pages" :key="it.to">
      <RouterLink :to="it.to" :data-testid="`to-${slugOf(it)}`">
        <span>
          <b>{{ words(it.name) }}</b>
          <span v-if="it.line" class="small quiet">{{ words(it.line) }}</span>
        </span>
        <slot :to="it.to" />
        <Icon name="chevron" />
      </RouterLink>
    </li>
  </ul>
</template>

<style scoped>
.rows {
  padding-block: 0;
}
li + li {
  border-top: 1px solid var(--line);
}
a {
  display: flex;
  align-items: center;
  gap: 8px;
  padding-block: 10px;
  text-decoration: none;
}
a > :first-child {
  flex: 1;
  display: grid;
  line-height: 1.45;
}
a:hover b {
  text-decoration: underline;
}
svg {
  color: var(--ink-2);
}
</style>
