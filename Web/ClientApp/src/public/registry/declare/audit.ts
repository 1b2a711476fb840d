import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  declaration: { order: 240, zh: '身份申报', en: 'People to place' },
}

export const zh = {
  actions: {
    'declaration.look': '查看身份申报',
    'declaration.made': '提交身份申报',
    'declaration.accept': '接收申报人',
    'declaration.answer': '答复身份申报',
  },
}

export const en: typeof zh = {
  actions: {
    'declaration.look': 'looked at declarations',
    'declaration.made': 'declared membership',
    'declaration.accept': 'accepted a declaration',
    'declaration.answer': 'answered a declaration',
  },
}
