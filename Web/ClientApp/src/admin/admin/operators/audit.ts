import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  operator: { order: 780, zh: '运维人员', en: 'Operators' },
}

export const zh = {
  actions: {
    'operator.add': '添加运维人员',
    'operator.reset': '重置运维人员的密码和验证器',
    'operator.duties': '调整运维人员的职责',
    'operator.remove': '撤销运维人员',
    'operator.separate': '实行或停止三员分立',
    'operator.sign-in': '运维人员登录',
    'operator.wrong-code': '有人输对了运维密码，动态码不对',
    'operator.password': '运维人员设置密码',
    'operator.address': '运维人员修改告警地址',
  },
}

export const en: typeof zh = {
  actions: {
    'operator.add': 'added an operator',
    'operator.reset': "reset an operator's password and authenticator",
    'operator.duties': "changed an operator's duties",
    'operator.remove': 'removed an operator',
    'operator.separate': 'turned the separation of duties on or off',
    'operator.sign-in': 'signed in as an operator',
    'operator.wrong-code': "refused a wrong code after an operator's right password",
    'operator.password': "set an operator's password",
    'operator.address': 'changed an alarm address',
  },
}
