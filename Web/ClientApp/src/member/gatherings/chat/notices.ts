import { talkPath } from '@/shared/live/ids'
import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  announcement: { path: (notice) => talkPath(notice.id), readByPlace: true },
}

export const zh = {
  announcement: '{name}在“{title}”发了公告',
}

export const en: typeof zh = {
  announcement: '{name} put up a notice in “{title}”',
}
