import { talkPath } from '@/shared/live/ids'
import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  bestLesson: { path: (notice) => talkPath(notice.id), reloadOn: 'lesson' },
  lessonWithdrawn: { path: (notice) => talkPath(notice.id), reloadOn: 'lesson' },
}

export const zh = {
  bestLesson: '你的“{title}”被评为精品党课',
  lessonWithdrawn: '你的微党课“{title}”已被撤回',
}

export const en: typeof zh = {
  bestLesson: 'Your lesson “{title}” is the lesson of the month',
  lessonWithdrawn: 'Your lesson “{title}” was withdrawn',
}
