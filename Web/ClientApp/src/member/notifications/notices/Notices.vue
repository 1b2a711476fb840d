<script setup lang="ts">
import { onMounted, onUnmounted, shallowRef } from 'vue'
import { tellRead } from '@/shared/api/own'
import { readNotices, type NoticeLine } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { useWords } from '@/shared/i18n'
import { talkPath } from '@/shared/live/ids'
import { useEvent } from '@/shared/live/useEvent'
import { useLiveRead } from '@/shared/live/useNotice'
import AppealLink from '@/shared/pages/AppealLink.vue'
import { useSaved } from '@/member/now/saved'

/** What happened while the member was away: terms that ended, hidden messages, a new sign-in code, answers and mentions. */
defineProps<{
  /** The page already has this title. */
  bare?: boolean
}>()
const { t, term, date, dayClock } = useFormat()
const all = shallowRef<NoticeLine[]>([])
// What cannot be read is not there: the screens that these lines lead to say why.
const load = () =>
  readNotices()
    .then(async (read) => {
      if (read.notices.length) await useWords(['notices'])
      all.value = read.notices
      await tell()
    })
    .catch(() => undefined)
/** What waits behind a reader's passphrase is neither marked as read nor kept on the device. */
const lasting = () => all.value.filter((it) => it.kind !== 'sealed')
const placeOf = (it: NoticeLine) => it.id.split('/')[0]!
const meetingPath = (it: NoticeLine) => `/meeting/${placeOf(it)}`
/** Where a line leads: to what was said, not only to the place. */
const paths: Partial<Record<NoticeLine['kind'], (it: NoticeLine) => string>> = {
  answer: (it) => talkPath(it.id),
  mention: (it) => talkPath(it.id),
  announcement: (it) => talkPath(it.id),
  meeting: meetingPath,
  moved: meetingPath,
  training: (it) => `/study/${it.training === 'visitCancelled' ? 'bases' : 'classes'}/${placeOf(it)}`,
  census: () => '/',
  late: (it) => `/ask/${it.id}`,
  case: (it) => `/services/cases/${it.id}`,
  transfer: (it) => `/transfer/${it.id}`,
}
const bookPath = (it: NoticeLine) => `/org/tasks/${placeOf(it)}`
/** The same for lines that are marked as read together, not place by place. */
const links: typeof paths = {
  ...paths,
  invited: meetingPath,
  activity: (it) =>
    it.activity?.startsWith('stint')
      ? '/activities/volunteering'
      : `/${{ pj: 'activities/projects', vn: 'activities/venues', dd: 'services/appointments' }[it.id.slice(0, 2)] ?? 'activities/all'}/${placeOf(it)}`,
  cancelled: meetingPath,
  proposalAnswered: meetingPath,
  enteredLate: (it) => `/minutes/${it.id}`,
  talk: () => '/me/life',
  unseen: () => '/me/life',
  markAnswered: (it) => `/minutes/${placeOf(it)}`,
  hidden: (it) => talkPath(placeOf(it)),
  naming: (it) => `/bulletins/${it.id}`,
  approved: () => '/me/rights',
  notApproved: () => '/me/rights',
  count: (it) => `/votes/${it.id}`,
  election: (it) => `/${{ pe: 'posts', ev: 'evaluations' }[it.id.slice(0, 2)] ?? 'elections'}/${it.id}`,
  bestLesson: (it) => talkPath(it.id),
  lessonWithdrawn: (it) => talkPath(it.id),
  disputeAnswered: () => '/me/month',
  staffNumber: () => '/me/account',
  factor: () => '/me/account',
  factorRemoved: () => '/me/account',
  noPassword: () => '/me/account',
  factorDue: () => '/me/account',
  transferInvitation: () => '/transfer',
  taskSoon: bookPath,
  taskOverdue: bookPath,
  taskAbove: bookPath,
  branchAudit: (it) => `/org/audits/${it.id}`,
  contact: (it) => ({ cf: '/org/contracts', at: '/org/attestations' })[it.id.slice(0, 2)] ?? '/selections',
  sealed: () => '/org/sealed',
}
/** Read here, they are read on every device, and no phone rings for them. Nobody reads a hidden page, and what comes later is not read. */
async function tell() {
  if (document.visibilityState === 'hidden') return
  const seen = new Map<string, number>()
  // The latest stands first.
  for (const it of lasting().filter((it) => it.new)) {
    const place = it.kind in paths && !it.training ? placeOf(it) : 'me'
    if (!seen.has(place)) seen.set(place, it.at)
  }
  await Promise.all([...seen].map(([place, at]) => tellRead(place, at)))
}
const look = () => void tell().catch(() => undefined)
onMounted(() => document.addEventListener('visibilitychange', look))
onUnmounted(() => document.removeEventListener('visibilitychange', look))
useLiveRead(
  [
    'me',
    'moderation',
    'bulletin',
    'plan',
    'answered',
    'lesson',
    'training',
    'activity',
    'correction',
    'election-news',
    'life',
    'desk',
    'contact',
  ],
  () => void load(),
)

// Thousands hear of a plan in the same moment, and a series comes as many events.
const SPREAD_MS = 1_200
let spread: ReturnType<typeof setTimeout> | undefined
useEvent('news', ({ gathering }) => {
  if (gathering.state !== 'planned' && gathering.state !== 'cancelled') return
  clearTimeout(spread)
  spread = setTimeout(load, Math.random() * SPREAD_MS)
})
onUnmounted(() => clearTimeout(spread))

const isRefusal = (it: NoticeLine) =>
  it.training === 'removed' || it.activity === 'stintRefused' || it.activity === 'declined'

function lineOf(it: NoticeLine): string {
  if (it.kind === 'hidden')
    return t(`notices.message.${it.verdict ?? 'hidden'}`, { title: it.title, why: it.why })
  if (it.training) return t(`notices.training.${it.training}`, { title: it.title })
  if (it.activity) return t(`notices.activity.${it.activity}`, { title: it.title, why: it.why })
  if (it.contact) return t(`notices.contact.${it.contact}`, { title: it.title })
  if (it.election) return t(`notices.election.${it.election}`)
  if (it.kind === 'code') return t('notices.newCode', { name: it.name || t('notices.operator') })
  if (it.kind === 'reset') return t('notices.reset')
  if (it.kind === 'device') return t('notices.newDevice', { name: it.name || t('notices.someDevice') })
  if (it.kind !== 'term')
    return t(`notices.${it.kind}`, {
      name: it.kind === 'factorRemoved' ? it.name || t('notices.operator') : it.name,
      why: it.why,
      title: it.title,
      time: it.opensAt ? dayClock(it.opensAt) : '',
    })
  return t('notices.term', { role: term('role', it.role ?? ''), day: date(it.at) })
}
useSaved('notices', () => lasting().map((it) => ({ what: lineOf(it), line: dayClock(it.at) })))
</script>

<template>
  <section v-if="all.length" class="card stack" data-testid="notices">
    <h2 :class="{ 'sr-only': bare }">{{ t('notices.title') }}</h2>
    <ul class="list">
      <li v-for="it in all" :key="`${it.kind}-${it.id}`" :data-testid="`notice-${it.kind}`">
        <RouterLink v-if="links[it.kind]" class="link" :to="links[it.kind]!(it)">{{ lineOf(it) }}</RouterLink>
        <p v-else>{{ lineOf(it) }}</p>
        <p v-if="isRefusal(it)"><AppealLink /></p>
        <p class="small quiet">
          <span v-if="it.new" class="tag ink" data-testid="notice-new">{{ t('notices.new') }}</span>
          {{ [it.nodeName, it.kind !== 'sealed' && dayClock(it.at)].filter(Boolean).join(' · ') }}
        </p>
      </li>
    </ul>
  </section>
</template>
