import { placeOf } from '@/shared/live/ids'
import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  training: {
    path: (notice) =>
      `/study/${notice.training === 'visitCancelled' ? 'bases' : 'classes'}/${placeOf(notice.id)}`,
    text: (notice, { t }) => t(`notices.training.${notice.training}`, { title: notice.title }),
    canAppeal: (notice) => notice.training === 'removed',
    reloadOn: 'training',
  },
}

export const zh = {
  training: {
    offered: '支部向你推荐了“{title}”',
    placed: '候补成功，你已有“{title}”的名额',
    removed: '主办方取消了你在“{title}”的报名',
    rescheduled: '“{title}”的日程有变',
    cancelled: '“{title}”已停办',
    expiring: '你的“{title}”证书将在 60 天内到期',
    revoked: '你的“{title}”证书已被撤销',
    visitCancelled: '你预约的“{title}”参观已取消',
  },
}

export const en: typeof zh = {
  training: {
    offered: 'Your branch suggests “{title}”',
    placed: 'You now have a place in “{title}”',
    removed: 'The organiser removed you from “{title}”',
    rescheduled: 'The schedule of “{title}” has changed',
    cancelled: '“{title}” was cancelled',
    expiring: 'Your certificate for “{title}” expires within 60 days',
    revoked: 'Your certificate for “{title}” was revoked',
    visitCancelled: 'Your visit to “{title}” was cancelled',
  },
}
