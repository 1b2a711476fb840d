<script setup lang="ts">
import { computed } from 'vue'
import type { Right } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'

/** First what the member may not do, and why; all the rest in one line. */
const props = defineProps<{ rights: Right[] }>()
const { t, term, say } = useFormat()
/** Rights that are denied for one reason stand together. */
const denied = computed(() => {
  const found = new Map<string, string[]>()
  for (const it of props.rights.filter((it) => !it.allowed)) {
    const why = it.zh && it.en ? say({ zh: it.zh, en: it.en }) : ''
    found.set(why, [...(found.get(why) ?? []), it.right])
  }
  return [...found]
})
const allowed = computed(() => props.rights.filter((it) => it.allowed))
</script>

<template>
  <section class="card stack">
    <slot />
    <ul v-if="denied.length" class="list">
      <li v-for="[why, which] in denied" :key="why" :data-right="which.join(' ')" data-testid="me-right">
        <b>{{ t('me.cannot', { what: which.map((it) => term('right', it)).join(t('me.and')) }) }}</b>
        <p class="small quiet">{{ why }}</p>
      </li>
    </ul>
    <details v-if="allowed.length" class="fold" data-testid="me-allowed">
      <summary>{{ t(denied.length ? 'me.canRest' : 'me.canAll', { n: allowed.length }) }}</summary>
      <ul class="list">
        <li v-for="it in allowed" :key="it.right" :data-right="it.right">
          {{ term('right', it.right) }}
          <p v-if="it.zh && it.en" class="small quiet">{{ say({ zh: it.zh, en: it.en }) }}</p>
        </li>
      </ul>
    </details>
  </section>
</template>
