import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  desk: { order: 400, zh: '问支部值班', en: 'Duty for questions' },
}

export const zh = {
  actions: {
    'desk.hours': '修改问支部的工作时间',
    'desk.rota': '安排问支部的值班',
    'consultation.take': '受理咨询',
    'consultation.hand-over': '转交咨询',
    'consultation.close': '办结咨询',
    'consultation.reopen': '重开咨询',
    'consultation.share': '同意查看咨询',
  },
}

export const en: typeof zh = {
  actions: {
    'desk.hours': 'changed the desk hours for questions',
    'desk.rota': 'set the duty rota for questions',
    'consultation.take': 'took a question',
    'consultation.hand-over': 'handed a question over',
    'consultation.close': 'closed a question',
    'consultation.reopen': 'reopened a question',
    'consultation.share': 'let an officer read a question',
  },
}
