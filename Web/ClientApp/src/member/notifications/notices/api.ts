import { get, post } from '@/shared/api/http'
import type { DeliveryChannel } from '@/shared/api/schema'

/** What waits for me or has ended for me; read back by who was offline when it was told. */
export type { NoticeView as NoticeLine } from '@/shared/api/schema'

export const readNotices = () => get('/api/me/notices')

/** How messages reach me while no page is open. */
export type { OwnPhone, DeliveryChannel } from '@/shared/api/schema'

export const readPhone = () => get('/api/me/phone')
export const askCode = (channel: DeliveryChannel, address?: string) =>
  post('/api/me/phone/code', { channel, address })
export const confirmCode = (channel: DeliveryChannel, code: string) =>
  post('/api/me/phone/confirm', { channel, code })
export const chooseWay = (channel: DeliveryChannel) => post('/api/me/phone/choose', { channel })
export const stopWay = (channel: DeliveryChannel) => post('/api/me/phone/forget', { channel })
export const keepQuiet = (starts: number, ends: number) => post('/api/me/phone/quiet', { starts, ends })
