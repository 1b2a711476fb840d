import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  disputeAnswered: { path: () => '/me/month', reloadOn: 'correction' },
}

export const zh = {
  disputeAnswered: '{name}答复了你对学习记录的异议：{why}',
}

export const en: typeof zh = {
  disputeAnswered: '{name} answered your dispute about your study record: {why}',
}
