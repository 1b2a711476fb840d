<script setup lang="ts">
import { ref } from 'vue'
import { readTransferDesk, type Transfer } from '@/member/registry/transfer/api'
import TransferRow from '@/member/registry/transfer/TransferRow.vue'
import Either from '@/shared/pages/Either.vue'
import ListPage from '@/shared/pages/ListPage.vue'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'

/** What waits for me, the earliest deadline first and so what is late on top; or every case of my nodes. */
const { t } = useFormat()
const all = ref(false)
const list = usePaged(async () => ({ items: (await readTransferDesk(all.value)).transfers }), {
  key: () => all.value,
})
useNotice(['transfer'], list.load)
const way = (it: Transfer) => `${it.sourceName || t('transfer.outside')} → ${it.targetName}`
</script>

<template>
  <ListPage :list="list" :empty="t('transfer.deskEmpty')" :how="t('transfer.deskHow')">
    <template #filters>
      <Either
        v-model="all"
        :label="t('transfer.desk')"
        :off="[t('transfer.waiting'), 'desk-mine']"
        :on="[t('transfer.all'), 'desk-all']"
      />
    </template>
    <template #next
      ><RouterLink class="button slim" to="/org/letter">{{ t('transfer.signed.read') }}</RouterLink></template
    >
    <template #default="{ items }">
      <ul v-if="all" class="list card" data-testid="transfer-desk">
        <li v-for="it in items" :key="it.id"><TransferRow :item="it" /></li>
      </ul>
      <ol v-else class="card" data-testid="transfer-desk" aria-live="polite">
        <WaitingRow
          v-for="(it, at) in items"
          :key="it.id"
          :since="it.since"
          :due="it.deadline"
          :what="
            it.kind === 'unit'
              ? t('transfer.unitTitle', { n: it.count })
              : nameOf({ member: it.member, name: it.memberName })
          "
          :limit="way(it)"
        >
          <RouterLink
            class="button slim"
            :class="{ primary: !at }"
            :to="`/transfer/${it.id}`"
            data-testid="transfer-row"
            >{{ t('org.transfer.act') }}</RouterLink
          >
        </WaitingRow>
      </ol>
    </template>
  </ListPage>
</template>

<style scoped>
.ways {
  gap: 0 20px;
}
</style>
