<script setup lang="ts">
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import { get, post } from '@/shared/api/http'
import type { FormerMember } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import ActButton from '@/shared/pages/ActButton.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'

/** Those whose membership here has ended, and the way back for an ending that was a mistake. */
const { t, date } = useFormat()
const desk = useDeskNode()
const { items, next, refusal, load, more } = usePaged(
  async (_, from) => {
    const id = desk.node.value
    if (!id) return { items: [] }
    const page = await get('/api/nodes/{id}/former-members', { id, offset: Number(from ?? 0) })
    return { items: page.people, next: page.next?.toString() }
  },
  { key: () => desk.node.value },
)
const lineOf = (it: FormerMember) =>
  [t('roll.ended', { why: t(`roll.why.${it.why}`), day: date(it.day ?? it.at) }), it.nodeName, it.reason]
    .filter(Boolean)
    .join(' · ')
const restore = (id: string) => () => post('/api/roster/changes/{id}/undo', {}, { id })
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Pending v-if="!desk.nodes.value" :refusal="desk.refusal.value" @retry="desk.load" />
    <template v-else>
      <NodePicker v-model="desk.node.value" :nodes="desk.nodes.value" />
      <Pending v-if="!items || refusal" :refusal="refusal" @retry="load" />
      <StateBlock v-else-if="!items.length" class="card" :text="t('members.former.none')" />
      <ul v-else class="card list">
        <li v-for="it in items" :key="it.member" class="spread" data-testid="former">
          <div>
            <p>{{ nameOf(it) || t('roll.withheld') }}</p>
            <p class="small quiet">{{ lineOf(it) }}</p>
          </div>
          <span v-if="it.change && it.isForAbove" class="small quiet">{{ t('members.former.above') }}</span>
          <ActButton
            v-else-if="it.change"
            :label="t('members.former.restore')"
            testid="former-restore"
            :run="restore(it.change)"
            @done="load"
          >
            <p>{{ t('members.former.effect', { name: nameOf(it) }) }}</p>
          </ActButton>
        </li>
      </ul>
      <button v-if="next" type="button" class="button slim" @click="more">{{ t('act.more') }}</button>
    </template>
  </div>
</template>
