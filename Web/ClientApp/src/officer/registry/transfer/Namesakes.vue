<script setup lang="ts">
import { shallowRef } from 'vue'
import Lines from '@/officer/supervision/coverage/Lines.vue'
import { get, post } from '@/shared/api/http'
import type { Namesake } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Withdrawals from '@/officer/organisation/remedies/Withdrawals.vue'
import { usePaged } from '@/shared/reading/usePaged'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'

/** Members who share name and phone with somebody on another roster. */
const props = defineProps<{ node: string }>()
const { t, term } = useFormat()
const lines = usePaged((_, after) => get('/api/transfers/pocket/namesakes', { node: props.node, after }), {
  key: () => props.node,
})
const asked = shallowRef<Namesake>()
/** Their line is gone from the list, so the way back stands above it. */
const told = shallowRef<Namesake>()

async function tellApart() {
  await post('/api/members/{id}/apart', {}, { id: asked.value!.member! })
  told.value = asked.value
  await lines.load()
}

async function withdrawn() {
  told.value = undefined
  await lines.load()
}
</script>

<template>
  <p class="small quiet">{{ t('transfer.namesake.lead') }}</p>
  <div v-if="told?.member" :key="told.member" class="card stack">
    <strong><PersonName :of="told" /></strong>
    <Withdrawals :member="told.member" only="namesake" @done="withdrawn" />
  </div>
  <Lines :list="lines" :empty="t('transfer.namesake.none')" :heading="(it) => it.nodeName">
    <template #default="{ it }">
      <strong>{{ nameOf(it) || t('transfer.pocketHidden') }}</strong>
      <p class="small quiet">
        {{ term('relation', it.relation) }} ·
        {{
          it.otherNodeName
            ? t('transfer.namesake.also', { name: it.otherNodeName })
            : t('transfer.namesake.elsewhere')
        }}
      </p>
    </template>
    <template #act="{ it }">
      <button v-if="it.member" type="button" class="button slim" @click="asked = it">
        {{ t('transfer.namesake.apart') }}<span class="sr-only"><PersonName :of="it" /></span>
      </button>
    </template>
  </Lines>
  <ConfirmSheet
    v-if="asked"
    :title="nameOf(asked)"
    :text="t('transfer.namesake.ask')"
    :confirm="t('transfer.namesake.apart')"
    :run="tellApart"
    @close="asked = undefined"
  />
</template>
