import { defineStore } from 'pinia'
import { computed, markRaw, ref, shallowRef, watch } from 'vue'
import { sayIn } from '@/shared/api/consultations'
import { getTogether, readAhead } from '@/shared/api/http'
import { unreachable } from '@/shared/api/unreachable'
import type { Ack, Bye } from '@/shared/api/wire'
import { LiveConnection, type ConnectionOptions, type Status } from '@/shared/live/connection'
import { serverSaid } from '@/shared/live/clock'
import { isConsultation, randomId } from '@/shared/live/ids'
import { Outbox, type Draft, type Outgoing } from '@/shared/live/outbox'
import { localOutbox } from '@/shared/live/outboxStore'
import { openWire } from '@/shared/live/signalr'
import { useOwn } from './own'
import { usePoints } from './points'
import { usePrefs } from './prefs'
import { useSession } from './session'

/** The connection and the outbox of whoever is signed in. */
export const useLive = defineStore('live', () => {
  const session = useSession()
  const points = usePoints()
  const own = useOwn()
  const status = ref<Status>('stopped')
  const bye = ref<Bye>()
  const outgoing = shallowRef<Outgoing[]>([])
  const queued = computed(
    () => outgoing.value.filter((it) => it.state === 'queued' || it.state === 'sending').length,
  )

  const options: ConnectionOptions = {
    wire: openWire,
    hello: () => ({ pointsSeq: points.seen, locale: usePrefs().locale }),
    onStatus: (next) => {
      status.value = next
      if (next === 'live') unreachable.value = undefined
    },
    onHello: (hello) => {
      bye.value = undefined
      serverSaid(hello.serverAt)
      // Another device may have shown them already.
      if (hello.points.length) void own.load().then(() => points.replayed(hello.points))
    },
    onBye: (it) => {
      bye.value = it
      if (it.code === 'signed-out') session.ended()
    },
    // A dead session looks like a dead network to a WebSocket: only HTTP can tell them apart.
    onDoubt: () => void session.load().catch(() => undefined),
  }
  const connection = markRaw(new LiveConnection(options))
  connection.on('points', points.pushed)
  connection.on('news', () => readAhead.clear())
  connection.on('study', () => readAhead.delete('/api/study'))
  connection.on('notice', (notice) => {
    // A card that appears after this would show what was read before it. No card shows that a summons was seen.
    if (notice.kind !== 'inbox') readAhead.clear()
    // How far a chat was read shows in the list of chats alone.
    if (notice.kind === 'own' && notice.id !== 'read') void own.load()
  })
  connection.onUp(() => {
    if (location.pathname === '/')
      void getTogether('/api/today/cards', {
        own: '/api/me/own',
        notices: '/api/me/notices',
        consultations: '/api/consultations',
        transfers: '/api/transfers',
        dues: '/api/me/dues',
      })
    void own.load()
  })

  let outbox: Outbox | undefined
  /** How many milliseconds a room lets its next message wait. */
  const pauses = new Map<string, () => number>()

  function begin(member: string): void {
    points.begin(member)
    outbox = new Outbox(
      localOutbox(member, localStorage),
      (room, message) =>
        isConsultation(room)
          ? sayIn(room, message)
          : connection.invoke<Ack>('Post', room, { ...message, file: message.file?.media }),
      () => (outgoing.value = outbox?.entries ?? []),
      (room) => pauses.get(room)?.() ?? 0,
    )
    outgoing.value = outbox.entries
    // A new device begins where the others are, so that nothing old is shown as new.
    if (points.seen === null) void own.load().then(() => outbox && connection.start())
    else connection.start()
  }

  async function end(): Promise<void> {
    outbox?.clear()
    outbox = undefined
    outgoing.value = []
    own.end()
    readAhead.clear()
    await connection.stop()
  }

  // Words typed on a device belong to whoever typed them: signing out drops what is still unsent.
  watch(
    () => [session.state, session.me?.member, session.me?.mustChange] as const,
    ([state, member, mustChange], before) => {
      if (state === 'in' && member && !mustChange) {
        if (before?.[1] !== member || before[0] !== 'in' || before[2]) begin(member)
      } else if (before?.[0] === 'in') void end()
    },
    { immediate: true },
  )

  window.addEventListener('online', () => connection.hurry())
  window.addEventListener('offline', () => connection.drop())
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible') connection.hurry()
  })

  function send(gathering: string, draft: Draft): void {
    outbox?.add(gathering, draft, randomId(), Date.now())
    pump(gathering)
  }
  function pump(gathering: string): void {
    if (status.value === 'live') void outbox?.pump(gathering)
  }
  function retry(clientId: string, gathering: string): void {
    outbox?.retry(clientId)
    pump(gathering)
  }
  const discard = (clientId: string) => outbox?.discard(clientId)
  const settle = (gathering: string, last: number) => outbox?.settle(gathering, last)

  return { connection, status, bye, outgoing, queued, pauses, send, pump, retry, discard, settle }
})
