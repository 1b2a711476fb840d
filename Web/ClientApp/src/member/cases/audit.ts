import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  case: { order: 370, zh: '诉求', en: 'Cases' },
}

export const zh = {
  actions: {
    'case.file': '提出诉求',
    'case.step': '办理诉求',
    'case.answer': '答复诉求',
    'case.late': '把逾期的诉求转给上级',
    'case.look': '查看诉求',
    'case.limit': '修改诉求的办理时限',
  },
}

export const en: typeof zh = {
  actions: {
    'case.file': 'filed a case',
    'case.step': 'took a step in a case',
    'case.answer': 'answered a case',
    'case.late': 'sent a late case to the level above',
    'case.look': 'opened a case',
    'case.limit': 'changed a time limit for cases',
  },
}
