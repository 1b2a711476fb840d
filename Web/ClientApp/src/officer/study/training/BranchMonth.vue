<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import Purpose from '@/member/registry/data/Purpose.vue'
import { monthsBack } from '@/member/study/month/months'
import Field from '@/shared/forms/Field.vue'
import { useCommands } from '@/shared/forms/useCommand'
import { compareNames } from '@/shared/pages/names'
import Pending from '@/shared/pages/Pending.vue'
import { post } from '@/shared/api/http'
import type { ExemptionGround } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import { nameOf } from '@/shared/pages/people'
import NodeSelect from './NodeSelect.vue'
import { useNode } from './useNode'

/** The secretary's month. People are in the order of their names, and nothing sorts by a figure. */
const GROUNDS = ['age', 'illness'] as const
const { t, term, dayClock, yearMonth } = useFormat()
const { node } = useNode()
const month = ref<string>()
const { data, refusal, load } = useGet('/api/nodes/{id}/training/month', () => ({
  id: node.value,
  month: month.value,
}))
const { act, fault } = useCommands(load)
const people = computed(() =>
  [...(data.value?.belowTarget ?? [])].sort((a, b) => compareNames(a.name, b.name)),
)
const chosen = ref<string[]>([])
const recipients = computed(() => (chosen.value.length ? chosen.value : people.value.map((it) => it.member)))
const offering = ref<string>()
const exempting = ref<{ member: string; ground: ExemptionGround }>()
watch(data, () => (chosen.value = []))

async function offer() {
  await post(
    '/api/nodes/{id}/training/offers',
    { class: offering.value!, members: recipients.value },
    { id: node.value },
  )
  await load()
  offering.value = undefined
}
async function exempt() {
  await post('/api/nodes/{id}/training/exemptions', exempting.value!, { id: node.value })
  await load()
  exempting.value = undefined
}
const endExemption = (member: string) =>
  act(() => post('/api/nodes/{id}/training/exemptions', { member }, { id: node.value }))
const session = useSession()
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <NodeSelect v-model="node" />
      <select
        class="input"
        :value="month ?? data?.month"
        :aria-label="t('training.month.month')"
        @change="month = ($event.target as HTMLSelectElement).value"
      >
        <option v-for="it in monthsBack(serverNow())" :key="it" :value="it">{{ yearMonth(it) }}</option>
      </select>
      <Pending v-if="!data" :refusal="refusal" @retry="load" />
      <template v-else>
        <section class="card stack">
          <h2>{{ t('training.month.sessions') }}</h2>
          <p v-if="!data.sessions.length" class="quiet">{{ t('training.empty.sessions') }}</p>
          <ul class="list">
            <li v-for="it in data.sessions" :key="it.id">
              <p class="spread">
                <RouterLink class="link" :to="`/room/${it.id}`">{{ it.topic }}</RouterLink
                ><span v-if="it.givesHours" class="tag">{{ t('training.month.counts') }}</span>
              </p>
              <p class="small quiet">
                {{ dayClock(it.at) }} ·
                {{
                  it.givesHours && it.type === 'flash'
                    ? t('training.kinds.groupStudy')
                    : term('type', it.type)
                }}
                ·
                {{ t('training.month.attendance', { n: it.attended, of: it.expected }) }}
              </p>
            </li>
          </ul>
        </section>
        <section class="card stack">
          <h2>{{ t('training.month.short', { year: data.month.slice(0, 4) }) }}</h2>
          <p class="small quiet">
            {{ t(people.length ? 'training.month.shortHint' : 'training.empty.short') }}
          </p>
          <template v-if="people.length">
            <button
              v-if="data.classes.length"
              type="button"
              class="button primary"
              data-testid="offer"
              @click="offering = ''"
            >
              {{ t('training.month.offerTo', { n: recipients.length }) }}
            </button>
            <RouterLink v-else-if="session.has('training')" class="link" to="/org/classes">{{
              t('training.month.noClass')
            }}</RouterLink>
          </template>
          <ul data-testid="below-target">
            <li v-for="it in people" :key="it.member">
              <label class="row person">
                <input v-model="chosen" type="checkbox" :value="it.member" />{{ nameOf(it) }}
                <span v-if="it.offered.length" class="tag">{{ t('training.month.offered') }}</span>
                <span v-if="it.disputed" class="tag">{{ t('training.month.disputed') }}</span>
                <span class="hours"><b>{{ it.hours }}</b><span class="quiet"> / {{ it.target }}</span></span>
              </label>
            </li>
          </ul>
        </section>
      </template>
    </div>
    <div v-if="data" class="stack">
      <section class="card stack">
        <h2>{{ t('training.month.exempt') }}</h2>
        <p class="small quiet">{{ t('training.month.exemptHint') }}</p>
        <p v-for="it in data.exempt" :key="it.member" class="spread" data-testid="exempt-member">
          <span>{{ nameOf(it) }} · {{ t(`training.grounds.${it.exemption}`) }}</span>
          <button type="button" class="button slim soft" @click="endExemption(it.member)">
            {{ t('training.month.endExemption') }}
          </button>
        </p>
        <RefusalNote :refusal="fault" />
        <p v-if="people.length">
          <button
            type="button"
            class="button slim"
            data-testid="exempt"
            @click="exempting = { member: '', ground: 'age' }"
          >
            {{ t('training.month.addExemption') }}
          </button>
        </p>
      </section>
      <FormSheet
        v-if="offering !== undefined"
        :title="t('training.month.offerTo', { n: recipients.length })"
        :confirm="t('training.month.offer')"
        testid="offer-confirm"
        :run="offer"
        @close="offering = undefined"
      >
        <Field v-model="offering" :label="t('training.month.class')">
          <option v-for="it in data.classes" :key="it.id" :value="it.id">{{ it.title }}</option>
        </Field>
        <p class="small quiet">{{ t('training.month.offerHint') }}</p>
      </FormSheet>
      <FormSheet
        v-if="exempting"
        :title="t('training.month.exempt')"
        :confirm="t('act.save')"
        testid="exempt-confirm"
        :run="exempt"
        @close="exempting = undefined"
      >
        <Field v-model="exempting.member" :label="t('training.month.member')">
          <option v-for="it in people" :key="it.member" :value="it.member">{{ nameOf(it) }}</option>
        </Field>
        <div class="choices">
          <label v-for="it in GROUNDS" :key="it" class="choice"
            ><input v-model="exempting.ground" type="radio" name="ground" :value="it" /><span>{{
              t(`training.grounds.${it}`)
            }}</span></label
          >
        </div>
        <Purpose of="health" />
      </FormSheet>
    </div>
  </div>
</template>

<style scoped>
.person {
  min-height: 2.75rem;
  border-top: 1px solid var(--line);
}
.hours {
  margin-left: auto;
}
</style>
