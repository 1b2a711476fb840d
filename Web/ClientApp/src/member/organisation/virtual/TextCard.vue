<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from '@/shared/i18n'
import type { SignedText } from './api'

/** One text to sign: its beginning at once, all of it at a touch, its version and checksum, and the signature. */
const props = defineProps<{ text: SignedText }>()
const signed = defineModel<boolean>({ required: true })
const { t, locale } = useI18n()
const zh = computed(() => locale.value === 'zh')
const lines = computed(() => (zh.value ? props.text.textZh : props.text.textEn).split('\n'))
</script>

<template>
  <section class="card stack text">
    <h2>{{ zh ? text.titleZh : text.titleEn }}</h2>
    <p>{{ lines[0] }}</p>
    <details class="fold">
      <summary class="small" :data-testid="`read-${text.document}`">{{ t('virtual.read') }}</summary>
      <p v-for="line in lines.slice(1)" :key="line">{{ line }}</p>
      <p class="small quiet">{{ t('virtual.hash', { h: text.sha256 }) }}</p>
    </details>
    <p class="small quiet">{{ t('virtual.version', { n: text.version }) }}</p>
    <label class="row check">
      <input v-model="signed" type="checkbox" required :data-testid="`sign-${text.document}`" />{{
        t('virtual.sign')
      }}
    </label>
  </section>
</template>

<style scoped>
details p {
  margin-top: 8px;
}
.check {
  flex-wrap: nowrap;
  min-height: 44px;
  font-weight: 600;
}
.check input {
  flex: none;
  width: 22px;
  height: 22px;
}
</style>
