<script setup lang="ts">
import type { RegisterLine } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** Who did what with a report, the latest first. */
defineProps<{ lines: RegisterLine[] }>()
const { t, date } = useFormat()
</script>

<template>
  <p v-if="!lines.length" class="quiet">{{ t('sealed.unopened') }}</p>
  <ol class="list small" data-testid="sealed-register">
    <li v-for="(it, at) in [...lines].reverse()" :key="at" class="row">
      <span class="quiet">{{ date(it.day) }} {{ it.time?.slice(0, 5) }}</span>
      <b>{{ it.reader }}</b>
      <span>{{ t(`sealed.did.${it.act}`, { about: it.about ?? t('sealed.theReporter') }) }}</span>
    </li>
  </ol>
</template>
