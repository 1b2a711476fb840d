<script setup lang="ts">
import { shallowRef } from 'vue'
import ConcernRow from '@/member/now/ConcernRow.vue'
import { get } from '@/shared/api/http'
import type { DuesRequest } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'
import ConfirmMany from './ConfirmMany.vue'
import DecideSheet from './DecideSheet.vue'

/** Members whose account an officer has reset, to be confirmed in person. The dues worklist has them while dues are on. */
const { t, date } = useFormat()
const list = usePaged(async () => ({ items: await get('/api/identity-checks') }))
const chosen = shallowRef<DuesRequest>()

function close() {
  chosen.value = undefined
  void list.load()
}
</script>

<template>
  <ListPage :list="list" :empty="t('funds.nothing')">
    <template #default="{ items }">
      <ConfirmMany :requests="items" @done="list.load()" />
      <ul class="card list">
        <ConcernRow v-for="it in items" :key="it.id" :what="nameOf(it)" :line="date(it.at)">
          <button type="button" class="button slim" @click="chosen = it">{{ t('funds.handle') }}</button>
        </ConcernRow>
      </ul>
    </template>
    <template #below><DecideSheet v-if="chosen" :request="chosen" @close="close" /></template>
  </ListPage>
</template>
