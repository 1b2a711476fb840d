<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import Field from '@/shared/forms/Field.vue'
import Pending from '@/shared/pages/Pending.vue'
import { post } from '@/shared/api/http'
import type { DutyPerson } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNodeNotices } from '@/shared/live/useNodeNotices'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { periodOf } from '@/officer/supervision/records/periods'
import { usePages } from './usePages'
import { nameOf } from '@/shared/pages/people'

/** 积极分子考察: the people whom the duty is about, those who still wait first. */
const props = defineProps<{ id: string }>()
const { t, date } = useFormat()
const me = useSession().me?.member
const { data, refusal, load } = useGet('/api/nodes/{id}/duties/people', () => ({
  id: props.id,
  duty: 'reviews',
}))
const { shown, hasMore, more } = usePages(() => data.value)
const chosen = shallowRef<DutyPerson>()
const text = ref('')

function take(person: DutyPerson) {
  chosen.value = person
  text.value = ''
}
async function review() {
  const asked = { member: chosen.value!.member, text: text.value }
  await post('/api/nodes/{id}/activist-reviews', asked, { id: props.id })
  chosen.value = undefined
  await load()
}
useNodeNotices(() => [props.id], ['duties'], load)
</script>

<template>
  <div class="page narrow stack">
    <header>
      <h1>{{ t('year.reviews.title') }}</h1>
      <p class="quiet">{{ t('year.reviews.lead') }}</p>
    </header>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <StateBlock v-else-if="!data.length" class="card" :text="t('year.reviews.none')" />
    <template v-else>
      <p role="status" data-testid="people-count">
        {{ t('year.reviews.count', { n: data.filter((it) => it.day).length, all: data.length }) }}
      </p>
      <ul class="card list">
        <li v-for="(it, at) in shown" :key="it.member || at">
          <div class="spread">
            <p>
              {{ nameOf(it) || t('year.withheld') }}
              <span v-if="it.day" class="tag pine">{{ date(it.day) }}</span>
            </p>
            <button
              v-if="it.member && it.member !== me"
              type="button"
              class="button slim"
              :class="{ soft: it.day }"
              data-testid="person-record"
              @click="take(it)"
            >
              {{ t('year.reviews.act') }}<span class="sr-only">{{ nameOf(it) }}</span>
            </button>
          </div>
          <div v-for="entry in it.reviews" :key="entry.id" class="spread">
            <p class="small quiet">{{ date(entry.day) }} · {{ entry.by }} · {{ entry.text }}</p>
            <AmendButton
              v-if="it.member !== me"
              kind="review"
              :run="
                (asked) =>
                  post('/api/nodes/{id}/activist-reviews/withdraw', { ...asked, review: entry.id }, { id })
              "
              @done="load"
            >
              <p class="quiet">{{ nameOf(it) }} · {{ entry.text }}</p>
            </AmendButton>
          </div>
        </li>
      </ul>
      <button v-if="hasMore" type="button" class="button" @click="more">{{ t('year.branches.more') }}</button>
    </template>
    <RouterLink class="link" :to="`/org/year/${id}?year=${periodOf('year')}`">{{
      t('year.back')
    }}</RouterLink>
    <FormSheet
      v-if="chosen"
      :title="nameOf(chosen)"
      :confirm="t('year.reviews.save')"
      testid="review-save"
      :run="review"
      @close="chosen = undefined"
    >
      <Field v-model="text" :label="t('year.reviews.text')" limit="ReviewActivist.text" />
    </FormSheet>
  </div>
</template>
