import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  peer: { order: 450, zh: '书记找书记', en: 'Between secretaries' },
}

export const zh = {
  actions: {
    'peer.look': '查看书记名片',
  },
}

export const en: typeof zh = {
  actions: {
    'peer.look': "looked at secretaries' cards",
  },
}
