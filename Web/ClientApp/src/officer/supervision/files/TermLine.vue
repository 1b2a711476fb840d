<script setup lang="ts">
import type { FileTerm } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

defineProps<{ held: FileTerm }>()
const { t, date, term } = useFormat()
</script>

<template>
  <p>
    {{ held.nodeName }} {{ term('role', held.role) }} ·
    {{
      held.until
        ? t('files.between', { from: date(held.since), to: date(held.until - 1) })
        : t('files.since', { from: date(held.since) })
    }}
  </p>
</template>
