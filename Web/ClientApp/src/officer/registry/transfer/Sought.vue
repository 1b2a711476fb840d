<script setup lang="ts">
import Lines from '@/officer/supervision/coverage/Lines.vue'
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'

/** Who was invited or visited, and who of them was found again. */
const props = defineProps<{ node: string }>()
const { t, date } = useFormat()
const lines = usePaged((_, after) => get('/api/transfers/pocket/sought', { node: props.node, after }), {
  key: () => props.node,
})
</script>

<template>
  <Lines :list="lines" :empty="t('transfer.notSought')" :heading="(it) => it.nodeName">
    <template #default="{ it }">
      <strong>{{ nameOf(it) || t('transfer.pocketHidden') }}</strong>
      <p class="small quiet">{{ t('transfer.found.first', { t: date(it.at) }) }}</p>
    </template>
    <template #act="{ it }">
      <span v-if="it.foundAt" class="tag pine">{{ t('transfer.found.on', { t: date(it.foundAt) }) }}</span>
    </template>
  </Lines>
</template>
