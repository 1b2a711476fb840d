import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  club: { order: 90, zh: '生活小组', en: 'Life groups' },
}

export const zh = {
  actions: {
    'club.link': '关联生活小组',
    'club.unlink': '解除生活小组关联',
  },
}

export const en: typeof zh = {
  actions: {
    'club.link': 'took a life group on',
    'club.unlink': 'let a life group go',
  },
}
