<script setup lang="ts">
import { computed, onUnmounted, shallowRef, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import Purpose from '@/member/registry/data/Purpose.vue'
import { get, post } from '@/shared/api/http'
import type { UnitPersonView } from '@/shared/api/schema'
import { LIMITS } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { handOn } from '@/shared/components/handOn'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useNow } from '@/shared/live/clock'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import PersonName from '@/shared/pages/PersonName.vue'
import { useReader } from '@/shared/reading/useReader'
import type { Tile } from './tiles'
import type { UnitsView } from './useUnits'

/** The people behind one tile: first those who are absent, each with what can be done about it. */
const props = defineProps<{ room: RoomView; units: UnitsView; tile: Tile; withBelow?: boolean }>()
defineEmits<{ close: [] }>()
/** Each look at the names is on record, so changes in quick succession are read together. */
const APART_MS = 3_000
const { t, count, clock } = useFormat()
const now = useNow()
const { id } = props.room
const { isArriving, offersReminder } = props.units
const unit = { node: props.tile.node, withBelow: !!props.withBelow }
const { data, refusal, load } = useReader(() => get('/api/gatherings/{id}/units/people', { id, ...unit }), {
  isLive: true,
})
let resting: ReturnType<typeof setTimeout> | undefined
let isOutdated = false
function follow() {
  isOutdated = !!resting
  if (resting) return
  void load()
  resting = setTimeout(() => {
    resting = undefined
    if (isOutdated) follow()
  }, APART_MS)
}
watch(() => JSON.stringify(props.units.all.value.find((it) => it.node === unit.node)), follow)
onUnmounted(() => clearTimeout(resting))

const people = computed(() => inNameOrder(data.value?.people ?? []))
const absent = computed(() => people.value.filter((it) => it.presence === 'absent'))
const others = computed(() => ({
  excused: people.value.filter((it) => it.presence === 'excused'),
  inside: people.value.filter((it) => it.inside),
  left: people.value.filter((it) => it.presence === 'present' && !it.inside),
}))
const isDue = (it: UnitPersonView) => offersReminder.value && (it.remindFrom ?? 0) <= now.value
const label = (it: UnitPersonView) => nameOf(it) || t('units.withheld')
function stateOf(it: UnitPersonView): string {
  if (it.notJoined) return t('units.notJoined')
  const state = it.remindedAt ? t('units.remindedAt', { t: clock(it.remindedAt) }) : t('units.notReminded')
  return it.noChannel ? `${state} · ${t('units.noChannel')}` : state
}

const { act, fault } = useCommands(load)
const remindAll = () => act(() => post('/api/gatherings/{id}/units/remind', unit, { id }))
const remind = (it: UnitPersonView) => act(() => props.room.run('Remind', it.member))
const mark = ({ member }: UnitPersonView, on: boolean, mistaken = false) =>
  act(() => post('/api/gatherings/{id}/on-site', { member, on, mistaken }, { id }))
const excusing = shallowRef<UnitPersonView>()
const excuse = (reason: string) => props.room.run('Excuse', excusing.value?.member, reason).then(load)
const withdraw = ({ member }: UnitPersonView, asked: { reason: string }) =>
  post('/api/gatherings/{id}/excuse/withdraw', { ...asked, member }, { id })
</script>

<template>
  <Sheet
    :title="`${tile.name} ${count(tile.here)}/${count(tile.expected)}`"
    data-testid="unit-sheet"
    @close="$emit('close')"
  >
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="3" />
    <template v-else>
      <section tabindex="-1" data-testid="unit-absent">
        <div class="line">
          <h3>{{ t('units.absent', { n: count(absent.length) }) }}</h3>
          <button
            v-if="absent.some((it) => isDue(it) && !it.notJoined)"
            type="button"
            class="button slim"
            data-testid="unit-remind-all"
            @vue:before-unmount="handOn"
            @click="remindAll"
          >
            {{ t('units.remindAll') }}
          </button>
        </div>
        <p v-if="isArriving && absent.length" class="small quiet" role="status">{{ t('units.arriving') }}</p>
        <RefusalNote :refusal="fault" />
        <ul>
          <li
            v-for="(it, index) in absent"
            :key="it.member || index"
            class="line"
            tabindex="-1"
            :data-member="it.member"
          >
            <div>
              {{ label(it) }}
              <p class="tiny quiet">{{ stateOf(it) }}</p>
            </div>
            <template v-if="it.member">
              <button
                v-if="isDue(it) && !it.notJoined"
                type="button"
                class="button soft slim"
                data-testid="unit-remind"
                @vue:before-unmount="handOn"
                @click="remind(it)"
              >
                {{ t('units.remind') }}<span class="sr-only">{{ nameOf(it) }}</span>
              </button>
              <button type="button" class="button soft slim" data-testid="unit-excuse" @click="excusing = it">
                {{ t('units.excuse') }}<span class="sr-only">{{ nameOf(it) }}</span>
              </button>
              <button
                type="button"
                class="button soft slim"
                data-testid="unit-on-site"
                @click="mark(it, true)"
              >
                {{ t('units.onSite') }}<span class="sr-only">{{ nameOf(it) }}</span>
              </button>
            </template>
          </li>
        </ul>
      </section>
      <template v-for="(some, state) in others" :key="state">
        <details v-if="some.length || state !== 'left'" class="fold" :data-testid="`unit-${state}`">
          <summary>{{ t(`units.groups.${state}`, { n: count(some.length) }) }}</summary>
          <ul>
            <li v-for="(it, index) in some" :key="it.member || index" class="line" :data-member="it.member">
              <div>
                {{ label(it) }}
                <p v-if="it.reason || it.onSite" class="tiny quiet">{{ it.reason || t('units.onSite') }}</p>
              </div>
              <AmendButton
                v-if="it.member && state === 'excused' && it.excusedByOfficer"
                kind="excuse"
                :run="(asked) => withdraw(it, asked)"
                @done="load"
              >
                <p class="quiet"><PersonName :of="it" /></p>
              </AmendButton>
              <template v-else-if="it.member && it.onSite">
                <button type="button" class="button soft slim" @click="mark(it, false)">
                  {{ t('units.offSite') }}<span class="sr-only">{{ nameOf(it) }}</span>
                </button>
                <button
                  type="button"
                  class="button soft slim"
                  data-testid="unit-mistaken"
                  @click="mark(it, false, true)"
                >
                  {{ t('units.mistaken') }}<span class="sr-only">{{ nameOf(it) }}</span>
                </button>
              </template>
            </li>
          </ul>
        </details>
      </template>
    </template>
    <button type="button" class="button wide" data-testid="unit-close" @click="$emit('close')">
      {{ t('act.close') }}
    </button>
    <ConfirmSheet
      v-if="excusing"
      :title="t('units.excuseFor', { name: nameOf(excusing) })"
      :ask="t('units.reason')"
      :limit="LIMITS.reason"
      :confirm="t('units.excuse')"
      :run="excuse"
      @close="excusing = undefined"
      ><Purpose of="absence"
    /></ConfirmSheet>
  </Sheet>
</template>

<style scoped>
.line {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
  min-height: 3.25rem;
  padding-block: 6px;
}
li.line {
  border-top: 1px solid var(--line);
}
.line > :first-child {
  flex: 1;
  min-width: 5rem;
  line-height: 1.4;
}
h3,
summary {
  color: var(--ink);
  font-size: 1rem;
  font-weight: 600;
}
li > .slim {
  flex: none;
  padding-inline: 12px;
}
section:focus,
li:focus {
  outline: none;
}
</style>
