<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import Icon from '@/shared/components/Icon.vue'
import { useSession } from '@/shared/stores/session'
import { useBar } from './bar'
import BarLink from './BarLink.vue'
import { useHere } from './sitemap'
import SummonButton from './SummonButton.vue'

/** The tab bar of phones, the rail beside a room, the side bar of wide screens. Phones have an officer's places on Today. */
const session = useSession()
const route = useRoute()
const { own, ofOffice } = useBar()
const { here } = useHere()
const current = computed(() => (route.name === 'now' ? 'now' : here.value?.place.key))
</script>

<template>
  <header>
    <p class="brand">
      <img loading="lazy" src="/icons/hub.svg" alt="" width="32" height="32" /><strong>{{
        $t('app.name')
      }}</strong>
    </p>
    <nav :aria-label="$t('nav.label')">
      <SummonButton class="wide-only" data-testid="nav-summon" />
      <RouterLink v-if="session.governs" class="wide-only find" to="/search" data-testid="nav-search">
        <Icon name="search" /><span>{{ $t('nav.search') }}</span><kbd aria-hidden="true">Ctrl K</kbd>
      </RouterLink>
      <template v-for="(group, at) in [own, ofOffice]" :key="at">
        <p v-if="at && group.length" class="wide-only tiny quiet office">
          <span>{{ session.offices[0]?.nodeName }}</span>
        </p>
        <BarLink
          v-for="it in group"
          :key="it.key"
          class="entry"
          :class="{ 'wide-only': at }"
          :entry="it"
          :aria-current="current === it.key ? 'page' : undefined"
          :testid="`nav-${it.key}`"
        />
      </template>
    </nav>
  </header>
</template>

<style scoped>
header {
  position: sticky;
  bottom: 0;
  z-index: 5;
  background: var(--surface);
  border-top: 1px solid var(--line);
  padding-bottom: env(safe-area-inset-bottom);
}
nav {
  display: flex;
}
strong,
kbd,
.office span {
  display: none;
}
@media (max-width: 767px) {
  .brand,
  nav > .wide-only {
    display: none;
  }
}
@media (min-width: 768px) {
  header {
    top: 0;
    height: 100dvh;
    padding: 12px 6px;
    border: 0;
    border-right: 1px solid var(--line);
    background: none;
    overflow-y: auto;
  }
  .brand {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 10px;
    margin-bottom: 16px;
    font-size: 1.1875rem;
  }
  nav {
    flex-direction: column;
    gap: 2px;
  }
  nav > :is(.entry, .find, .button.summon) {
    flex: none;
    display: grid;
    justify-items: center;
    align-content: center;
    gap: 0;
    min-height: 52px;
    padding: 0;
    border-radius: var(--r-s);
    font-size: 0.75rem;
    line-height: 1.3;
  }
  .find {
    color: var(--ink-2);
    text-decoration: none;
  }
  :is(.entry, .find):is(:hover, [aria-current]) {
    background: var(--sunken);
  }
  .office {
    margin-block: 6px;
    border-top: 1px solid var(--line);
  }
}
@media (min-width: 1200px) {
  :not(.rail) > header {
    padding: 20px 12px;
  }
  :not(.rail) > header .brand {
    justify-content: start;
    padding-left: 10px;
  }
  :not(.rail) > header :is(strong, kbd),
  :not(.rail) > header .office span {
    display: block;
  }
  :not(.rail) > header nav > :is(.entry, .find, .button.summon) {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 2.75rem;
    padding: 0 10px;
    font-size: 0.9375rem;
    text-align: left;
  }
  :not(.rail) > header nav > .button.summon {
    gap: 4px;
    margin-bottom: 6px;
  }
  :not(.rail) > header .find {
    margin-bottom: 6px;
  }
  :not(.rail) > header .office {
    margin: 14px 10px 2px;
    border: 0;
  }
  :not(.rail) > header kbd,
  :not(.rail) > header .entry :deep(b) {
    position: static;
    margin-left: auto;
    background: none;
    color: inherit;
    font-family: inherit;
    font-size: 0.8125rem;
  }
}
</style>
