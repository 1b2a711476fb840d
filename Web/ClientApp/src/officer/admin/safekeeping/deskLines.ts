import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  backupKey: { list: '/org/safekeeping' },
  deletions: { list: '/org/safekeeping' },
}

export const zh = {
  backupKey: {
    one: '请保存备份密钥，备份才能加密',
    many: '请保存备份密钥，备份才能加密',
    act: '去保存',
    line: '',
  },
  deletions: { one: '到期数据等你确认后再删除', many: '到期数据等你确认后再删除', act: '去确认', line: '' },
}

export const en: typeof zh = {
  backupKey: {
    one: 'Save the backup key, so that backups are encrypted',
    many: 'Save the backup key, so that backups are encrypted',
    act: 'Save it',
    line: '',
  },
  deletions: {
    one: 'Expired data is kept until you confirm',
    many: 'Expired data is kept until you confirm',
    act: 'Look',
    line: '',
  },
}
