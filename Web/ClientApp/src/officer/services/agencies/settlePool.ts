import { post } from '@/shared/api/http'

/** Ends the proposal to have an agency explain this service. */
export const settlePool = (service: string) => post('/api/service-pools/{id}/settle', {}, { id: service })
