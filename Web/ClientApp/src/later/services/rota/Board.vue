<script setup lang="ts">
import { computed, ref } from 'vue'
import type { BoardDay, DutyBoard } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { serverNow } from '@/shared/live/clock'
import DaySheet from './DaySheet.vue'
import type { Door } from './door'
import SwapSheet from './SwapSheet.vue'
import Visitors from './Visitors.vue'

/** The days of the agencies for which the reader speaks. */
const props = defineProps<{ board: DutyBoard; door: Door; reload: () => Promise<unknown> }>()
const { t, day, clock } = useFormat()
const { act, fault } = useCommands(props.reload)
const [adding, shown, cancelling] = [ref(false), ref<string>(), ref<BoardDay>()]
const swapping = ref<{ own: BoardDay; others: BoardDay[] }>()

const days = computed(() =>
  props.board.days
    .filter((it) => props.board.agencies.some((agency) => agency.id === it.agency))
    .map((own) => {
      const others = props.board.days.filter(
        (it) => it.agency !== own.agency && Math.min(it.startsAt, own.startsAt) > serverNow(),
      )
      return { own, others, swaps: others.filter((it) => it.swapWith === own.id || own.swapWith === it.id) }
    }),
)
const decline = (own: BoardDay, other: BoardDay) =>
  act(() => props.door.swap(own.id, { with: other.id, agrees: false }))
const cancel = (reason: string) => props.door.cancel(cancelling.value!.id, { reason }).finally(props.reload)
</script>

<template>
  <p class="row">
    <slot />
    <button type="button" class="button slim" data-testid="duty-add" @click="adding = true">
      {{ t('rota.add') }}
    </button>
  </p>
  <RefusalNote :refusal="fault" />
  <StateBlock v-if="!days.length" class="card" :text="t('rota.none')" />
  <ul v-else class="card list">
    <li v-for="{ own, others, swaps } in days" :key="own.id" class="day" data-testid="duty-day">
      <p class="spread">
        <b>{{ day(own.startsAt) }} {{ own.agencyName }}</b>
        <span class="tag">{{ t('rota.booked', { n: own.booked, of: own.slots }) }}</span>
      </p>
      <p class="small quiet">{{ clock(own.startsAt) }}–{{ clock(own.endsAt) }} · {{ own.place }}</p>
      <p v-for="it in swaps" :key="it.id" class="row small">
        {{
          t(it.swapWith === own.id ? 'rota.asked' : 'rota.asking', {
            name: it.agencyName,
            day: day(it.startsAt),
            who: it.swapWith === own.id ? it.swapBy : own.swapBy,
          })
        }}
        <button
          v-if="it.swapWith === own.id"
          type="button"
          class="button slim"
          data-testid="swap-agree"
          @click="swapping = { own, others: [it] }"
        >
          {{ t('rota.agree') }}
        </button>
        <button type="button" class="button slim soft" @click="decline(own, it)">
          {{ t('rota.noSwap') }}
        </button>
      </p>
      <p class="row">
        <button
          v-if="own.booked"
          type="button"
          class="button slim"
          :aria-expanded="shown === own.id"
          data-testid="duty-visitors"
          @click="shown = shown === own.id ? undefined : own.id"
        >
          {{ t('rota.visitors') }}
        </button>
        <button
          v-if="others.length"
          type="button"
          class="button slim soft"
          data-testid="duty-swap"
          @click="swapping = { own, others }"
        >
          {{ t('rota.swap') }}
        </button>
        <button
          v-if="own.endsAt > serverNow()"
          type="button"
          class="button slim soft"
          data-testid="duty-cancel"
          @click="cancelling = own"
        >
          {{ t('rota.cancel') }}
        </button>
      </p>
      <Visitors v-if="shown === own.id" :day="own" :door="door" />
    </li>
  </ul>
  <DaySheet v-if="adding" v-bind="props" @close="adding = false" />
  <SwapSheet v-if="swapping" v-bind="swapping" :door="door" :reload="reload" @close="swapping = undefined" />
  <ConfirmSheet
    v-if="cancelling"
    :title="`${day(cancelling.startsAt)} ${cancelling.agencyName}`"
    :text="t('rota.cancelRule')"
    :ask="t('rota.reason')"
    limit="ReasonedRequest.reason"
    :confirm="t('rota.cancel')"
    :run="cancel"
    @close="cancelling = undefined"
  />
</template>

<style scoped>
.day {
  display: grid;
  gap: 6px;
}
.tag {
  flex: none;
}
</style>
