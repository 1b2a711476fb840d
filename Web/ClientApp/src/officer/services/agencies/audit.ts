import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  agency: { order: 390, part: 'services', zh: '办事目录', en: 'Service directory' },
}

export const zh = {
  actions: {
    'agency.change': '修改办事目录',
    'agency.link': '给部门联系人发专用链接',
    'agency.unlink': '停用部门联系人的专用链接',
    'agency.use': '使用专用链接（附发链接的人）',
    'agency.pool': '处理请部门来讲的提议',
  },
}

export const en: typeof zh = {
  actions: {
    'agency.change': 'changed the service directory',
    'agency.link': 'gave an agency’s contact a personal link',
    'agency.unlink': 'revoked an agency contact’s link',
    'agency.use': 'used a personal link (with who issued it)',
    'agency.pool': 'dealt with a proposal to invite an agency',
  },
}
