<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import Icon from '@/shared/components/Icon.vue'
import { useConsultations } from '@/shared/stores/consultations'
import { useDesk } from '@/shared/stores/desk'
import { useSession } from '@/shared/stores/session'
import SummonButton from './SummonButton.vue'
import { TABS } from './tabs'

/** The tab bar of phones, the rail beside a room, the side bar of wide screens. */
const session = useSession()
const lists = useConsultations()
const desk = useDesk()
const route = useRoute()

const tabs = computed(() => {
  const node = session.me?.node
  return [
    { key: 'now', to: '/', icon: 'today' },
    { key: 'study', to: '/study', icon: 'book' },
    { key: 'branch', to: node ? `/branch/${node}` : '/find', icon: 'people' },
    { key: 'me', to: '/me', icon: 'me', count: lists.unread, says: 'nav.replied' },
    { key: 'desk', to: '/org', icon: 'desk', count: desk.late, says: 'nav.late' },
  ] as const
})
/** Only the side bar has room for these. */
const tools = computed(() => {
  const { isOfficer, opens } = session
  return (
    [
      { key: 'search', to: '/search', icon: 'search', shown: true },
      { key: 'members', to: '/org/members', icon: 'list', shown: isOfficer },
      { key: 'meetings', to: '/org/meetings', icon: 'now', shown: opens(['operations']) },
      { key: 'dues', to: '/org/dues', icon: 'card', shown: opens(['finance']) },
      { key: 'stats', to: '/stats', icon: 'bars', shown: isOfficer },
    ] as const
  ).filter((it) => it.shown)
})
</script>

<template>
  <header>
    <p><img src="/icons/hub.svg" alt="" width="32" height="32" /><strong>{{ $t('app.name') }}</strong></p>
    <div class="call"><SummonButton data-testid="nav-summon" /></div>
    <nav :aria-label="$t('nav.label')">
      <template v-for="tab in tabs" :key="tab.key">
        <RouterLink
          v-if="tab.key !== 'desk' || session.governs"
          :to="tab.to"
          :aria-current="route.matched.length && TABS[tab.key].test(route.path) ? 'page' : undefined"
          :data-testid="`nav-${tab.key}`"
        >
          <Icon :name="tab.icon" /><span>{{ $t(`nav.${tab.key}`) }}</span>
          <b v-if="'count' in tab && tab.count" :data-testid="`nav-${tab.key}-count`">
            <span aria-hidden="true">{{ tab.count }}</span>
            <span class="sr-only">{{ $t(tab.says, { n: tab.count }) }}</span>
          </b>
        </RouterLink>
      </template>
      <RouterLink
        v-for="tool in tools"
        :key="tool.key"
        class="tool"
        :to="tool.to"
        :aria-current="route.path.startsWith(tool.to) ? 'page' : undefined"
        :data-testid="`nav-${tool.key}`"
      >
        <Icon :name="tool.icon" /><span>{{ $t(`nav.${tool.key}`) }}</span>
      </RouterLink>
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
p,
strong,
.call,
nav .tool {
  display: none;
}
nav {
  display: flex;
}
nav a {
  position: relative;
  flex: 1;
  display: grid;
  justify-items: center;
  align-content: center;
  min-height: 60px;
  color: var(--ink-2);
  text-decoration: none;
  font-size: 0.8125rem;
  line-height: 1.3;
}
nav a[aria-current] {
  color: var(--ink);
  font-weight: 600;
}
nav a:focus-visible {
  outline-offset: -4px;
}
b {
  position: absolute;
  inset: 4px auto auto calc(50% + 8px);
  min-width: 18px;
  padding: 0 5px;
  border-radius: 9px;
  background: var(--ink);
  color: var(--paper);
  font-size: 0.75rem;
  line-height: 18px;
  text-align: center;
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
  p {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 10px;
    margin-bottom: 16px;
    font-size: 1.1875rem;
  }
  nav {
    flex-direction: column;
    gap: 4px;
  }
  nav a {
    flex: none;
    min-height: 52px;
    border-radius: var(--r-s);
    font-size: 0.75rem;
  }
  nav a:hover,
  nav a[aria-current] {
    background: var(--sunken);
  }
}
@media (min-width: 1200px) {
  :not(.rail) > header {
    padding: 20px 12px;
  }
  :not(.rail) > header nav {
    gap: 2px;
  }
  :not(.rail) > header p {
    justify-content: start;
    padding-left: 10px;
  }
  :not(.rail) > header .call:has(a) {
    display: grid;
    height: 2.75rem;
    margin-bottom: 10px;
  }
  :not(.rail) > header strong {
    display: block;
  }
  :not(.rail) > header nav a {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 2.75rem;
    padding: 0 10px;
    font-size: 0.9375rem;
  }
  /* The tool itself is here to be marked. */
  :not(.rail) > header nav:has(.tool[aria-current]) > a:not(.tool) {
    background: none;
    color: var(--ink-2);
    font-weight: 400;
  }
  :not(.rail) > header b {
    position: static;
    margin-left: auto;
    background: none;
    color: var(--ink);
    font-size: 0.8125rem;
  }
}
</style>
