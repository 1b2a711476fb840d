<script setup lang="ts">
import { shallowRef } from 'vue'
import Pending from '@/shared/pages/Pending.vue'
import { link, post } from '@/shared/api/http'
import type { UnseenMember } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNodeNotices } from '@/shared/live/useNodeNotices'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import AnswerSheet from './AnswerSheet.vue'
import SeenPolicy from './SeenPolicy.vue'
import { usePages } from './usePages'

/** 未参加: members who have not been seen for months, and those who missed the last gathering without excuse. */
const props = defineProps<{ id?: string }>()
const node = props.id || (useSession().keeps ?? '')
const { t, term, date } = useFormat()
const me = useSession().me?.member
const { data, refusal, load } = useGet('/api/nodes/{id}/unseen', () => ({ id: node }))
const lines = usePages(() => data.value?.lines)
const absent = usePages(() => data.value?.absent)
const answering = shallowRef<{ member: string; name: string; onLine: boolean }>()

function answerOf(it: UnseenMember): string {
  if (it.moving) return t('year.unseen.moving')
  if (!it.answer) return ''
  const said = t(`year.unseen.said.${it.answer}`, { name: it.answeredBy, day: date(it.answeredAt!) })
  return it.quietUntil ? `${said} ${t('year.unseen.quiet', { day: date(it.quietUntil) })}` : said
}
useNodeNotices(() => [node], ['duties'], load)
</script>

<template>
  <div class="page narrow stack">
    <header>
      <PageTitle />
      <p class="quiet">{{ t('year.unseen.lead') }}</p>
    </header>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <section class="card stack">
        <div class="spread">
          <h2>{{ data.name }}</h2>
          <a
            v-if="data.lines.length || data.absent.length"
            class="button slim"
            :href="link('/api/nodes/{id}/unseen.xlsx', { id: node })"
            download
            data-testid="unseen-export"
            >{{ t('year.unseen.export') }}</a
          >
        </div>
        <StateBlock v-if="!data.lines.length" :text="t('year.unseen.none')" />
        <ul class="list">
          <li
            v-for="(it, at) in lines.shown.value"
            :key="it.member || at"
            class="spread"
            data-testid="unseen-line"
          >
            <div>
              <p>
                <b>{{ nameOf(it) || t('year.withheld') }}</b>{{ ' '
                }}<span v-if="it.isCase" class="tag ink">{{ t('year.unseen.case') }}</span>
              </p>
              <p class="small quiet">{{ t('year.unseen.since', { day: date(it.since), n: it.missed }) }}</p>
              <p v-if="it.isCase" class="small quiet">{{ t('year.unseen.decide') }}</p>
              <p v-if="answerOf(it)" class="small">{{ answerOf(it) }}</p>
            </div>
            <button
              v-if="it.member && it.member !== me"
              type="button"
              class="button slim"
              data-testid="unseen-answer"
              @click="answering = { ...it, onLine: true }"
            >
              {{ t('year.unseen.answer') }}<span class="sr-only"><PersonName :of="it" /></span>
            </button>
          </li>
        </ul>
        <button v-if="lines.hasMore.value" type="button" class="button" @click="lines.more">
          {{ t('year.branches.more') }}
        </button>
      </section>
      <section v-if="data.absent[0]" class="card stack" data-testid="absent-last">
        <div>
          <h2>{{ t('year.unseen.absent') }}</h2>
          <p class="small quiet">{{ date(data.absent[0].at) }} · {{ term('type', data.absent[0].type) }}</p>
        </div>
        <ul class="list">
          <li v-for="(it, at) in absent.shown.value" :key="it.member || at" class="spread">
            <p>{{ nameOf(it) || t('year.withheld') }}</p>
            <button
              v-if="it.member && it.member !== me"
              type="button"
              class="button slim"
              @click="answering = { ...it, onLine: false }"
            >
              {{ t('year.unseen.answer') }}<span class="sr-only"><PersonName :of="it" /></span>
            </button>
          </li>
        </ul>
        <button v-if="absent.hasMore.value" type="button" class="button" @click="absent.more">
          {{ t('year.branches.more') }}
        </button>
      </section>
      <section v-if="data.leaves.length" class="card stack" data-testid="on-leave">
        <h2>{{ t('year.unseen.leaves') }}</h2>
        <ul class="list">
          <li v-for="it in data.leaves" :key="it.member" class="spread">
            <p>
              {{ nameOf(it) }}
              <span class="small quiet">{{ t('year.unseen.leaveUntil', { day: date(it.until) }) }}</span>
            </p>
            <AmendButton
              v-if="it.member !== me"
              kind="leave"
              :run="(asked) => post('/api/unseen/{id}/withdraw-leave', asked, { id: it.member })"
              @done="load"
            >
              <p class="quiet"><PersonName :of="it" /></p>
            </AmendButton>
          </li>
        </ul>
      </section>
      <SeenPolicy :node="node" :view="data" :reload="load" />
    </template>
    <AnswerSheet
      v-if="answering"
      :member="answering.member"
      :name="nameOf(answering)"
      :on-line="answering.onLine"
      :reload="load"
      @close="answering = undefined"
    />
  </div>
</template>

<style scoped>
li > .button {
  flex: none;
}
</style>
