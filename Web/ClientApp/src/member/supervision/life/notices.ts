import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  talk: { path: () => '/me/life', reloadOn: 'life' },
  unseen: { path: () => '/me/life', reloadOn: 'life' },
}

export const zh = {
  talk: '{name}记录了与你的一次谈心谈话',
  unseen: '有一段时间没在组织生活中见到你了',
}

export const en: typeof zh = {
  talk: '{name} recorded a talk with you',
  unseen: 'We haven’t seen you at a gathering for a while',
}
