<script setup lang="ts">
import { computed, ref } from 'vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Seats from '@/shared/components/Seats.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { deviceStorage } from '@/shared/storage'
import { decide, matching } from './claims'
import CopyButton from './CopyButton.vue'
import GroupCodeSheet from './GroupCodeSheet.vue'
import StepRow from './StepRow.vue'
import { useJoining } from './useJoining'

/** On Today, for who keeps the files: the hall filling up, who waits, and what is still to be tried or set up. */
const props = defineProps<{
  node: string
  primary: boolean
  /** A meeting takes up the phone's screen, so advice waits until it is over. */
  crowded: boolean
}>()
const MAX_NAMES = 3
const { t, count } = useFormat()
const { data: joining, load } = useJoining(() => props.node)
const key = `hub.first-day.${props.node}`
const isPutAway = ref(deviceStorage.getItem(key) !== null)
const sharing = ref(false)
const missing = computed(() =>
  joining.value ? joining.value.turnout.people - joining.value.turnout.joined : 0,
)
/** The first days are over once everybody is in and they have met. */
const isNew = computed(() => !isPutAway.value && (missing.value > 0 || joining.value?.hasGathered === false))
const ready = computed(() => matching(joining.value?.claims ?? []))
const doubtful = computed(() => joining.value?.claims.filter((it) => it.verdict !== 'matches').length ?? 0)
const waiting = computed(() =>
  t(ready.value.length > MAX_NAMES ? 'invite.today.waitMany' : 'invite.today.wait', {
    names: ready.value
      .slice(0, MAX_NAMES)
      .map((it) => it.name)
      .join(t('invite.and')),
    n: ready.value.length,
  }),
)
const page = computed(() => `/org/invite?node=${props.node}`)
const { busy, refusal, submit } = useCommand(() => decide(props.node, ready.value, true).finally(load))
function putAway() {
  deviceStorage.setItem(key, '1')
  isPutAway.value = true
}
</script>

<template>
  <section
    v-if="joining && ((isNew && (missing || !crowded)) || joining.claims.length)"
    data-testid="first-day"
  >
    <div v-if="isNew && missing" class="hall">
      <Seats aria-hidden="true" :expected="joining.turnout.people" :here="joining.turnout.joined" you="here">
        <b class="joined">{{ count(joining.turnout.joined) }}</b
        ><span class="tiny quiet">{{ t('invite.today.joined') }}</span>
      </Seats>
      <div class="stack">
        <h2 data-testid="first-day-missing">{{ t('invite.today.missing', { n: count(missing) }) }}</h2>
        <p v-if="!crowded" class="quiet">{{ t('invite.today.how') }}</p>
        <div class="row">
          <button
            type="button"
            class="button"
            :class="{ primary }"
            data-testid="first-day-group"
            @click="sharing = true"
          >
            {{ t('invite.group.open') }}
          </button>
          <RouterLink class="button" :to="page" data-testid="first-day-slips">{{
            t('invite.slips.open')
          }}</RouterLink>
        </div>
      </div>
    </div>
    <ul>
      <StepRow v-if="ready.length" :what="waiting" :line="t('invite.today.match')">
        <button
          type="button"
          class="button slim"
          :aria-busy="busy"
          data-testid="first-day-confirm"
          @click="submit"
        >
          {{ t('invite.claims.confirmAll', { n: ready.length }) }}
        </button>
      </StepRow>
      <StepRow
        v-if="doubtful"
        :what="t('invite.today.doubtful', { n: doubtful })"
        :line="t('invite.today.doubtfulLine')"
      >
        <RouterLink class="button slim" :to="page" data-testid="first-day-check">{{
          t('invite.today.check')
        }}</RouterLink>
      </StepRow>
      <template v-if="isNew && !crowded">
        <StepRow
          v-if="joining.address.isLocal && missing"
          :what="t('invite.local.title')"
          :line="t('invite.local.short')"
        >
          <RouterLink class="button soft slim" :to="page">{{ t('invite.local.act') }}</RouterLink>
        </StepRow>
        <StepRow
          v-if="!joining.hasGathered"
          :what="t('invite.today.trial')"
          :line="t('invite.today.trialLine')"
        >
          <RouterLink class="button slim" to="/summon?trial=1" data-testid="first-day-trial">{{
            t('invite.today.try')
          }}</RouterLink>
        </StepRow>
        <StepRow
          v-if="!joining.reachesClosedPhones"
          :what="t('invite.today.closed')"
          :line="t('invite.today.closedLine')"
        >
          <CopyButton
            class="soft slim"
            data-testid="first-day-it"
            :label="t('invite.today.copy')"
            :text="t('invite.today.forIt', { origin: joining.address.origin })"
          />
        </StepRow>
      </template>
    </ul>
    <RefusalNote :refusal="refusal" />
    <button
      v-if="isNew && !crowded"
      type="button"
      class="small quiet away"
      data-testid="first-day-away"
      @click="putAway"
    >
      {{ t('invite.today.away') }}
    </button>
    <GroupCodeSheet v-if="sharing" :joining="joining" @close="sharing = false" />
  </section>
</template>

<style scoped>
section {
  container-type: inline-size;
}
.hall {
  display: grid;
  align-items: center;
  gap: 16px;
  padding: 20px 16px;
  border-radius: var(--r-l);
  background: var(--surface);
}
.seats {
  width: min(100%, 20rem);
  margin: 0 auto;
}
.joined {
  display: block;
  font-size: min(2.5rem, 11cqw);
}
.hall .stack {
  gap: 6px;
}
h2 {
  font-size: 1.375rem;
}
.row {
  gap: 10px;
  margin-top: 10px;
}
.row > * {
  flex: auto;
  padding-inline: 12px;
}
.away {
  min-height: 2.75rem;
  padding: 0;
  text-align: start;
}
@container (min-width: 40rem) {
  .hall {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    gap: 36px;
    padding: 28px;
  }
  .seats {
    width: 100%;
  }
  .row > * {
    flex: none;
    padding-inline: 20px;
  }
}
@media (min-width: 1200px) {
  .hall {
    background: var(--paper);
  }
}
/* A phone has room for one hall, and a meeting's comes first. */
@media (max-width: 767px) {
  :global(.card.main ~ [data-testid='first-day'] .seats) {
    display: none;
  }
}
</style>
