<script setup lang="ts">
import type { CaseReader } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** The officers who read a case: shown before it is sent, and below its thread. */
defineProps<{ nodeName: string; officers: CaseReader[] }>()
const { t, term } = useFormat()
const named = (it: CaseReader) => t('cases.officer', { name: it.name, role: term('role', it.role) })
</script>

<template>
  <p v-if="officers.length" class="small quiet" data-testid="case-readers">
    {{ t('cases.readership', { node: nodeName, names: officers.map(named).join(t('cases.comma')) }) }}
  </p>
</template>
