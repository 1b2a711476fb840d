<script setup lang="ts">
import { computed } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readOwnTransfers } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { useWords } from '@/shared/i18n'
import { useLiveRead } from '@/shared/live/useNotice'
import ConcernRow from '@/member/now/ConcernRow.vue'
import { useSaved } from '@/member/now/saved'
import { isClosed } from './stages'

/** A transfer of mine that is on its way, for the page of today. Silent where there is none. */
const { t } = useFormat()
const { data: own, load } = useReader(
  async () => {
    const read = await readOwnTransfers()
    if (read.transfers.length || read.invitation) await useWords(['transfer'])
    return read
  },
  { when: () => false },
)
const running = computed(() =>
  own.value?.transfers
    .filter((it) => !isClosed(it.state))
    .map((it) => ({
      id: it.id,
      what: t('transfer.underway', { name: it.targetName }),
      line: t(`transfer.state.${it.state}`),
    })),
)
useSaved('transfers', () => running.value?.map(({ what, line }) => ({ what, line })))
useLiveRead(['transfer'], load)
</script>

<template>
  <ConcernRow
    v-if="own?.invitation && !own.invitation.answer"
    :what="t('transfer.invite.title', { name: own.invitation.targetName })"
    :line="own.invitation.byName"
    to="/transfer"
    :act="t('transfer.look')"
    data-testid="now-invitation"
  />
  <ConcernRow
    v-for="it in running"
    :key="it.id"
    :what="it.what"
    :line="it.line"
    :to="`/transfer/${it.id}`"
    :act="t('transfer.look')"
    data-testid="now-transfer"
  />
</template>
