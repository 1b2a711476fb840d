<script setup lang="ts">
import Loading from '@/shared/components/Loading.vue'
import MuteButton from '@/shared/components/MuteButton.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import { DuesNotices } from '@/member/dues/lazy'
import { keepQuiet, readPhone, type OwnPhone } from './api'
import Notices from './Notices.vue'
import Ways from './Ways.vue'

/** What was told to me, and how my phone is reached while no page is open. */
const { t, dayClock } = useFormat()
const { data: phone, refusal: unread, load } = useReader(readPhone)

function outcomeOf({ outcome, times }: OwnPhone['attempts'][number]) {
  const word = t(`notices.outcome.${outcome}`)
  return times > 1 ? t('notices.times', { outcome: word, n: times }) : word
}

/** The day's minutes, as a field for a time shows them. */
const timeOf = (minutes: number) =>
  [Math.floor(minutes / 60), minutes % 60].map((it) => String(it).padStart(2, '0')).join(':')
const minutesOf = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5))

const { act, fault: refusal } = useCommands()
function set(which: 'starts' | 'ends', event: Event) {
  const { value } = event.target as HTMLInputElement
  if (!value) return
  void act(async () => {
    const next = { ...phone.value!, [which]: minutesOf(value) }
    await keepQuiet(next.starts, next.ends)
    phone.value = next
  })
}
const session = useSession()
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Notices bare />
    <DuesNotices v-if="session.has('dues')" />
    <StateBlock v-if="unread" :refusal="unread" retry @retry="load" />
    <Loading v-else-if="!phone" />
    <template v-else>
      <section class="card stack">
        <h2>{{ t('notices.phone') }}</h2>
        <Ways :accounts="phone.accounts" @change="load" />
        <fieldset>
          <legend class="legend">{{ t('notices.quiet') }}</legend>
          <div class="row">
            <label v-for="it in ['starts', 'ends'] as const" :key="it" class="row">
              {{ t(`notices.${it}`) }}
              <input
                class="input"
                type="time"
                :value="timeOf(phone[it])"
                :data-testid="`quiet-${it}`"
                @change="set(it, $event)"
              />
            </label>
          </div>
        </fieldset>
        <p class="small quiet">{{ t('notices.quietLine') }}</p>
        <RefusalNote :refusal="refusal" />
      </section>
      <section v-if="phone.muted.length" class="card stack">
        <h2>{{ t('notices.muted') }}</h2>
        <ul class="list">
          <li v-for="it in phone.muted" :key="it.id" class="spread" data-testid="muted-group">
            <span>{{ it.name }}</span>
            <MuteButton :place="it.id" />
          </li>
        </ul>
      </section>
      <section class="card stack">
        <h2>{{ t('notices.log') }}</h2>
        <ul v-if="phone.attempts.length" class="list">
          <li v-for="(it, index) in phone.attempts" :key="index" class="spread" data-testid="phone-attempt">
            <span class="what">
              <span v-if="it.about">{{ it.about }}</span>
              <span :class="{ 'small quiet': it.about }"
                >{{ dayClock(it.at) }} · {{ t(`notices.way.${it.channel}`) }}</span
              >
            </span>
            <span class="small quiet outcome">{{ outcomeOf(it) }}</span>
          </li>
        </ul>
        <p v-else class="small quiet">{{ t('notices.logEmpty') }}</p>
      </section>
    </template>
  </div>
</template>

<style scoped>
.what {
  display: grid;
}
.outcome {
  flex: none;
}
.input {
  width: auto;
}
</style>
