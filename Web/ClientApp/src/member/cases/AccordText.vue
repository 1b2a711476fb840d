<script setup lang="ts">
import type { Accord, CaseView } from '@/shared/api/schema'
import { useCaseWords } from './useCaseWords'

/** The latest version of what both sides have to accept, and who has. */
defineProps<{ view: CaseView; accord: Accord }>()
const { partyName } = useCaseWords()
</script>

<template>
  <div class="stack" data-testid="accord" :data-version="accord.version">
    <p class="text">{{ accord.text }}</p>
    <slot />
    <p class="small quiet">
      {{
        $t(accord.acceptedBy.length ? 'cases.accord.accepted' : 'cases.accord.open', {
          n: accord.version,
          names: accord.acceptedBy.map((side) => partyName(view, side)).join($t('cases.comma')),
        })
      }}
    </p>
  </div>
</template>

<style scoped>
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
