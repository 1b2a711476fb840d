import { isStudy, isTopic } from '@/shared/live/ids'
import { del, get, link, post } from './http'
import type { SummonRequest } from './schema'
import { hallOf, isChat } from '@/shared/live/ids'
import type { LogPage, Presence } from '@/shared/api/wire'

export const readNow = () => get('/api/now')
export const readGathering = (id: string) => get('/api/gatherings/{id}', { id })
export const readLog = (id: string, after: number, count: number, replyTo?: number) =>
  get(
    isChat(id) ? '/api/chats/{id}/log' : hallOf(id) ? '/api/breakouts/{id}/log' : '/api/gatherings/{id}/log',
    { id, after, count, replyTo },
  ) as Promise<LogPage>
export const readOutline = (id: string) => get('/api/gatherings/{id}/outline', { id })
export const readVersions = (id: string, seq: number) =>
  get('/api/gatherings/{id}/messages/{seq}/versions', { id, seq })
export const readRoster = (id: string, only?: Presence | 'notJoined', after?: number, q?: string) =>
  get('/api/gatherings/{id}/roster', { id, only, after, q })
export const readReached = (id: string) => get('/api/gatherings/{id}/reached', { id, detail: true })
export const readTimeline = (id: string) => get('/api/gatherings/{id}/timeline', { id })
/** All that a screen everybody sees may know. */
export const readHall = (id: string) => get('/api/gatherings/{id}/hall', { id })
/** Undefined: as it was in the version that is known. */
export const readFlags = (id: string, known?: string) =>
  isStudy(id)
    ? get('/api/study/items/{id}/flags', { id, known })
    : isTopic(id)
      ? get('/api/topics/{id}/flags', { id, known })
      : get('/api/gatherings/{id}/flags', { id, known })
export const readPolls = (id: string) => get('/api/gatherings/{id}/polls', { id })
export const readBallots = (id: string, poll: string) =>
  get('/api/gatherings/{id}/polls/{poll}/ballots', { id, poll })
export const pollExportPath = (id: string, poll: string, format: 'csv' | 'xlsx') =>
  link(`/api/gatherings/{id}/polls/{poll}/result.${format}`, { id, poll })
export const readMinutes = (id: string) => get('/api/gatherings/{id}/minutes', { id })
export const exportPath = (id: string, format: 'csv' | 'xlsx') =>
  link(`/api/gatherings/{id}/attendance.${format}`, { id })
/** The ways to people's phones that have been set up. */
export const readChannels = () => get('/api/channels')

export const summon = (summons: SummonRequest) => post('/api/gatherings', summons)
export const excuseMyself = (id: string, reason: string) =>
  post('/api/gatherings/{id}/excuse', { reason }, { id })
export const withdrawExcuse = (id: string) => del('/api/gatherings/{id}/excuse', { id })

export const readNode = (id: string) => get('/api/nodes/{id}', { id })
export const readOnline = (id: string) => get('/api/nodes/{id}/online', { id })
export const readSummonNodes = () => get('/api/nodes')
export const readAttendance = () => get('/api/attendance')
