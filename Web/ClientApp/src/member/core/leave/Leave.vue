<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { addressOf } from '@/member/gatherings/room/links'

/** Before a link leads out: whose site it is. Nobody is sent on by themselves. */
const { t } = useFormat()
const route = useRoute()
const typed = computed(() => String(route.query.to ?? ''))
const url = computed(() => addressOf(typed.value))
// The browser writes letters beyond a–z as xn--…: what looks like a known name is seen to be another.
const disguised = computed(() => url.value?.hostname.split('.').some((it) => it.startsWith('xn--')) ?? false)
const written = computed(() => /^https:\/\/([^/?#:]+)/i.exec(typed.value)?.[1] ?? '')
</script>

<template>
  <main class="page leave">
    <section v-if="url" class="card stack" data-testid="leave">
      <h1>{{ t('leave.title') }}</h1>
      <p>{{ t('leave.leads') }}</p>
      <p class="host" data-testid="leave-host">{{ url.hostname }}</p>
      <p v-if="disguised" class="warning" role="alert" data-testid="leave-disguised">
        {{ t('leave.disguised', { written }) }}
      </p>
      <p class="small quiet">{{ url.href }}</p>
      <p>{{ t('leave.unknown') }}</p>
      <a class="button primary wide" :href="url.href" rel="noopener noreferrer" data-testid="leave-go">{{
        t('leave.go')
      }}</a>
    </section>
    <StateBlock v-else class="card" :title="t('leave.wrong')" :text="t('leave.only')" />
  </main>
</template>

<style scoped>
.leave {
  max-width: 560px;
}
.host {
  font-size: 1.375rem;
  font-weight: 600;
  overflow-wrap: anywhere;
}
.warning {
  color: var(--ochre);
  font-weight: 600;
}
</style>
