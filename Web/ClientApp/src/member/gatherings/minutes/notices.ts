import { placeOf } from '@/shared/live/ids'
import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  markAnswered: { path: (notice) => `/minutes/${placeOf(notice.id)}` },
}

export const zh = {
  markAnswered: '{name}答复了你对“{title}”出席记录的异议',
}

export const en: typeof zh = {
  markAnswered: '{name} answered your objection to your attendance at “{title}”',
}
