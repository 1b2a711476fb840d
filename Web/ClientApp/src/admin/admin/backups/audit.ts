import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  backup: { order: 720, zh: '备份', en: 'Backups' },
}

export const zh = {
  actions: {
    'backup.confirm': '确认这是正式系统',
    'backup.restore': '从备份恢复',
    'backup.write': '生成备份',
  },
}

export const en: typeof zh = {
  actions: {
    'backup.confirm': 'confirmed that this is the real system',
    'backup.restore': 'restored a backup',
    'backup.write': 'made a backup',
  },
}
