<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { ProseText } from '@/member/study/ProseText'
import { post } from '@/shared/api/http'
import type { BaseVisit } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommands } from '@/shared/forms/useCommand'
import { serverNow } from '@/shared/live/clock'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import BaseForm from './BaseForm.vue'
import Pending from '@/shared/pages/Pending.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import VisitForm from './VisitForm.vue'

/** A training base and its visits. Its organisers manage it on the same page. */
const props = defineProps<{ id: string }>()
const { t, dayClock } = useFormat()
const { data, refusal, load } = useGet('/api/training/bases/{id}', () => ({ id: props.id }))
const { act, fault } = useCommands(load)
useNotice(['training'], load, () => props.id)
const sheet = ref<'base' | 'visit'>()
const booking = shallowRef<BaseVisit>()
const cancelling = shallowRef<BaseVisit>()
const people = ref(1)
const router = useRouter()

async function remove() {
  await post('/api/training/bases/{id}/remove', {}, { id: props.id })
  await router.replace('/study/training')
}
async function book() {
  await post('/api/training/visits/{id}/book', { people: people.value }, { id: booking.value!.id })
  await load()
  booking.value = undefined
}
const unbook = (id: string) => act(() => post('/api/training/visits/{id}/book', { people: 0 }, { id }))
const cancel = (id: string) => act(() => post('/api/training/visits/{id}/cancel', {}, { id }))
</script>

<template>
  <div class="page narrow stack">
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <h1>{{ data.name }}</h1>
      <p class="quiet">{{ data.nodeName }} · {{ data.address }}</p>
      <ProseText class="stack" :text="data.about" />
      <p>{{ t('training.base.hostedBy', { name: data.hosts.join(t('waiting.comma')) }) }}</p>
      <div v-if="data.canManage" class="row">
        <button type="button" class="button slim" data-testid="visit-add" @click="sheet = 'visit'">
          {{ t('training.base.addVisit') }}
        </button>
        <button type="button" class="button slim" data-testid="base-edit" @click="sheet = 'base'">
          {{ t('training.desk.edit') }}
        </button>
        <ActButton :label="t('training.base.remove')" testid="base-remove" :run="remove">
          <p>{{ data.name }}</p>
        </ActButton>
      </div>
      <section class="card stack">
        <h2>{{ t('training.base.visits') }}</h2>
        <RefusalNote :refusal="fault" />
        <p v-if="!data.visits.length" class="quiet">{{ t('training.empty.visits') }}</p>
        <ul class="list">
          <li v-for="it in data.visits" :key="it.id" class="stack">
            <div>
              <p class="row">
                <b>{{ dayClock(it.startsAt) }}</b
                ><span v-if="it.mine" class="tag pine" data-testid="visit-mine">{{
                  t('training.base.booked', { n: it.mine })
                }}</span>
              </p>
              <p class="small quiet">
                {{ t('training.base.hostedBy', { name: it.host }) }} ·
                {{ t('training.base.free', { n: it.places - it.booked }) }}
              </p>
              <p v-for="(party, nth) in it.bookings" :key="nth" class="small">
                {{ party.name ?? t('common.withheld') }} · {{ t('common.people', { n: party.people }) }}
              </p>
            </div>
            <p v-if="it.startsAt > serverNow()" class="row">
              <button v-if="it.mine" type="button" class="button slim" @click="unbook(it.id)">
                {{ t('training.base.unbook') }}
              </button>
              <button
                v-else-if="it.booked < it.places"
                type="button"
                class="button slim"
                data-testid="visit-book"
                @click="booking = it"
              >
                {{ t('training.base.book') }}
              </button>
              <button v-if="data.canManage" type="button" class="button slim soft" @click="cancelling = it">
                {{ t('training.base.cancel') }}
              </button>
            </p>
          </li>
        </ul>
      </section>
      <BaseForm
        v-if="sheet === 'base'"
        :node="data.node"
        :base="data"
        @saved="load"
        @close="sheet = undefined"
      />
      <VisitForm v-if="sheet === 'visit'" :base="data" @saved="load" @close="sheet = undefined" />
      <FormSheet
        v-if="booking"
        :title="dayClock(booking.startsAt)"
        :confirm="t('training.base.book')"
        testid="visit-confirm"
        :run="book"
        @close="booking = undefined"
      >
        <Field
          v-model="people"
          :label="t('training.base.people')"
          type="number"
          min="1"
          :max="booking.places - booking.booked"
        />
        <p class="small quiet">{{ t('training.nameShown') }}</p>
      </FormSheet>
      <ConfirmSheet
        v-if="cancelling"
        :title="t('training.base.cancel')"
        :text="t('training.base.cancelHint')"
        :confirm="t('act.confirm')"
        :run="() => cancel(cancelling!.id)"
        @close="cancelling = undefined"
      />
    </template>
  </div>
</template>
