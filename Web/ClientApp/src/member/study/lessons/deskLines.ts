import { talkPath } from '@/shared/live/ids'
import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  lesson: { list: '/org/lessons', page: talkPath },
}

export const zh = {
  lesson: { one: '微党课“{title}”等你审核', many: '{n} 节微党课等你审核', act: '去审核', line: '' },
}

export const en: typeof zh = {
  lesson: {
    one: 'The lesson “{title}” needs your review',
    many: '{n} lessons need your review',
    act: 'Review',
    line: '',
  },
}
