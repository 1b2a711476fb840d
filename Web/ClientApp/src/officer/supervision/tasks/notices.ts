import type { NoticeView } from '@/shared/api/schema'
import { placeOf } from '@/shared/live/ids'
import type { NoticeKinds } from '@/shared/featureTexts'

const bookPath = (notice: NoticeView) => `/org/tasks/${placeOf(notice.id)}`

export const kinds: NoticeKinds = {
  taskSoon: { path: bookPath },
  taskOverdue: { path: bookPath },
  taskAbove: { path: bookPath },
}

export const zh = {
  taskSoon: '举措“{title}”7 天内到期',
  taskOverdue: '举措“{title}”已过期限',
  taskAbove: '举措“{title}”已过期限 10 个工作日',
}

export const en: typeof zh = {
  taskSoon: '“{title}” is due within 7 days',
  taskOverdue: '“{title}” is overdue',
  taskAbove: '“{title}” has been overdue for 10 working days',
}
