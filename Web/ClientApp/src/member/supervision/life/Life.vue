<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import Unconfirmed from '@/member/organisation/sights/Unconfirmed.vue'
import { fileCorrection } from '@/member/registry/data/api'
import ExcuseButton from '@/member/now/ExcuseButton.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import Pending from '@/shared/pages/Pending.vue'
import { readGathering } from '@/shared/api/gatherings'
import { get, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import ForYearTag from '@/member/gatherings/minutes/ForYearTag.vue'
import TalkNoteButton from './TalkNoteButton.vue'
import Attendance from './Attendance.vue'

/** What the branch's record says about the reader: when they were last seen, their talks, and the reviews in their file. */
defineProps<{
  /** On the branch's page: only for a member who was not seen, and only that. */
  brief?: boolean
}>()
const OwnYear = defineAsyncComponent(() => import('@/member/gatherings/meetings/OwnYear.vue'))
const { t, date, dayClock } = useFormat()
const { data, refusal, load } = useReader(async () => {
  const life = await get('/api/me/life')
  return { ...life, next: life.next ? await readGathering(life.next) : undefined }
})
const claim = ref<{ about: string; reason: string }>()
const claimed = ref(false)
const denying = ref<string>()
const contact = useCommand(() => post('/api/me/life/contact', {}).then(load))

async function sendClaim() {
  await fileCorrection({ field: 'attendance', wanted: 'present', ...claim.value })
  claim.value = undefined
  claimed.value = true
}
async function deny() {
  await post('/api/me/talks/{id}/deny', {}, { id: denying.value! })
  denying.value = undefined
  await load()
}
useNotice(['life'], load)
</script>

<template>
  <div v-if="!brief || data?.unseen" class="stack" :class="{ 'page narrow': !brief }">
    <template v-if="!brief">
      <PageTitle />
      <Unconfirmed />
      <OwnYear />
    </template>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <section class="card stack" data-testid="life">
        <div v-if="data.unseen" data-testid="life-unseen">
          <h2>{{ t('life.unseen') }}</h2>
          <p class="quiet">
            {{ t('life.unseenLine', { name: data.unseen.nodeName, n: data.unseen.missed }) }}
          </p>
          <p v-if="data.unseen.isCase" class="quiet">{{ t('life.case') }}</p>
        </div>
        <div>
          <p>{{ data.lastPresent ? t('life.last', { day: date(data.lastPresent) }) : t('life.never') }}</p>
          <RouterLink v-if="data.next" class="link" :to="`/meeting/${data.next.id}`">{{
            t('life.next', { t: dayClock(data.next.opensAt), topic: data.next.topic })
          }}</RouterLink>
          <p v-else class="quiet">{{ t('life.noNext') }}</p>
        </div>
        <div v-if="data.unseen" class="row">
          <ExcuseButton v-if="data.next" :brief="data.next" @changed="load" />
          <button
            type="button"
            class="button"
            data-testid="life-was-there"
            @click="claim = { about: data.missed[0]?.id ?? '', reason: '' }"
          >
            {{ t('life.wasThere') }}
          </button>
          <button
            v-if="data.unseen.answer !== 'contactMe'"
            type="button"
            class="button"
            data-testid="life-contact"
            @click="contact.submit"
          >
            {{ t('life.contact') }}
          </button>
        </div>
        <p v-if="data.unseen?.answer" class="small" role="status" data-testid="life-answer">
          {{ t(`life.said.${data.unseen.answer}`, { day: date(data.unseen.answeredAt!) }) }}
        </p>
        <p v-if="claimed" class="small" role="status">{{ t('life.claimed') }}</p>
        <RefusalNote :refusal="contact.refusal.value" />
      </section>
      <section v-if="!brief && data.talks.length" class="card stack">
        <h2>{{ t('life.talks') }}</h2>
        <p v-if="data.talks.some((it) => it.note)" class="small quiet">{{ t('life.talkNote.private') }}</p>
        <ul class="list">
          <li v-for="it in data.talks" :key="it.id" class="spread" data-testid="own-talk">
            <div>
              <p>
                {{ t('life.talk', { day: date(it.day), name: it.with }) }} <ForYearTag :year="it.forYear" />
              </p>
              <p v-if="it.note" class="small lines">{{ it.note }}</p>
            </div>
            <TalkNoteButton v-if="it.entered" :talk="it" :other="it.with" @done="load" />
            <span v-if="it.denied" class="tag">{{ t('life.denied') }}</span>
            <button v-else-if="!it.entered" type="button" class="button soft slim" @click="denying = it.id">
              {{ t('life.deny') }}
            </button>
          </li>
        </ul>
      </section>
      <section v-if="!brief && data.reviews.length" class="card stack">
        <h2>{{ t('life.reviews') }}</h2>
        <ul class="list">
          <li v-for="(it, at) in data.reviews" :key="at">
            <p class="small quiet">{{ date(it.day) }} · {{ it.by }}</p>
            <p>{{ it.text }}</p>
          </li>
        </ul>
      </section>
      <Attendance v-if="!brief" />
      <FormSheet
        v-if="claim"
        :title="t('life.wasThere')"
        :confirm="t('life.send')"
        testid="life-claim"
        :run="sendClaim"
        @close="claim = undefined"
      >
        <Field v-model="claim.about" :label="t('life.which')">
          <option v-for="it in data.missed" :key="it.id" :value="it.id">
            {{ date(it.at) }} {{ it.topic }}
          </option>
        </Field>
        <Field v-model="claim.reason" :label="t('life.note')" limit="FileCorrection.reason" optional />
      </FormSheet>
      <FormSheet
        v-if="denying"
        :title="t('life.deny')"
        :confirm="t('life.send')"
        testid="life-deny"
        :run="deny"
        @close="denying = undefined"
      >
        <p class="quiet">{{ t('life.denyLine') }}</p>
      </FormSheet>
    </template>
  </div>
</template>

<style scoped>
.lines {
  white-space: pre-wrap;
}
li > :deep(.button) {
  flex: none;
}
</style>
