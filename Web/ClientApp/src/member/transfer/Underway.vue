<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { readOwnTransfers, type OwnTransfers } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { useWords } from '@/shared/i18n'
import { useLiveRead } from '@/shared/live/useNotice'
import ConcernRow from '@/member/now/ConcernRow.vue'
import { isClosed } from './stages'

/** A transfer of mine that is on its way, for the page of today. Silent where there is none. */
const { t } = useFormat()
const own = shallowRef<OwnTransfers>()
const running = computed(() => own.value?.transfers.filter((it) => !isClosed(it.state)) ?? [])

async function load() {
  const read = await readOwnTransfers().catch(() => undefined)
  if (read?.transfers.length) await useWords(['transfer'])
  own.value = read
}
useLiveRead(['transfer'], load)
</script>

<template>
  <ConcernRow
    v-for="it in running"
    :key="it.id"
    :what="t('transfer.underway', { name: it.targetName })"
    :line="t(`transfer.state.${it.state}`)"
    :to="`/transfer/${it.id}`"
    :act="t('transfer.look')"
    data-testid="now-transfer"
  />
</template>
