<script setup lang="ts">
import { computed, onUnmounted, ref } from 'vue'
import { useRouter } from 'vue-router'
import ClassFacts from '@/member/study/training/ClassFacts.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommands } from '@/shared/forms/useCommand'
import AmendButton from '@/shared/pages/AmendButton.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import Pending from '@/shared/pages/Pending.vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { nameOf } from '@/shared/pages/people'
import ParticipantList from './ParticipantList.vue'

/** One class for its organiser: places, waiting list, the code for the hall, certificates. */
const props = defineProps<{ id: string }>()
const { t, clock, dayClock } = useFormat()
const router = useRouter()
const at = { id: props.id }
const { data, refusal, load } = useGet('/api/training/classes/{id}/desk', () => at)
const { act, busy, fault } = useCommands(load)
const edit = useEdit({ places: 'training.fields.places' })
const places = ref<number>()
const reason = ref<string>()
const isDraft = computed(() => data.value?.brief.state === 'draft')
const isOpen = computed(
  () => data.value?.brief.state === 'open' && serverNow() < (data.value.brief.endsAt ?? Infinity),
)
const cancelWord = computed(() =>
  t(`training.desk.${isDraft.value ? 'delete' : data.value?.plan.online ? 'close' : 'cancel'}`),
)

// A whole hall checks in at once, and every load of the list is audited.
const RELOAD_MS = 2_000
let reload: ReturnType<typeof setTimeout> | undefined
function loadSoon() {
  reload ??= setTimeout(() => {
    reload = undefined
    void load()
  }, RELOAD_MS)
}
useNotice(['class-desk'], loadSoon, () => props.id)
onUnmounted(() => clearTimeout(reload))

const open = () => busy.value || act(() => post('/api/training/classes/{id}/open', {}, at))
async function resize() {
  await edit.save({ places: places.value! }, (values, was) =>
    post('/api/training/classes/{id}/places', { ...values, was }, at),
  )
  await load()
  places.value = undefined
}
async function cancel() {
  await post('/api/training/classes/{id}/cancel', { reason: reason.value! }, at)
  await router.replace('/org/classes')
}
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <Pending v-if="!data" :refusal="refusal" @retry="load" />
      <template v-else>
        <h1>{{ data.plan.title }}</h1>
        <p class="row quiet">
          <span class="tag" data-testid="class-state">{{
            t(`training.status.${data.brief.state === 'open' && !isOpen ? 'over' : data.brief.state}`)
          }}</span>
          <span v-if="data.plan.online">{{ t('training.hours.count', { n: data.plan.hours }) }}</span>
          <span v-else>{{ t('training.taken', { n: data.brief.placed, of: data.brief.places }) }}</span>
          {{ data.cancelReason }}
        </p>
        <AmendmentList :lines="data.amendments" />
        <p v-if="data.mayAmend?.includes('classRestored')" class="row">
          <AmendButton
            kind="classRestored"
            :run="(request) => post('/api/training/classes/{id}/restore', request, { id })"
            @done="load"
          >
            <p class="quiet">{{ t('training.restoreHint') }}</p>
          </AmendButton>
        </p>
        <p class="row">
          <button
            v-if="isDraft"
            type="button"
            class="button primary"
            :aria-busy="busy"
            data-testid="class-open"
            @click="open"
          >
            {{ t(data.plan.online ? 'training.desk.publish' : 'training.desk.open') }}
          </button>
          <template v-if="isOpen && !data.plan.online">
            <RouterLink class="button primary" :to="`/org/classes/${id}/code`" target="_blank">{{
              t('training.desk.hall')
            }}</RouterLink>
            <button
              type="button"
              class="button"
              data-testid="class-places"
              @click="places = edit.begin(data.plan).places"
            >
              {{ t('training.desk.places') }}
            </button>
          </template>
          <RouterLink
            v-if="data.editable"
            class="button"
            :to="`/org/classes/edit/${id}`"
            data-testid="class-edit"
            >{{ t('training.desk.edit') }}</RouterLink
          >
          <button
            v-if="data.editable || (isOpen && data.plan.online)"
            type="button"
            class="button soft"
            @click="reason = ''"
          >
            {{ cancelWord }}
          </button>
        </p>
        <RefusalNote :refusal="fault ?? refusal" />
        <ClassFacts v-if="isDraft || data.plan.online" :plan="data.plan" :base-name="data.baseName" />
        <ParticipantList v-else :desk="data" :is-open="isOpen" :reload="load" />
        <FormSheet
          v-if="places !== undefined"
          :title="t('training.desk.places')"
          :confirm="t('act.save')"
          testid="places-save"
          :run="resize"
          @close="places = undefined"
        >
          <Field
            v-model="places"
            :label="t('training.fields.places')"
            type="number"
            :min="data.brief.placed || 1"
            max="2000"
            name="places"
          />
        </FormSheet>
        <FormSheet
          v-if="reason !== undefined"
          :title="data.plan.title"
          :confirm="cancelWord"
          testid="class-cancel"
          :run="cancel"
          @close="reason = undefined"
        >
          <Field
            v-if="!isDraft"
            v-model="reason"
            :label="t('training.desk.reason')"
            limit="CancelClass.reason"
          />
        </FormSheet>
      </template>
    </div>
    <div v-if="data && !data.plan.online" class="stack">
      <section v-if="isOpen" class="card stack" data-testid="waiting-list">
        <h2>{{ t('training.desk.waiting') }}</h2>
        <p v-if="!data.waiting.length" class="quiet">{{ t('training.empty.waiting') }}</p>
        <ol class="list">
          <li v-for="(it, nth) in data.waiting" :key="it.member">
            {{ nth + 1 }}. {{ nameOf(it) || t('common.withheld') }}
            <span class="small quiet">{{ it.unit }}</span>
          </li>
        </ol>
      </section>
      <section class="card stack">
        <h2>{{ t('training.fields.halfDays') }}</h2>
        <p v-if="!data.plan.halfDays.length" class="fault">{{ t('training.fields.missing') }}</p>
        <ul>
          <li v-for="it in data.plan.halfDays" :key="it.startsAt">
            {{ dayClock(it.startsAt) }}–{{ clock(it.endsAt) }}
          </li>
        </ul>
      </section>
      <ClassFacts v-if="!isDraft" :plan="data.plan" :base-name="data.baseName" />
    </div>
  </div>
</template>
