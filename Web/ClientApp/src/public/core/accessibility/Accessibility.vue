<script setup lang="ts">
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useI18n } from '@/shared/i18n'
import { useGet } from '@/shared/reading/useGet'

/** The accessibility statement. It claims only what docs/develop/promises.md backs. */
const { t, tm } = useI18n()
const { data: contact, refusal } = useGet('/api/contact')
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('accessibility.title') }}</h1>
    <p>{{ t('accessibility.lead') }}</p>
    <section v-for="part in ['tested', 'fails', 'untested']" :key="part" class="card stack">
      <h2>{{ t(`accessibility.headings.${part}`) }}</h2>
      <ul>
        <li v-for="line in Object.values(tm(`accessibility.${part}`) ?? {})" :key="`${line}`">{{ line }}</li>
      </ul>
    </section>
    <section id="contact" class="card stack" data-testid="contact">
      <h2>{{ t('accessibility.headings.contact') }}</h2>
      <RefusalNote :refusal="refusal" />
      <template v-if="contact">
        <p>{{ t('accessibility.help', { who: contact.accessibility || t('accessibility.branch') }) }}</p>
        <p>{{ t('accessibility.security', { who: contact.security || t('accessibility.it') }) }}</p>
      </template>
    </section>
    <p>
      <RouterLink class="button slim" to="/">{{ t('accessibility.back') }}</RouterLink>
    </p>
  </div>
</template>

<style scoped>
ul {
  display: grid;
  gap: 8px;
  padding-left: 1.25em;
  list-style: disc;
}
p {
  overflow-wrap: anywhere;
}
</style>
