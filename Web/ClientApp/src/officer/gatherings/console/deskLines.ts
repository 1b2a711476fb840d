import { isStudy, talkPath } from '@/shared/live/ids'
import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  flags: { page: (id) => (isStudy(id) ? talkPath(id) : `/console/${id}?tab=order`) },
}

export const zh = {
  flags: {
    one: '“{title}”里有举报或申诉',
    many: '“{title}”等 {n} 场活动有举报或申诉',
    act: '处理',
    line: '看过再决定保留还是隐藏',
  },
}

export const en: typeof zh = {
  flags: {
    one: 'Flags or appeals in “{title}”',
    many: 'Flags or appeals in {n} gatherings, “{title}” first',
    act: 'Decide',
    line: 'Read them, then keep or hide the message',
  },
}
