<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useCommand } from '@/shared/forms/useCommand'
import Pending from '@/shared/pages/Pending.vue'
import { post } from '@/shared/api/http'
import type { DutyPerson } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNodeNotices } from '@/shared/live/useNodeNotices'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { usePages } from './usePages'
import { nameOf } from '@/shared/pages/people'

/** 谈心谈话 and 积极分子考察: the people whom the duty is about, those who still wait first. */
const props = defineProps<{ id: string; duty: string }>()
const { t, date } = useFormat()
const me = useSession().me?.member
const { data, refusal, load } = useGet('/api/nodes/{id}/duties/people', () => ({ ...props }))
const { shown, hasMore, more } = usePages(() => data.value)
const words = computed(() => `year.${props.duty === 'reviews' ? 'reviews' : 'talks'}`)
const chosen = shallowRef<DutyPerson>()
const text = ref('')
const talk = useCommand(async () => {
  await post('/api/nodes/{id}/talks', { member: chosen.value!.member }, { id: props.id })
  await load()
})

function take(person: DutyPerson) {
  if (talk.busy.value) return
  chosen.value = person
  text.value = ''
  if (props.duty === 'talks') void talk.submit()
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
      <h1>{{ t(`${words}.title`) }}</h1>
      <p class="quiet">{{ t(`${words}.lead`) }}</p>
    </header>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <StateBlock v-else-if="!data.length" class="card" :text="t(`${words}.none`)" />
    <template v-else>
      <p role="status" data-testid="people-count">
        {{ t(`${words}.count`, { n: data.filter((it) => it.day).length, all: data.length }) }}
      </p>
      <RefusalNote :refusal="talk.refusal.value" />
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
              {{ t(`${words}.act`) }}<span class="sr-only">{{ nameOf(it) }}</span>
            </button>
          </div>
          <div v-if="it.ownTalk" class="row">
            <AmendButton
              kind="talk"
              :run="
                (asked) =>
                  post(
                    '/api/nodes/{id}/talks/withdraw',
                    { ...asked, member: it.member, day: it.ownTalk! },
                    { id },
                  )
              "
              @done="load"
            >
              <p class="quiet">{{ nameOf(it) }} · {{ date(it.ownTalk) }}</p>
            </AmendButton>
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
    <RouterLink class="link" :to="`/org/year/${id}`">{{ t('year.back') }}</RouterLink>
    <FormSheet
      v-if="chosen && duty === 'reviews'"
      :title="nameOf(chosen)"
      :confirm="t('year.reviews.save')"
      testid="review-save"
      :run="review"
      @close="chosen = undefined"
    >
      <label class="field">
        <span>{{ t('year.reviews.text') }}</span>
        <textarea v-model="text" class="input" rows="4" maxlength="500" required />
      </label>
    </FormSheet>
  </div>
</template>
