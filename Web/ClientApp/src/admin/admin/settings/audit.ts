import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  setting: { order: 660, zh: '设置', en: 'Settings' },
}

export const zh = {
  actions: {
    'setting.change': '修改设置',
  },
}

export const en: typeof zh = {
  actions: {
    'setting.change': 'Changed a setting',
  },
}
