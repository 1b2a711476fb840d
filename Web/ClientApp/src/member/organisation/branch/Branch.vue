<script setup lang="ts">
import { readNode } from '@/shared/api/gatherings'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useEvent } from '@/shared/live/useEvent'
import { useNotice } from '@/shared/live/useNotice'
import ClubCard from '@/member/organisation/club/ClubCard.vue'
import ChatList from '@/member/gatherings/chat/ChatList.vue'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import QrButton from '@/member/registry/data/QrButton.vue'
import Facts from './Facts.vue'
import Schedule from './Schedule.vue'
import ThisMonth from './ThisMonth.vue'
import Stars from './Stars.vue'

/** A node of the tree. Nothing here is polled: the hub says when it has to be read again. */
const props = defineProps<{ id: string }>()
/** Notices whose id is the node itself. */
const CHANGES = ['members', 'node', 'transfer', 'standing'] as const
/** Where those stand who have left. */
const NO_BRANCH = 'x-outside'
const { term } = useFormat()
const session = useSession()

const {
  data: node,
  refusal,
  load,
} = useReader(async () => (props.id === NO_BRANCH ? undefined : readNode(props.id)), { key: () => props.id })
useNotice(
  CHANGES,
  () => void load(),
  () => props.id,
)
useEvent('news', (news) => {
  if (news.gathering.node === props.id) void load()
})
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <StateBlock v-if="id === NO_BRANCH" class="card" :text="$t('branch.none')" data-testid="no-branch">
        <RouterLink class="button slim" to="/me/changes">{{ $t('branch.noneWhy') }}</RouterLink>
      </StateBlock>
      <template v-else-if="!node">
        <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
        <Loading v-else as="hall" />
      </template>
      <template v-else>
        <header>
          <p class="small quiet">
            {{ term('kind', node.kind) }}<template v-if="node.parentName"> · {{ node.parentName }}</template>
          </p>
          <div class="spread">
            <h1>{{ node.name }}</h1>
            <QrButton :path="`/branch/${node.id}`" :what="node.name" kind="branch" />
          </div>
          <Stars v-if="session.has('assessment')" :id="node.id" />
        </header>
        <ChatList v-if="session.me?.branch === node.id || session.me?.nodePath.at(-1)?.id === node.id" />
        <Schedule :node="node" @changed="load" />
        <ThisMonth v-if="['branch', 'jointBranch', 'group'].includes(node.kind)" :id="id" :key="id" />
      </template>
    </div>
    <div v-if="node" class="stack">
      <ClubCard :id="node.id" :name="node.name" />
      <Facts :node="node" />
    </div>
  </div>
</template>

<style scoped>
h1 {
  font-size: 1.375rem;
}
</style>
