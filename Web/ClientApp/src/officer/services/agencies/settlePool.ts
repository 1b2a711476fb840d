import { post } from '@/shared/api/http'
import { randomId } from '@/shared/live/ids'

/** Ends the proposal to have an agency explain this service. */
export const settlePool = (service: string) =>
  post('/api/service-pools/{id}/settle', { requestId: `r-${randomId()}` }, { id: service })
