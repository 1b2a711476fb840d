import { get, post } from '@/shared/api/http'
import type { SetMessagePolicy } from '@/shared/api/schema'

/** What the nodes told of themselves after a moment; without one, of the last three minutes. */
export const readOperate = (after?: number) => get('/api/operate', { after })

export const readMessagePolicy = () => get('/api/operate/messages')
export const setMessagePolicy = (asked: SetMessagePolicy) => post('/api/operate/messages', asked)
