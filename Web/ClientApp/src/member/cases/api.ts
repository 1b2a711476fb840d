import { get, post } from '@/shared/api/http'
import type { TakeCaseStep } from '@/shared/api/schema'

/** How somebody comes to a case: with their account, or with a code. */
export type Door = { id: string; code?: undefined } | { code: string; id?: undefined }

/** Who reads a text, beside the name of one side. */
export const ALL = 'all'
export const DESK = 'desk'

export const readCase = ({ id, code }: Door) =>
  code === undefined ? get('/api/cases/{id}', { id }) : post('/api/case-code', { code })

export const takeStep = ({ id, code }: Door, step: TakeCaseStep) =>
  code === undefined
    ? post('/api/cases/{id}/steps', step, { id })
    : post('/api/case-code/steps', { code, step })

export const casePath = (id: string) => `/services/cases/${id}`
