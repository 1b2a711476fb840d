<script setup lang="ts">
import { ref } from 'vue'
import TalkNoteButton from '@/member/supervision/life/TalkNoteButton.vue'
import { post } from '@/shared/api/http'
import type { TalkSheetPerson } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import ActButton from '@/shared/pages/ActButton.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { nameOf } from '@/shared/pages/people'
import { useSession } from '@/shared/stores/session'

/** One person with their talks of the year. */
const props = defineProps<{
  node: string
  person: TalkSheetPerson
  year: number
  /** The day that is chosen on the page. */
  day: string
  today: string
  /** Talks can still be recorded for the year. */
  isOpen: boolean
  checkDay: () => boolean
  reload: () => Promise<void>
}>()
const { t, date, dayOnly } = useFormat()
const me = useSession().me?.member
const form = ref({ day: '', note: '' })
const record = (talk: { day: string; note?: string }) =>
  post(
    '/api/nodes/{id}/talks',
    { ...talk, member: props.person.member, forYear: props.year },
    { id: props.node },
  )
const withdraw = (day: string, reason: string) =>
  post('/api/nodes/{id}/talks/withdraw', { reason, day, member: props.person.member }, { id: props.node })
const { busy, refusal, submit } = useCommand(() => record({ day: props.day }).then(props.reload))

function openForm() {
  form.value = { day: props.day, note: '' }
  refusal.value = undefined
}
</script>

<template>
  <li class="stack" data-testid="talk-person">
    <div class="spread">
      <p>
        {{ nameOf(person) }}
        <span v-if="!person.needed" class="tag">{{ t('year.talks.left') }}</span>
        <span v-else-if="!person.lacking" class="tag pine">{{ t('year.talks.done') }}</span>
      </p>
      <div v-if="isOpen && person.member !== me" class="row">
        <button
          v-if="person.lacking"
          type="button"
          class="button slim"
          :aria-busy="busy"
          data-testid="person-record"
          @click="checkDay() && submit()"
        >
          {{
            day === today
              ? t('year.talks.act')
              : t('year.talks.actOn', { day: day && dayOnly(Date.parse(day)) })
          }}<span class="sr-only">{{ nameOf(person) }}</span>
        </button>
        <ActButton
          :label="t(person.talks.length ? 'year.talks.again' : 'year.talks.withNote')"
          :title="t('year.talks.with', { name: nameOf(person) })"
          :confirm="t('act.save')"
          testid="talk-add"
          :run="() => record(form)"
          @open="openForm"
          @done="reload"
        >
          <Field
            v-model="form.day"
            :label="t('year.talks.day', { year })"
            type="date"
            :min="`${year}-01-01`"
            :max="today"
            testid="talk-day"
          />
          <Field
            v-model="form.note"
            :label="t('life.talkNote.label')"
            limit="RecordTalk.note"
            optional
            :hint="t('life.talkNote.readers', { name: nameOf(person) })"
            testid="talk-note-text"
          />
        </ActButton>
      </div>
    </div>
    <RefusalNote :refusal="refusal" />
    <div v-for="it in person.talks" :key="it.id" class="spread" data-testid="talk-line">
      <div class="small">
        <p class="quiet">{{ t('life.talk', { day: date(it.day), name: nameOf(it.by) }) }}</p>
        <p v-if="it.note" class="lines">{{ it.note }}</p>
      </div>
      <div v-if="it.by.member === me" class="row">
        <TalkNoteButton :talk="it" :other="nameOf(person)" @done="reload" />
        <AmendButton kind="talk" :run="({ reason }) => withdraw(it.day, reason)" @done="reload">
          <p class="quiet">{{ nameOf(person) }} · {{ date(it.day) }}</p>
        </AmendButton>
      </div>
    </div>
  </li>
</template>

<style scoped>
li {
  gap: 6px;
}
.spread {
  flex-wrap: wrap;
}
.lines {
  white-space: pre-wrap;
}
</style>
