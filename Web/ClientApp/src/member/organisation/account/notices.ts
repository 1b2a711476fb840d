import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  staffNumber: { path: () => '/me/account' },
  factor: { path: () => '/me/account' },
  factorRemoved: {
    path: () => '/me/account',
    text: (notice, { t }) => t('notices.factorRemoved', { name: notice.name || t('notices.operator') }),
  },
  noPassword: { path: () => '/me/account' },
  factorDue: { path: () => '/me/account' },
  code: { text: (notice, { t }) => t('notices.newCode', { name: notice.name || t('notices.operator') }) },
  device: {
    text: (notice, { t }) => t('notices.newDevice', { name: notice.name || t('notices.someDevice') }),
  },
}

export const zh = {
  reset: '你的密码已通过短信验证码重设。如果不是你本人操作，请立即找支部要新的登录码。',
  newCode:
    '{name}为你签发了新的登录码，原密码已失效。要用短信重设密码，须在“通知”里重新验证手机号。如果不是你要求的，请立即告知上级组织。',
  staffNumber: '{name}修改了你的工号。请在“登录与安全”里核对。',
  factor: '你的两步验证设置有变动。如果不是你本人操作，请马上修改密码。',
  factorRemoved: '{name}解除了你的两步验证。如果不是你要求的，请立即告知上级组织。',
  noPassword: '你现在只能用公司账号登录。设一个自己的密码，离开单位以后也能登录。',
  factorDue: '你的职务要求两步验证，请在 {time} 之前开启。',
  newDevice: '有新设备用你的账号登录：{name}。如果不是你，请马上修改密码。',
  someDevice: '未知设备',
  operator: '系统管理员',
}

export const en: typeof zh = {
  reset:
    'Your password was reset with a code sent to your phone. If that was not you, ask your branch for a new sign-in code at once.',
  newCode:
    '{name} gave you a new sign-in code; the old password stopped working. To reset a password by SMS, verify your phone again under Notifications. If you did not ask for it, tell the organisation above at once.',
  staffNumber: '{name} changed your staff number. Check it under Sign-in and security.',
  factor: 'Your two-step verification was changed. If that was not you, change your password at once.',
  factorRemoved:
    '{name} removed your two-step verification. If you did not ask for it, tell the organisation above at once.',
  noPassword: 'Your company account is your only way in. Set a password of your own.',
  factorDue: 'Your office requires two-step verification. Turn it on by {time}.',
  newDevice:
    'Somebody signed in as you on a new device: {name}. If it was not you, change your password at once.',
  someDevice: 'unknown',
  operator: 'The operator of the hub',
}
