import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  selection: { order: 430, part: 'recruitment', zh: '书记选聘', en: 'Selections' },
}

export const zh = {
  actions: {
    'selection.correct-score': '更正笔试分数',
    'selection.undecide': '撤回对人选的表态',
    'selection.decide': '对人选表态',
    'selection.dispute': '答复分数异议',
    'selection.end': '结束选聘',
    'selection.reopen': '撤回选聘结果',
    'selection.examiner': '指定考官',
    'selection.install': '为人选办理手续',
    'selection.look': '查看参选名单',
    'selection.open': '发起选聘',
    'selection.recommend': '推荐人选',
    'selection.score': '录入分数',
  },
}

export const en: typeof zh = {
  actions: {
    'selection.correct-score': 'corrected a test score',
    'selection.undecide': 'took back a decision on a candidate',
    'selection.decide': 'decided about a candidate',
    'selection.dispute': 'answered a disputed score',
    'selection.end': 'ended a selection',
    'selection.reopen': 'took back the result of a selection',
    'selection.examiner': 'named an examiner',
    'selection.install': 'put the chosen person in place',
    'selection.look': 'looked at the candidates',
    'selection.open': 'started a selection',
    'selection.recommend': 'recommended a candidate',
    'selection.score': 'gave a score',
  },
}
