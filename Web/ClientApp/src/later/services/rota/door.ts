import { get, post } from '@/shared/api/http'
import type { AddDutyDay, EnterNoShow, ReasonedRequest, SwapDuty } from '@/shared/api/schema'

/** The steps of duty for an officer, who is signed in. */
export const officers = {
  visitors: (id: string) => get('/api/duty-days/{id}/visitors', { id }),
  add: (asked: AddDutyDay) => post('/api/duty-days', asked),
  cancel: (id: string, asked: ReasonedRequest) => post('/api/duty-days/{id}/cancel', asked, { id }),
  swap: (id: string, asked: SwapDuty) => post('/api/duty-days/{id}/swap', asked, { id }),
  noShow: (id: string, asked: EnterNoShow) => post('/api/appointments/{id}/no-show', asked, { id }),
}
export type Door = typeof officers

/** The same for an agency's contact. */
export const byLink = (code: string): Door => ({
  visitors: (id) => post('/api/agency-duty/visitors', { code, id }),
  add: (asked) => post('/api/agency-duty/add', { code, asked }),
  cancel: (id, asked) => post('/api/agency-duty/cancel', { code, id, asked }),
  swap: (id, asked) => post('/api/agency-duty/swap', { code, id, asked }),
  noShow: (id, asked) => post('/api/agency-duty/no-show', { code, id, asked }),
})
