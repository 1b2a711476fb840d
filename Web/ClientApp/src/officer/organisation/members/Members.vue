<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { findMembers } from '@/member/organisation/rights/api'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import { post } from '@/shared/api/http'
import Avatar from '@/shared/components/Avatar.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useWide } from '@/shared/components/useWide'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useList } from '@/shared/pages/useList'
import MemberFile from './MemberFile.vue'
import { inRosterOrder } from './order'
import { noteOn } from './note'

/** The roster, and beside it the file that is open. Each look is on record, so no file opens by itself. */
const { t, term } = useFormat()
const route = useRoute()
const router = useRouter()
const desk = useDeskNode()
const beside = useWide(1100)
const sharedPhone = ref(false)
const notJoined = ref(false)
const { word, items, next, refusal, load, more } = useList(
  async (words, after) => {
    const node = desk.node.value
    if (!node) return { items: [] }
    if (words && !sharedPhone.value && !notJoined.value)
      return { items: await post('/api/search/people', { words, node }) }
    const page = await findMembers(node, words ?? '', after, sharedPhone.value, notJoined.value)
    return { items: page.lines, next: page.next }
  },
  [desk.node, sharedPhone, notJoined],
)
const whyNone = computed(() => {
  if (word.value.trim()) return 'nobody'
  return sharedPhone.value ? 'noShared' : notJoined.value ? 'allJoined' : 'empty'
})

/** The open file is in the address, so that the search and the browser's back button lead to it. */
const open = computed(() => String(route.query.member ?? ''))
const show = (member?: string) =>
  router[beside.value || !member ? 'replace' : 'push']({ query: { ...route.query, member } })
</script>

<template>
  <div class="page split" :class="{ chosen: open }">
    <div class="stack">
      <PageTitle />
      <Pending v-if="!desk.nodes.value" :refusal="desk.refusal.value" @retry="desk.load" />
      <template v-else>
        <NodePicker v-model="desk.node.value" :nodes="desk.nodes.value" />
        <input
          v-model="word"
          class="input"
          type="search"
          maxlength="40"
          autocomplete="off"
          :placeholder="t('members.search')"
          :aria-label="t('members.search')"
          data-testid="file-words"
        />
        <div class="row small only">
          <label class="row">
            <input v-model="notJoined" type="checkbox" data-testid="file-not-joined" />{{
              t('members.notJoined')
            }}
          </label>
          <label class="row">
            <input v-model="sharedPhone" type="checkbox" data-testid="file-shared" />{{ t('members.shared') }}
          </label>
        </div>
        <p v-if="notJoined && items?.length">
          <RouterLink class="link small" :to="`/org/invite?node=${desk.node.value}`">{{
            t('members.invite')
          }}</RouterLink>
        </p>
        <p v-if="sharedPhone" class="small">{{ t('members.sharedLine') }}</p>
        <Pending v-if="!items || refusal" :refusal="refusal" @retry="load" />
        <StateBlock v-else-if="!items.length" class="card" :text="t(`members.${whyNone}`)">
          <RouterLink v-if="whyNone === 'empty'" class="button slim" to="/org/import">{{
            t('members.import')
          }}</RouterLink>
        </StateBlock>
        <ul v-else class="card people">
          <li v-for="it in word ? items : inRosterOrder(items, !!next)" :key="it.member">
            <button
              type="button"
              :aria-pressed="it.member === open"
              data-testid="file-line"
              @click="show(it.member)"
            >
              <Avatar :id="it.member" :name="it.name" />
              <span>
                {{ it.name }}
                <span class="tiny quiet">{{ noteOn(it, term, desk.node.value) }}</span>
              </span>
              <span v-if="it.notJoined" class="tag">{{ t('members.waits') }}</span>
            </button>
          </li>
        </ul>
        <button v-if="next" type="button" class="button slim" @click="more">{{ t('act.more') }}</button>
        <p class="small quiet">{{ t('members.noted') }}</p>
      </template>
    </div>
    <div>
      <MemberFile v-if="open" :id="open" :key="open" @close="show()" />
      <StateBlock v-else :text="t('members.choose')" />
    </div>
  </div>
</template>

<style scoped>
.only {
  gap: 4px 16px;
}
.people {
  padding-block: 4px;
}
.people button {
  display: flex;
  align-items: center;
  gap: 12px;
  width: 100%;
  min-height: 3.5rem;
  padding: 0;
  text-align: left;
}
.people button > :nth-child(2) {
  flex: 1;
}
.people .tiny {
  display: inline-block;
}
.people li:has(> [aria-pressed='true']) {
  margin-block: 0;
  padding-block: 0;
  font-weight: 600;
}
</style>
