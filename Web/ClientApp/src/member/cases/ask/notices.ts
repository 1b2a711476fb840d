import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  late: { path: (notice) => `/ask/${notice.id}`, readByPlace: true },
}

export const zh = {
  late: '咨询“{title}”还在等答复',
}

export const en: typeof zh = {
  late: 'The question “{title}” is waiting for a reply',
}
