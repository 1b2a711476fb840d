<script setup lang="ts">
import Seats from '@/shared/components/Seats.vue'
import { usePrefs } from '@/shared/stores/prefs'

/** What stands around the pages of an invitation. */
defineProps<{ title: string; line?: string }>()
const prefs = usePrefs()
</script>

<template>
  <div class="page stack welcome">
    <Seats aria-hidden="true" :expected="30" :here="18" you="kept"><i /></Seats>
    <header>
      <h1>{{ title }}</h1>
      <p v-if="line" class="quiet">{{ line }}</p>
    </header>
    <slot />
    <p class="spread small">
      <RouterLink class="link" to="/sign-in">{{ $t('join.signIn') }}</RouterLink>
      <button type="button" :aria-pressed="prefs.largeType" @click="prefs.largeType = !prefs.largeType">
        {{ $t('signIn.large') }}
      </button>
      <button type="button" @click="prefs.speak(prefs.locale === 'zh' ? 'en' : 'zh')">
        {{ prefs.locale === 'zh' ? 'English' : '中文' }}
      </button>
    </p>
  </div>
</template>

<style scoped>
.welcome {
  gap: 16px;
  max-width: 30rem;
  padding-inline: 16px;
}
.seats {
  width: min(50%, 14rem);
  margin: 0 auto;
}
header {
  text-align: center;
}
h1 {
  font-size: 1.375rem;
}
.link {
  margin-right: auto;
}
button {
  flex: none;
  min-width: 2.75rem;
  min-height: 2.75rem;
  padding: 0;
  color: var(--ink-2);
}
</style>
