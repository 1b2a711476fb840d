<script setup lang="ts">
import { computed } from 'vue'
import type { SignedText } from '@/member/organisation/virtual/api'
import { useFormat } from '@/shared/format/useFormat'

/** One version of a text: since when, its checksum, and what it says. */
const props = defineProps<{ text: SignedText; inForce: boolean; coming: boolean }>()
const { t, say, date, clock } = useFormat()
const at = computed(() => `${date(props.text.effectiveAt)} ${clock(props.text.effectiveAt)}`)
</script>

<template>
  <li class="stack" :data-testid="`version-${text.document}-${text.version}`">
    <p class="row">
      <strong>{{ t('virtual.texts.versionOf', { n: text.version }) }}</strong>
      <span v-if="inForce" class="tag pine">{{ t('virtual.texts.inForce') }}</span>
      <span class="small quiet">{{
        t(coming ? 'virtual.texts.coming' : 'virtual.texts.since', { t: at })
      }}</span>
    </p>
    <details class="fold">
      <summary class="small">{{ t('virtual.texts.read') }}</summary>
      <p v-for="(line, n) in say({ zh: text.textZh, en: text.textEn }).split('\n')" :key="n">{{ line }}</p>
    </details>
    <p class="tiny quiet hash">SHA-256 {{ text.sha256 }}</p>
  </li>
</template>

<style scoped>
.stack {
  gap: 4px;
}
details p {
  margin-top: 8px;
}
.hash {
  font-family: ui-monospace, monospace;
}
</style>
