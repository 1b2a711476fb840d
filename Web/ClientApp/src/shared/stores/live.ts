import { defineStore } from 'pinia'
import { computed, markRaw, ref, shallowRef, watch } from 'vue'
import { sayIn } from '@/shared/api/consultations'
import { getTogether, readAhead } from '@/shared/api/http'
import { reconnects, unreachable } from '@/shared/api/unreachable'
import type { Ack, Bye } from '@/shared/api/wire'
import { preferPolling, prefersPolling } from '@/shared/live/channel'
import { LiveConnection, type ConnectionOptions, type Status } from '@/shared/live/connection'
import { serverSaid } from '@/shared/live/clock'
import { afterCrowd } from '@/shared/live/crowd'
import { linkedRoom } from '@/shared/live/entrance'
import { isConsultation, randomId } from '@/shared/live/ids'
import { Outbox, type Draft, type Outgoing } from '@/shared/live/outbox'
import { localOutbox, outboxKey } from '@/shared/live/outboxStore'
import { openWire } from '@/shared/live/signalr'
import { deviceStorage } from '@/shared/storage'
import { useOwn } from './own'
import { usePoints } from './points'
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

  /** The device did not store what waits, so it lasts only as long as the page. */
  const isOutboxInMemory = ref(false)

  /** As the device sees it. */
  const hasNetwork = ref(navigator.onLine)
  /** What is known of why a device with a network is not connected. */
  const trouble = ref<'connecting' | 'unreachable' | 'blocked'>('connecting')
  let switches = 0

  /** To a WebSocket, a dead session, a dead network and a proxy that blocks it all look the same. HTTP tells them apart. */
  async function doubt(): Promise<void> {
    const polled = prefersPolling()
    const answers = await session.load().then(
      () => true,
      () => false,
    )
    if (session.state !== 'in' || status.value === 'live') return
    if (answers) preferPolling(!polled)
    switches = answers ? switches + 1 : 0
    trouble.value = !answers ? 'unreachable' : switches > 2 ? 'blocked' : 'connecting'
  }

  const options: ConnectionOptions = {
    wire: () =>
      prefersPolling() ? import('@/shared/live/polling').then((it) => it.openPolling()) : openWire(),
    hello: () => ({ pointsSeq: points.seen }),
    onStatus: (next) => {
      status.value = next
      if (next === 'live') unreachable.value = undefined
    },
    onHello: (hello) => {
      bye.value = undefined
      trouble.value = 'connecting'
      switches = 0
      serverSaid(hello.serverAt)
      // Another device may have shown them already.
      if (hello.points.length) void own.load().then(() => points.replayed(hello.points))
    },
    onBye: (it) => {
      bye.value = it
      if (it.code === 'signed-out') session.ended()
    },
    onDoubt: () => void doubt(),
  }
  const reloadSession = () => session.load().catch(() => undefined)
  const connection = markRaw(new LiveConnection(options))
  connection.on('points', points.pushed)
  connection.on('news', () => readAhead.clear())
  connection.on('study', () => readAhead.delete('/api/study'))
  connection.on('notice', (notice) => {
    // A card that appears after this would show what was read before it. No card shows that a summons was seen.
    if (notice.kind !== 'inbox') readAhead.clear()
    // Posts, the branch or the standing may have changed, and the menus with them.
    if (notice.kind === 'me') afterCrowd(reloadSession)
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
        unread: '/api/chats/unread',
      })
    afterCrowd(own.load)
    reconnects.value++
    // A consultation needs no seat, so what waits for one goes from any page.
    for (const it of outgoing.value) if (isConsultation(it.gathering)) pump(it.gathering)
  })

  let outbox: Outbox | undefined
  /** How many milliseconds a room lets its next message wait. */
  const pauses = new Map<string, () => number>()

  function begin(member: string): void {
    points.begin(member)
    outbox = new Outbox(
      localOutbox(member, deviceStorage),
      (room, message) =>
        isConsultation(room)
          ? sayIn(room, message)
          : connection.invoke<Ack>('Post', room, { ...message, file: message.file?.media }),
      () => {
        outgoing.value = outbox?.entries ?? []
        isOutboxInMemory.value = deviceStorage.isInMemory(outboxKey(member))
      },
      (room) => pauses.get(room)?.() ?? 0,
    )
    outgoing.value = outbox.entries
    // A new device begins where the others are, so that nothing old is shown as new. A room reads what it needs.
    if (points.seen === null && !linkedRoom) void own.load().then(() => outbox && connection.start())
    else connection.start()
  }

  async function end(): Promise<void> {
    outbox?.close()
    outbox = undefined
    outgoing.value = []
    own.end()
    readAhead.clear()
    await connection.stop()
  }

  watch(
    () => [session.state, session.me?.member, session.me?.mustChange] as const,
    ([state, member, mustChange], before) => {
      if (state === 'in' && member && !mustChange) {
        if (before?.[1] !== member || before[0] !== 'in' || before[2]) begin(member)
      } else if (before?.[0] === 'in') void end()
    },
    { immediate: true },
  )

  window.addEventListener('online', () => {
    hasNetwork.value = true
    connection.hurry()
  })
  window.addEventListener('offline', () => {
    hasNetwork.value = false
    connection.drop()
  })
  window.addEventListener('storage', () => (outgoing.value = outbox?.read() ?? []))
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

  return {
    connection,
    status,
    hasNetwork,
    trouble,
    bye,
    outgoing,
    queued,
    isOutboxInMemory,
    pauses,
    send,
    pump,
    retry,
    discard,
    settle,
  }
})
