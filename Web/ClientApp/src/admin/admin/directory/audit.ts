import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  directory: { order: 20, zh: '员工目录', en: 'Staff directory' },
}

export const zh = {
  actions: {
    'directory.unkeep': '撤回保留组织关系',
    'directory.clear': '恢复离职干部查看私密事项',
    'directory.pause': '暂停离职干部查看私密事项',
    'directory.ask': '要求读取员工目录',
    'directory.decide': '处理存疑的目录读取',
    'directory.keep': '确认离职党员的组织关系不转',
    'directory.left': '记录离职',
    'directory.look': '查看已离职的党员',
    'directory.run': '读取员工目录',
  },
}

export const en: typeof zh = {
  actions: {
    'directory.unkeep': 'took back that a leaver stays',
    'directory.clear': 'let an officer who has left read private matters again',
    'directory.pause': 'paused the reading of an officer who has left',
    'directory.ask': 'asked for the staff directory to be read',
    'directory.decide': 'decided a doubtful reading of the directory',
    'directory.keep': 'confirmed that a leaver stays in the branch',
    'directory.left': 'noted that a member has left the company',
    'directory.look': 'looked at who has left the company',
    'directory.run': 'read the staff directory',
  },
}
