<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import Purpose from '@/member/registry/data/Purpose.vue'
import { post } from '@/shared/api/http'
import { LIMITS, type RosterLine } from '@/shared/api/wire'
import { handOn } from '@/shared/components/handOn'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { wholeMinutes } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useNow } from '@/shared/live/clock'
import { nameOf } from '@/shared/pages/people'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import AmendButton from '@/shared/pages/AmendButton.vue'
import PersonName from '@/shared/pages/PersonName.vue'
import type { ReachView } from './useReach'
import { isReminded, type RosterFilter, type RosterView } from './useRoster'

/** The roster by name: first those who are absent, each with what can be done about it. */
const props = defineProps<{
  roster: RosterView
  room: RoomView
  live: boolean
  reach?: ReachView
  offersReminder?: boolean
}>()
defineEmits<{ remind: [member: string] }>()
const FILTERS: RosterFilter[] = ['absent', 'notJoined', 'present', 'excused', 'all']
const { t, term, count, clock } = useFormat()
const now = useNow()
const { filter, search, shown, next, refusal, busy, load } = props.roster
/** The same list until it really changes: otherwise each tick of the clock would render hundreds of rows again. */
const reminded = computed<string[]>((before) => {
  const members = shown.value.filter((it) => isReminded(it, now.value)).map((it) => it.member)
  return before?.join() === members.join() ? before : members
})
const excusing = shallowRef<RosterLine>()

const excuse = (reason: string) => props.room.run('Excuse', excusing.value?.member, reason)
const missing = (it: RosterLine) => props.live && it.presence === 'absent' && it.expected && !it.withheld
const { act, fault: failed } = useCommands()
const mayBeMistaken = (it: RosterLine) =>
  it.onSite || (it.presence === 'present' && !it.inside && it.seconds < 120)
function mark({ member, onSite }: RosterLine, mistaken = false) {
  const on = !onSite && !mistaken
  props.roster.hold(member)
  return act(async () => {
    await post('/api/gatherings/{id}/on-site', { member, on, mistaken }, { id: props.room.id })
    props.roster.marked(member, on)
  })
}

/** 已提醒 is said only of those whom a call has reached, whatever was pressed. */
function calledOf(it: RosterLine): string | undefined {
  const { remindedAt, why } = (missing(it) && props.reach?.lines.value.get(it.member)) || {}
  if (why) return t('console.unreachableFor', { why: t(`console.why.${why}`) })
  return remindedAt ? t('console.remindedAt', { t: clock(remindedAt) }) : undefined
}

/** What is special about somebody: their unit only where several are here. */
function about(it: RosterLine): string {
  return [
    calledOf(it),
    it.presence === 'absent' &&
      it.notJoined &&
      props.reach?.lines.value.get(it.member)?.why !== 'notJoined' &&
      t('console.why.notJoined'),
    props.live && it.onSite && t('console.onSite'),
    it.unit !== props.room.brief.value?.nodeName && it.unit,
    it.expected ? filter.value === 'all' && term('presence', it.presence) : t('console.invited'),
    it.disputed && t('common.disputed'),
    it.correctedFrom && t(`console.correctedFrom.${it.correctedFrom}`),
    it.category !== 'full' && term('category', it.category),
    it.category !== 'guest' && it.relation !== 'registered' && t('terms.unregistered'),
    it.granted && t('console.granted'),
    it.expected && !it.eligible && props.room.brief.value?.type !== 'secretaries' && t('console.notEligible'),
    // The minutes of somebody who is still inside stand at their last coming.
    it.presence === 'present' && !it.inside && t('console.minutesIn', { n: wholeMinutes(it.seconds) }),
    it.presence === 'present' && props.live && !it.inside && t('console.leftRoom'),
    props.live && it.droppedAt && t('console.hasDropped'),
    it.reason,
  ]
    .filter(Boolean)
    .join(' · ')
}
</script>

<template>
  <section class="stack">
    <div class="head">
      <select v-model="filter" class="input" :aria-label="t('console.filter')" data-testid="roster-filter">
        <option v-for="it in FILTERS" :key="it" :value="it">
          {{ it === 'all' || it === 'notJoined' ? t(`console.${it}`) : term('presence', it) }}
        </option>
      </select>
      <input
        v-model="search"
        class="input"
        type="search"
        :placeholder="t('console.search')"
        :aria-label="t('console.search')"
        data-testid="roster-search"
      />
    </div>
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load()" />
    <RefusalNote :refusal="failed" />
    <p v-if="!shown.length && !busy && !refusal" class="small quiet">{{ t('console.noLines') }}</p>
    <ul>
      <li
        v-for="(line, index) in shown"
        :key="line.member || index"
        tabindex="-1"
        data-testid="roster-row"
        :data-member="line.member"
        :data-presence="line.presence"
      >
        <div>
          <b>{{ line.withheld ? t('console.withheld') : nameOf(line) }}</b>
          <p class="tiny quiet">{{ about(line) }}</p>
        </div>
        <button
          v-if="live && !line.withheld"
          type="button"
          class="button soft slim"
          :aria-label="t(line.onSite ? 'console.offSiteFor' : 'console.onSiteFor', { name: nameOf(line) })"
          data-testid="roster-on-site"
          @click="mark(line)"
        >
          {{ t(line.onSite ? 'console.offSite' : 'console.onSite') }}
        </button>
        <button
          v-if="live && mayBeMistaken(line) && !line.withheld"
          type="button"
          class="button bare slim"
          :aria-label="t('console.mistakenFor', { name: nameOf(line) })"
          data-testid="roster-mistaken"
          @click="mark(line, true)"
        >
          {{ t('console.mistaken') }}
        </button>
        <template v-if="missing(line)">
          <button
            v-if="offersReminder && !reminded.includes(line.member)"
            type="button"
            class="button soft slim"
            :aria-label="t('console.remindOne', { name: nameOf(line) })"
            data-testid="roster-remind"
            @vue:before-unmount="handOn"
            @click="$emit('remind', line.member)"
          >
            {{ t('console.remind') }}
          </button>
          <button
            type="button"
            class="button bare slim"
            :aria-label="t('console.excuseFor', { name: nameOf(line) })"
            data-testid="roster-excuse"
            @click="excusing = line"
          >
            {{ t('console.excuse') }}
          </button>
        </template>
        <AmendButton
          v-else-if="live && line.presence === 'excused' && !line.withheld"
          kind="excuse"
          :run="
            (asked) =>
              post('/api/gatherings/{id}/excuse/withdraw', { ...asked, member: line.member }, { id: room.id })
          "
        >
          <p class="quiet"><PersonName :of="line" /></p>
        </AmendButton>
      </li>
    </ul>
    <p v-if="next" class="spread">
      <span class="small quiet">{{ t('console.loaded', { n: count(shown.length) }) }}</span>
      <button
        type="button"
        class="button slim"
        :disabled="busy"
        data-testid="roster-more"
        @click="load(true)"
      >
        {{ t('console.more') }}
      </button>
    </p>
    <ConfirmSheet
      v-if="excusing"
      :title="t('console.excuseFor', { name: nameOf(excusing) })"
      :ask="t('console.reason')"
      :limit="LIMITS.reason"
      :confirm="t('console.excuse')"
      :run="excuse"
      @close="excusing = undefined"
      ><Purpose of="absence"
    /></ConfirmSheet>
  </section>
</template>

<style scoped>
.head {
  display: flex;
  gap: 8px;
}
.head .input {
  min-height: 2.75rem;
  padding: 4px 12px;
}
select {
  width: auto;
}
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(100%, 19rem), 1fr));
  column-gap: 24px;
  /* Lines stand between the rows only. */
  clip-path: inset(0 -8px -8px);
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px;
  min-height: 3rem;
  margin-top: -1px;
  padding-block: 2px;
  border-top: 1px solid var(--line);
}
li > div {
  flex: 1;
  min-width: 5rem;
  line-height: 1.3;
}
.slim {
  flex: none;
  padding: 4px 12px;
}
.bare {
  padding: 4px 6px;
  color: var(--ink-2);
  font-weight: 400;
}
</style>
