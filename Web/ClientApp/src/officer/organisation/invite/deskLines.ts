import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {}

export const zh = {
  claim: {
    one: '{title}申请加入，等你确认',
    many: '{n} 个加入申请等你确认',
    act: '去确认',
    line: '扫了群里的二维码',
  },
}

export const en: typeof zh = {
  claim: {
    one: '{title} asks to join',
    many: '{n} requests to join wait for you',
    act: 'Check',
    line: 'From the QR code in the group chat',
  },
}
