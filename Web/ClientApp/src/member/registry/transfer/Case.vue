<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import Purpose from '@/member/registry/data/Purpose.vue'
import { useReader } from '@/shared/reading/useReader'
import { readTransfer, SLOTS, type Paper } from './api'
import { tellRead } from '@/shared/api/own'
import AppealLink from '@/shared/pages/AppealLink.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import PictureView from '@/member/gatherings/room/PictureView.vue'
import { useSession } from '@/shared/stores/session'
import { nameOf } from '@/shared/pages/people'
import Actions from './Actions.vue'
import Moved from './Moved.vue'
import PaperSlot from './PaperSlot.vue'
import ProgressLine from './ProgressLine.vue'
import SignedLetter from './SignedLetter.vue'
import { isRunning } from './stages'
import StateTag from './StateTag.vue'

/** One case for whoever takes part in it: live, because both branches and the member watch the same states. */
const props = defineProps<{ id: string }>()
const { t, dayClock, day } = useFormat()
const session = useSession()
const { data: page, refusal, load } = useReader(() => readTransfer(props.id), { key: () => props.id })
watch(page, (read) => {
  if (read?.transfer.as === 'member' && document.visibilityState !== 'hidden')
    tellRead(props.id).catch(() => undefined)
})
const viewing = ref<Paper>()
const it = computed(() => page.value?.transfer)
const open = computed(() => !!it.value && isRunning(it.value.state))
const mayPut = computed(() => open.value && (it.value?.as === 'member' || it.value?.as === 'source'))
const mayCheck = computed(() => open.value && (it.value?.as === 'source' || it.value?.as === 'target'))

const isPhone = (text: string) => /^\+?\d[\d -]{4,}$/.test(text)
// With the acceptance my branch and my rights are others.
watch(
  () => it.value?.acceptedAt,
  (now, before) => {
    if (now && !before && it.value?.as === 'member') void session.load().catch(() => undefined)
  },
)
useNotice(['transfer'], load, () => props.id)
</script>

<template>
  <div class="page stack">
    <template v-if="!page || !it">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="5" />
    </template>
    <template v-else>
      <header class="stack tight">
        <p>
          <RouterLink class="link" :to="it.as === 'member' ? '/transfer' : '/org/transfers'">{{
            t(it.as === 'member' ? 'transfer.title' : 'transfer.desk')
          }}</RouterLink>
        </p>
        <h1>
          {{
            it.kind === 'unit'
              ? t('transfer.unitTitle', { n: it.count })
              : nameOf({ member: it.member, name: it.memberName })
          }}
        </h1>
        <p class="ways">
          <b>{{ it.sourceName || t('transfer.outside') }}</b>
          <span aria-hidden="true"> → </span><span class="sr-only">{{ t('transfer.to') }}</span>
          <b>{{ it.targetName }}</b>
        </p>
        <p class="row">
          <StateTag :item="it" />
          <span v-if="it.kind !== 'unit'" class="small quiet">{{ t(`transfer.reason.${it.reason}`) }}</span>
          <span v-if="open && it.expiresAt" class="small quiet">{{
            t('transfer.expires', { t: day(it.expiresAt) })
          }}</span>
        </p>
      </header>
      <p v-if="it.why" class="card note" data-testid="transfer-why">
        {{ t('transfer.returnedWhy', { why: it.why }) }}
      </p>
      <AppealLink v-if="it.state === 'returned' && it.as === 'member'" />
      <p v-if="it.state === 'expired'" class="card note">{{ t('transfer.expiredText') }}</p>
      <Actions :page="page" @changed="page = $event" />
      <SignedLetter v-if="it.kind === 'out' || it.kind === 'in'" :item="it" />
      <div class="columns">
        <div class="stack">
          <section class="card stack" aria-live="polite">
            <h2>{{ t('transfer.progress') }}</h2>
            <ProgressLine :item="it" :steps="page.steps" />
            <p v-if="open" class="small quiet">{{ t('transfer.stillSource') }}</p>
            <p v-if="it.acceptedAt && it.duesFrom" class="small">
              {{ t('transfer.duesFrom', { month: it.duesFrom, name: it.targetName }) }}
            </p>
            <p v-if="it.letterNumber" class="small">
              {{
                t('transfer.letterLine', {
                  n: it.letterNumber,
                  t: it.letterUntil ? day(it.letterUntil) : '—',
                })
              }}
            </p>
          </section>
          <section v-if="page.contact.length" class="card stack">
            <h2>{{ t('transfer.contactTitle') }}</h2>
            <ul class="list" data-testid="transfer-contact">
              <li v-for="line in page.contact" :key="line.field" class="spread">
                <span class="quiet">{{ t(`transfer.contact.${line.field}`) }}</span>
                <a v-if="isPhone(line.text)" class="link" :href="`tel:${line.text}`">{{ line.text }}</a>
                <span v-else>{{ line.text }}</span>
              </li>
            </ul>
          </section>
          <section v-if="page.filings.length" class="card stack">
            <h2>{{ t('transfer.filings') }}</h2>
            <ul class="list" data-testid="transfer-filings">
              <li v-for="f in page.filings" :key="f.to" class="spread">
                <span>{{ f.addressee }}</span>
                <span class="tag" :class="{ pine: f.receiptAt }">{{
                  f.receiptAt ? t('transfer.receipted', { t: dayClock(f.receiptAt) }) : t('transfer.queued')
                }}</span>
              </li>
            </ul>
          </section>
          <section v-if="page.outreach.length" class="card stack">
            <h2>{{ t('transfer.sought') }}</h2>
            <ul class="list">
              <li v-for="(o, index) in page.outreach" :key="index">
                <p>{{ t(`transfer.way.${o.way}`) }} · {{ o.note }}</p>
                <p class="small quiet">{{ o.name }} · {{ dayClock(o.at) }}</p>
              </li>
            </ul>
          </section>
        </div>
        <div class="stack">
          <section v-if="it.as !== 'above' && it.kind !== 'unit'" class="card stack">
            <h2>{{ t('transfer.dossier') }}</h2>
            <p class="small quiet">
              {{ t(it.kind === 'inside' ? 'transfer.dossierOptional' : 'transfer.dossierLetter') }}
            </p>
            <Purpose of="documents" />
            <ul class="list">
              <PaperSlot
                v-for="slot in SLOTS"
                :id="it.id"
                :key="slot"
                :kind="slot"
                :paper="page.papers.find((p) => p.slot === slot)"
                :may-put="mayPut"
                :may-check="mayCheck"
                @changed="page = $event"
                @view="viewing = $event"
              />
            </ul>
          </section>
          <Moved v-if="it.kind === 'unit' && it.as !== 'above'" :id="it.id" :count="it.count" />
          <details class="card fold">
            <summary>{{ t('transfer.timeline', { n: page.steps.length }) }}</summary>
            <ol class="list" data-testid="transfer-timeline">
              <li v-for="s in [...page.steps].reverse()" :key="s.seq">
                <p>
                  {{
                    s.action === 'passed' || s.action === 'filed'
                      ? t(`transfer.state.${s.state}`)
                      : t(`transfer.step.${s.action}`)
                  }}
                  <span v-if="s.note && s.action !== 'paper' && s.action !== 'verified'" class="quiet">
                    · {{ s.note }}</span
                  >
                </p>
                <p class="small quiet">{{ [s.place, s.name, dayClock(s.at)].filter(Boolean).join(' · ') }}</p>
              </li>
            </ol>
          </details>
        </div>
      </div>
    </template>
    <PictureView
      v-if="viewing && it"
      :picture="{ media: viewing.media, w: 0, h: 0 }"
      :by="nameOf({ member: it.member, name: it.memberName })"
      @close="viewing = undefined"
    />
  </div>
</template>

<style scoped>
.tight {
  gap: 4px;
}
.ways {
  font-size: 1.0625rem;
}
.note {
  background: var(--ochre-soft);
  color: var(--ochre);
}
.columns {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 12px;
  align-items: start;
}
@media (min-width: 768px) {
  .columns {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 24px;
  }
}
</style>
