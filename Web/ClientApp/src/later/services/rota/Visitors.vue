<script setup lang="ts">
import { reactive, watch } from 'vue'
import type { BoardDay, Visitor } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import type { Door } from './door'

/** Who comes on a day. Every reading is on record, so it is read again only when their number changes. */
const props = defineProps<{ day: BoardDay; door: Door }>()
const { t, clock } = useFormat()
const { data, refusal, load } = useReader(() => props.door.visitors(props.day.id), {
  key: () => props.day.id,
})
watch(() => props.day.booked, load)
const { act, fault } = useCommands(load)
/** Of a booking without a name the hub does not tell what was entered, so only this page knows. */
const entered = reactive(new Map<string, Visitor['state']>())
const stateOf = (it: Visitor) => (!it.name && entered.get(it.id)) || it.state
const enter = (id: string, missed: boolean) =>
  act(async () => {
    await props.door.noShow(id, { missed })
    entered.set(id, missed ? 'noShow' : 'lifted')
  })
</script>

<template>
  <div class="stack" data-testid="visitors">
    <RefusalNote :refusal="fault ?? refusal" />
    <ul class="list">
      <li v-for="it in data?.visitors" :key="it.id" class="spread">
        <div>
          {{ clock(it.at) }} {{ it.name ?? t('rota.number', { number: it.number }) }}
          <span v-if="stateOf(it) !== 'booked'" class="tag">{{
            t(it.isDisputed ? 'rota.disputed' : `rota.states.${stateOf(it)}`)
          }}</span>
          <p class="small quiet">
            {{
              [it.service, it.papers && t('rota.ready', { n: it.ready, of: it.papers })]
                .filter(Boolean)
                .join(' · ')
            }}
          </p>
        </div>
        <button
          v-if="stateOf(it) === 'noShow' || (stateOf(it) === 'booked' && it.isToday)"
          type="button"
          class="button slim soft"
          data-testid="no-show"
          @click="enter(it.id, stateOf(it) === 'booked')"
        >
          {{ t(stateOf(it) === 'booked' ? 'rota.enter' : 'rota.takeBack') }}
        </button>
      </li>
    </ul>
    <p v-if="data?.visitors.some((it) => !it.name)" class="small quiet">{{ t('rota.byNumber') }}</p>
    <p v-if="data?.withheld" class="small quiet">{{ t('rota.withheld', { n: data.withheld }) }}</p>
  </div>
</template>

<style scoped>
.button {
  flex: none;
}
</style>
