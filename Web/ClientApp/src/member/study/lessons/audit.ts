import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  lesson: { order: 360, part: 'study', zh: '微党课', en: 'Lessons' },
}

export const zh = {
  actions: {
    'lesson.send': '发送微党课',
    'lesson.release': '发布微党课',
    'lesson.decline': '不发布微党课',
    'lesson.withdraw': '撤回微党课',
    'lesson.call': '征集微党课',
    'lesson.cancel-call': '撤下征集',
    'lesson.script': '设置可配音',
  },
}

export const en: typeof zh = {
  actions: {
    'lesson.send': 'sent a lesson',
    'lesson.release': 'released a lesson',
    'lesson.decline': 'declined to release a lesson',
    'lesson.withdraw': 'withdrew a lesson',
    'lesson.call': 'called for lessons',
    'lesson.cancel-call': 'removed a call for lessons',
    'lesson.script': 'set whether a text may be voiced',
  },
}
