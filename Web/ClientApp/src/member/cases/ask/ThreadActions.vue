<script setup lang="ts">
import { computed, ref } from 'vue'
import { close, handOver, rate, refer, reopen, take } from '@/shared/api/consultations'
import type { Consultation } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import { nameOf } from '@/shared/pages/people'
import HandOverSheet from './HandOverSheet.vue'
import Overdue from './Overdue.vue'
import type { ThreadView } from './useThread'

/** What each side may do with the thread as it stands; the hub decides anew whatever is shown here. */
const props = defineProps<{ thread: ThreadView; item: Consultation }>()
const { t } = useFormat()
const session = useSession()
const handing = ref(false)
const closing = ref(false)
const id = props.item.id
const officer = computed(() => props.item.as === 'officer')
const open = computed(() => props.item.state !== 'closed')
const mine = computed(() => !officer.value || props.item.officer === session.me?.member)
const leads = computed(
  () =>
    officer.value &&
    session.me?.offices.some(
      (it) => it.node === props.item.node && (it.role === 'secretary' || it.role === 'deputy'),
    ),
)
const others = computed(() =>
  props.thread.officers.value
    .filter((it) => it.member !== props.item.officer)
    .sort((a, b) => Number(b.online ?? false) - Number(a.online ?? false)),
)
const { act, acting } = props.thread

function choose(member: string) {
  handing.value = false
  void act(() => handOver(id, member))
}
async function settle() {
  await act(() => close(id))
}
</script>

<template>
  <RefusalNote :refusal="acting" />
  <p v-if="item.moved" class="notice small">
    {{ t('ask.moved') }}
    <RouterLink v-if="!officer" class="link" to="/ask">{{ t('ask.askNew') }}</RouterLink>
  </p>
  <template v-else>
    <p v-if="officer && open && item.officer && !mine" class="notice small">
      {{ t('ask.inHand', { name: nameOf({ member: item.officer, name: item.officerName }) }) }}
    </p>
    <p v-if="!officer && !open && item.helped == null" class="notice">{{ t('ask.helped') }}</p>
    <p v-if="officer && !open && item.helped != null" class="notice small" data-testid="consultation-helped">
      {{ t(item.helped ? 'ask.saidYes' : 'ask.saidNo') }}
    </p>
    <Overdue v-if="item.hasChosen != null || thread.mayPassOn.value" :thread="thread" :item="item" />
    <div class="row actions">
      <template v-if="officer && open">
        <button
          v-if="!item.officer"
          type="button"
          class="button slim"
          data-testid="consultation-take"
          @click="act(() => take(id))"
        >
          {{ t('ask.take') }}
        </button>
        <button
          v-if="mine || leads"
          type="button"
          class="button slim"
          data-testid="consultation-hand-over"
          @click="handing = true"
        >
          {{ t('ask.handOver') }}
        </button>
        <button
          v-if="(mine || !item.officer) && session.has('services')"
          type="button"
          class="button slim"
          data-testid="consultation-refer"
          @click="act(() => refer(id))"
        >
          {{ t('ask.refer') }}
        </button>
      </template>
      <RouterLink
        v-if="session.has('services') && !officer && open"
        :to="`/services/requests?question=${id}`"
        class="button slim"
        data-testid="consultation-convert"
        >{{ t('ask.convert') }}</RouterLink
      >
      <button
        v-if="open && mine && !(officer && item.waitingSince)"
        type="button"
        class="button slim"
        data-testid="consultation-close"
        @click="closing = true"
      >
        {{ t(officer ? 'ask.close' : 'ask.closeMine') }}
      </button>
      <template v-if="!officer && !open">
        <template v-if="item.helped == null">
          <button
            type="button"
            class="button slim"
            data-testid="consultation-yes"
            @click="act(() => rate(id, true))"
          >
            {{ t('ask.yes') }}
          </button>
          <button
            type="button"
            class="button slim"
            data-testid="consultation-no"
            @click="act(() => rate(id, false))"
          >
            {{ t('ask.no') }}
          </button>
        </template>
        <button
          type="button"
          class="button slim"
          data-testid="consultation-reopen"
          @click="act(() => reopen(id))"
        >
          {{ t('ask.reopen') }}
        </button>
      </template>
    </div>
  </template>
  <HandOverSheet v-if="handing" :officers="others" @close="handing = false" @choose="choose" />
  <ConfirmSheet
    v-if="closing"
    :title="t(officer ? 'ask.close' : 'ask.closeMine')"
    :text="t('ask.closeAsk')"
    :confirm="t('act.confirm')"
    :run="settle"
    @close="closing = false"
  />
</template>

<style scoped>
.notice {
  color: var(--ink-2);
  text-align: center;
}
.actions {
  justify-content: center;
}
</style>
