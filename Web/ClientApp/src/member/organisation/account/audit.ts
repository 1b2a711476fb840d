import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  account: { order: 10, zh: '账号', en: 'Accounts' },
}

export const zh = {
  actions: {
    'account.code': '签发新的登录码',
    'account.confirm-owner': '确认重置过的账号在本人手里',
    'account.unconfirm-owner': '撤回对账号的确认',
    'account.slip': '签发邀请单',
    'account.join': '凭邀请单加入',
    'account.group-code': '查看或更换群二维码',
    'account.claim-confirm': '确认加入申请',
    'account.claim-refuse': '不通过加入申请',
    'account.factor': '修改两步验证',
    'account.factor-removed': '解除两步验证',
    'account.staff-number': '修改工号',
    'account.reset': '用短信验证码重设密码',
    'account.look': '运维人员查询账号状态',
    'account.end-sessions': '运维人员让所有设备退出',
    'account.lock': '运维人员锁定账号',
    'account.unlock': '运维人员解锁账号',
    'account.link': '关联接收提醒的账号',
    'account.unlink': '取消接收提醒的账号',
  },
}

export const en: typeof zh = {
  actions: {
    'account.code': 'gave a new sign-in code',
    'account.confirm-owner': 'confirmed the owner of a reset account',
    'account.unconfirm-owner': 'took back the confirmation of an account',
    'account.slip': 'issued an invitation slip',
    'account.join': 'joined with a slip',
    'account.group-code': 'showed or replaced the code for the group chat',
    'account.claim-confirm': 'confirmed a request to join',
    'account.claim-refuse': 'turned down a request to join',
    'account.factor': 'changed their two-step verification',
    'account.factor-removed': 'removed a two-step verification',
    'account.staff-number': 'changed a staff number',
    'account.reset': 'reset the password by SMS',
    'account.look': 'looked up the account',
    'account.end-sessions': 'signed out all devices',
    'account.lock': 'locked the account',
    'account.unlock': 'unlocked the account',
    'account.link': 'linked an account for messages',
    'account.unlink': 'removed an account for messages',
  },
}
