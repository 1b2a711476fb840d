<script setup lang="ts">
import { ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { SignUpList, StintFacts } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import StintSheet from './volunteering/StintSheet.vue'

/** Who has signed up for an activity or a project, for its hosts. They confirm voluntary work here. */
const props = defineProps<{
  subject: string
  title: string
  /** Names of the tasks or times, where there is a choice. */
  options?: string[]
  /** Changes when the list may have. Every reading is on record, so nothing else makes it read again. */
  figures: string
  read: () => Promise<SignUpList>
}>()
const { t } = useFormat()
const me = useSession().me
const { data, refusal, load } = useReader(props.read)
watch(() => props.figures, load)
const [members, confirming, confirmed] = [ref<string[]>([]), ref(false), ref(0)]

async function confirm(facts: StintFacts) {
  await post('/api/volunteering/confirmations', {
    subject: props.subject,
    members: members.value,
    facts,
  })
  confirmed.value = members.value.length
  members.value = []
}
</script>

<template>
  <section class="card stack" data-testid="roster">
    <h2>{{ t('activity.roster') }}</h2>
    <RefusalNote :refusal="refusal" />
    <p v-if="data && !data.people.length" class="quiet">{{ t('activity.nobody') }}</p>
    <ul class="list">
      <li v-for="it in data?.people" :key="it.member" class="spread">
        <span
          >{{ nameOf(it) }}
          <span class="small quiet">{{
            [it.unit, options?.[it.option]].filter(Boolean).join(' · ')
          }}</span></span
        >
        <span v-if="!it.placed" class="tag">{{ t('activity.waits') }}</span>
      </li>
    </ul>
    <p v-if="confirmed" class="small" role="status">{{ t('volunteering.confirmedFor', { n: confirmed }) }}</p>
    <p v-if="data?.people.length">
      <button type="button" class="button slim" data-testid="roster-confirm" @click="confirming = true">
        {{ t('volunteering.enter') }}
      </button>
    </p>
    <StintSheet
      v-if="confirming"
      :title="t('volunteering.enter')"
      :work="title"
      :send="confirm"
      @close="confirming = false"
    >
      <fieldset>
        <legend class="legend">{{ t('volunteering.who') }}</legend>
        <div class="choices">
          <label
            v-for="it in data?.people.filter((it) => it.placed && it.member !== me?.member)"
            :key="it.member"
            class="choice"
            ><input v-model="members" type="checkbox" :value="it.member" /><span><PersonName :of="it" /></span
          ></label>
        </div>
      </fieldset>
    </StintSheet>
  </section>
</template>
