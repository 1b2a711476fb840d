import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  transfer: { path: (notice) => `/transfer/${notice.id}`, readByPlace: true },
  transferInvitation: { path: () => '/transfer' },
}

export const zh = {
  transfer: '转往“{title}”的组织关系有新进展',
  transferInvitation: '支部请你把组织关系转入“{title}”',
}

export const en: typeof zh = {
  transfer: 'There is news about your transfer to “{title}”',
  transferInvitation: 'You are invited to transfer your membership to “{title}”',
}
