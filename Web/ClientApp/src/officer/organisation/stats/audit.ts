import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  counts: { order: 190, zh: '统计', en: 'Statistics' },
}

export const zh = {
  actions: {
    'counts.names': '查看统计名单',
    'counts.recount': '重新统计',
    'counts.export': '导出统计',
  },
}

export const en: typeof zh = {
  actions: {
    'counts.names': 'looked at names behind a figure',
    'counts.recount': 'recounted',
    'counts.export': 'exported statistics',
  },
}
