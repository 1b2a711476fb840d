<script setup lang="ts">
import { computed, ref, watchPostEffect } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import HeldPage from '@/shared/forms/HeldPage.vue'
import { isHeld } from '@/shared/forms/unsent'
import { usePrefs } from '@/shared/stores/prefs'
import PasswordSheet from './PasswordSheet.vue'
import SignIn from './SignIn.vue'
import { useOperator } from './useOperator'

/** Around every page of 系统管理: the sign-in, then the pages of the operator's duties. */
const { t, say } = useFormat()
const route = useRoute()
const router = useRouter()
const prefs = usePrefs()
const { operator, refusal, expired, load, signedIn, signOut } = useOperator()
const changing = ref(false)
const isMine = (page = route.meta.admin) => !page?.duty || operator.value?.duties.includes(page.duty)
const pages = computed(() =>
  router
    .getRoutes()
    .filter((it) => it.meta.admin && isMine(it.meta.admin))
    .sort((a, b) => a.meta.admin!.order - b.meta.admin!.order),
)
// On a phone the menu scrolls sideways.
const menu = ref<HTMLElement>()
watchPostEffect(() =>
  menu.value?.querySelector(`[href="${route.path}"]`)?.scrollIntoView({ block: 'nearest', inline: 'center' }),
)
</script>

<template>
  <HeldPage v-if="operator" :held="isHeld"
    ><div class="admin">
      <aside>
        <p class="brand">
          <img src="/icons/hub.svg" alt="" width="32" height="32" /><strong>{{
            t('operators.title')
          }}</strong>
        </p>
        <nav ref="menu" :aria-label="t('operators.title')">
          <RouterLink
            v-for="page in pages"
            :key="page.path"
            :to="page.path"
            :data-testid="`admin-nav-${page.path.split('/')[2] ?? 'overview'}`"
          >
            {{ say(page.meta.admin!) }}
          </RouterLink>
        </nav>
      </aside>
      <RouterView v-if="isMine()" />
      <div v-else class="page"><StateBlock class="card" :text="t('operators.notMine')" /></div>
      <footer class="small">
        <b data-testid="admin-name">{{ operator.name }}</b>
        <button type="button" class="link" @click="changing = true">{{ t('operators.change') }}</button>
        <button type="button" class="link" @click="prefs.speak(prefs.locale === 'zh' ? 'en' : 'zh')">
          {{ prefs.locale === 'zh' ? 'English' : '中文' }}
        </button>
        <button type="button" class="link" data-testid="admin-sign-out" @click="signOut">
          {{ t('operators.signOut') }}
        </button>
      </footer>
      <PasswordSheet v-if="changing" :name="operator.name" @close="changing = false" /></div
  ></HeldPage>
  <SignIn v-if="operator === null || isHeld" :expired="expired" @done="signedIn" />
  <div v-else-if="!operator" class="page">
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else :rows="5" />
  </div>
</template>

<style scoped>
.admin {
  display: grid;
  grid-template: auto 1fr auto / minmax(0, 1fr);
  min-height: 100dvh;
}
.admin > .page {
  width: 100%;
  align-content: start;
}
aside {
  padding: 12px 12px 0;
}
.brand {
  display: flex;
  align-items: center;
  gap: 10px;
  margin-bottom: 12px;
  padding-left: 4px;
  font-size: 1.1875rem;
}
nav {
  display: flex;
  gap: 2px;
  overflow-x: auto;
}
nav a {
  flex: none;
  display: flex;
  align-items: center;
  min-height: 2.75rem;
  padding: 0 10px;
  border-radius: var(--r-s);
  color: var(--ink-2);
  font-size: 0.9375rem;
  text-decoration: none;
}
nav a:focus-visible {
  outline-offset: -3px;
}
nav a:hover,
nav a[aria-current] {
  background: var(--sunken);
}
nav a[aria-current] {
  color: var(--ink);
  font-weight: 600;
}
footer {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 16px;
  padding: 8px 16px;
}
@media (min-width: 768px) {
  .admin {
    grid-template: 1fr auto / 200px minmax(0, 1fr);
  }
  .admin > .page {
    grid-area: 1 / 2 / 3;
  }
  aside,
  footer {
    border-right: 1px solid var(--line);
  }
  aside {
    padding-top: 20px;
  }
  .brand {
    padding-left: 10px;
  }
  nav,
  footer {
    flex-direction: column;
  }
  footer {
    align-items: start;
    padding: 16px 22px;
    overflow-wrap: anywhere;
  }
}
</style>
