import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  partner: { order: 750, zh: '往来系统', en: 'Partner hubs' },
}

export const zh = {
  actions: {
    'partner.add': '添加往来系统',
    'partner.remove': '删除往来系统',
  },
}

export const en: typeof zh = {
  actions: {
    'partner.add': 'added a partner hub',
    'partner.remove': 'removed a partner hub',
  },
}
