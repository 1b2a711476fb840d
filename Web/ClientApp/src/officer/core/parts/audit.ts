import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  part: { order: 665, zh: '功能开关', en: 'Feature switches' },
}

export const zh = {
  actions: {
    'part.on': '开启功能',
    'part.off': '关闭功能',
  },
}

export const en: typeof zh = {
  actions: {
    'part.on': 'switched a feature on',
    'part.off': 'switched a feature off',
  },
}
