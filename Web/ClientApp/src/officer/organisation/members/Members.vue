<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { findMembers, type MemberLine } from '@/member/organisation/rights/api'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import MemberFile from './MemberFile.vue'

/** People whose files the officer keeps, and beside them the one that is open. Each look is on record, so names come once they are asked for. */
const { t, term } = useFormat()
const desk = useDeskNode()
const words = ref('')
const sharedPhone = ref(false)
const notJoined = ref(false)
const lines = shallowRef<MemberLine[]>()
const next = ref<string>()
const busy = ref(false)
const refusal = ref<Refusal>()
const open = shallowRef<MemberLine>()

async function load(more = false) {
  busy.value = true
  try {
    const page = await findMembers(
      desk.node.value,
      words.value.trim(),
      more ? next.value : undefined,
      sharedPhone.value,
      notJoined.value,
    )
    lines.value = more ? [...(lines.value ?? []), ...page.lines] : page.lines
    next.value = page.next
    refusal.value = undefined
  } catch (error) {
    refusal.value = refusalOf(error)
  } finally {
    busy.value = false
  }
}
watch(desk.node, () => (lines.value = open.value = undefined))
</script>

<template>
  <div class="page split" :class="{ chosen: open }">
    <div class="stack">
      <h1>{{ t('members.title') }}</h1>
      <StateBlock v-if="desk.refusal.value" :refusal="desk.refusal.value" retry @retry="desk.load" />
      <Loading v-else-if="!desk.nodes.value" />
      <template v-else>
        <NodePicker v-model="desk.node.value" :nodes="desk.nodes.value" />
        <form class="field" @submit.prevent="load()">
          <label for="file-words">{{ t('members.name') }}</label>
          <div class="line">
            <input
              id="file-words"
              v-model="words"
              class="input"
              maxlength="40"
              :placeholder="t('members.everyone')"
              data-testid="file-words"
            />
            <button class="button primary" :disabled="busy" data-testid="file-search">
              {{ t('members.find') }}
            </button>
          </div>
          <label class="row">
            <input
              v-model="notJoined"
              type="checkbox"
              :disabled="busy"
              data-testid="file-not-joined"
              @change="load()"
            />
            {{ t('members.notJoined') }}
          </label>
          <p v-if="notJoined && lines?.length">
            <RouterLink class="link small" :to="`/org/invite?node=${desk.node.value}`">{{
              t('members.invite')
            }}</RouterLink>
          </p>
          <label class="row">
            <input
              v-model="sharedPhone"
              type="checkbox"
              :disabled="busy"
              data-testid="file-shared"
              @change="load()"
            />
            {{ t('members.shared') }}
          </label>
          <p v-if="sharedPhone" class="small">{{ t('members.sharedLine') }}</p>
          <p class="small quiet">{{ t('members.noted') }}</p>
        </form>
        <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load()" />
        <StateBlock
          v-else-if="lines && !lines.length"
          :text="
            t(
              words
                ? 'members.nobody'
                : sharedPhone
                  ? 'members.noShared'
                  : notJoined
                    ? 'members.allJoined'
                    : 'members.nobody',
            )
          "
        />
        <section v-else-if="lines" class="card">
          <ul class="list">
            <li v-for="it in lines" :key="it.member">
              <button
                type="button"
                class="person"
                :aria-pressed="it.member === open?.member"
                data-testid="file-line"
                @click="open = it"
              >
                <b>{{ it.name }}</b>
                <span class="small quiet">{{
                  [it.category && term('category', it.category), it.nodeName].filter(Boolean).join(' · ')
                }}</span>
              </button>
            </li>
          </ul>
          <button v-if="next" type="button" class="button slim" :disabled="busy" @click="load(true)">
            {{ t('act.more') }}
          </button>
        </section>
      </template>
    </div>
    <div>
      <MemberFile v-if="open" :key="open.member" :person="open" @close="open = undefined" />
      <StateBlock v-else :text="t('members.choose')" />
    </div>
  </div>
</template>

<style scoped>
.line {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 8px;
}
.person {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  align-items: center;
  gap: 2px 12px;
  width: 100%;
  min-height: 48px;
  padding: 4px 0;
  text-align: left;
}
</style>
