<script setup lang="ts">
import type { BranchAudit } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** An audit as an `li`. */
defineProps<{ audit: BranchAudit }>()
const { t, date } = useFormat()
</script>

<template>
  <li data-testid="audit-line">
    <RouterLink class="link" :to="`/org/audits/${audit.id}`"
      >{{ audit.nodeName }} · {{ date(audit.day) }}</RouterLink
    >
    <p class="small quiet">
      {{
        t(`assessment.audit.${audit.cancelledAt ? 'cancelled' : audit.reportedAt ? 'reported' : 'announced'}`)
      }}
      <template v-if="audit.findings">
        · {{ t('assessment.audit.found', { n: audit.findings, open: audit.openFindings }) }}</template
      >
    </p>
  </li>
</template>
