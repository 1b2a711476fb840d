import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  backup: { order: 720, zh: '备份', en: 'Backups' },
}

export const zh = {
  actions: {
    'backup.confirm': '确认这是正式系统',
    'backup.abandon': '放弃修复丢失的文件',
    'backup.key': '核对另存的备份密钥',
    'backup.key-out': '下载备份密钥',
    'backup.repair': '从备份修复文件',
    'backup.restore': '从备份恢复',
    'backup.take-over': '接管备份的轮换',
    'backup.write': '生成备份',
  },
}

export const en: typeof zh = {
  actions: {
    'backup.confirm': 'confirmed that this is the real system',
    'backup.abandon': 'gave up on lost uploads',
    'backup.key': 'checked a saved copy of the backup key',
    'backup.key-out': 'downloaded the backup key',
    'backup.repair': 'repaired an upload from a backup',
    'backup.restore': 'restored a backup',
    'backup.take-over': 'took over the rotation of backups',
    'backup.write': 'made a backup',
  },
}
