import { get, post } from './http'
import { RefusedError } from './refusal'
import type { OpenConsultation, Say } from './schema'
import type { Ack, ConsultationTopic } from '@/shared/api/wire'

export const TOPICS: ConsultationTopic[] = ['relation', 'activities', 'dues', 'development', 'care', 'other']

export const readOwn = () => get('/api/consultations')
export const readDesk = (closed: boolean) => get('/api/consultations/desk', { closed: closed || '' })
export const readConsultation = (id: string) => get('/api/consultations/{id}', { id })
export const readEntries = (id: string, after: number, count?: number) =>
  get('/api/consultations/{id}/log', { id, after, count })
export const ask = (question: OpenConsultation) => post('/api/consultations', question)
export const take = (id: string) => post('/api/consultations/{id}/take', {}, { id })
export const handOver = (id: string, to: string) => post('/api/consultations/{id}/hand-over', { to }, { id })
export const close = (id: string) => post('/api/consultations/{id}/close', {}, { id })
export const refer = (id: string) => post('/api/consultations/{id}/refer', {}, { id })
export const reopen = (id: string) => post('/api/consultations/{id}/reopen', {}, { id })
export const rate = (id: string, helped: boolean) =>
  post('/api/consultations/{id}/rating', { helped }, { id })
export const markRead = (id: string, seq: number) => post('/api/consultations/{id}/read', { seq }, { id })
export const readFigures = (node: string) => get('/api/nodes/{id}/consultations', { id: node })

/** Says something the way the outbox wants it told: refused is an answer, not reached is an error. */
export async function sayIn(id: string, message: Say): Promise<Ack> {
  try {
    return { ok: true, seq: (await post('/api/consultations/{id}/messages', message, { id })).seq }
  } catch (error) {
    // After an ended session it goes out at the next sign-in.
    if (error instanceof RefusedError && error.status > 0 && error.status !== 401)
      return { ok: false, refusal: error.refusal }
    throw error
  }
}
