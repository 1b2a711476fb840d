import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  activity: { order: 470, part: 'activities', zh: '活动', en: 'Activities' },
}

export const zh = {
  actions: {
    'activity.award': '选定竞办的承办单位',
    'activity.cancel': '取消活动或不采纳提议',
    'activity.restore': '恢复活动',
    'activity.withdraw-award': '撤回竞办结果',
    'activity.change': '修改活动',
    'activity.decline': '谢绝或退出承办',
    'activity.draw': '为同分的方案抽签',
    'activity.host': '承办活动',
    'activity.jury': '请竞办的评委',
    'activity.look': '查看活动的报名名单',
    'activity.seek': '确定活动的承办方式',
  },
}

export const en: typeof zh = {
  actions: {
    'activity.award': 'chose the winning bid',
    'activity.cancel': 'cancelled or declined an activity',
    'activity.restore': 'restored an activity',
    'activity.withdraw-award': 'took back an award',
    'activity.change': 'changed an activity',
    'activity.decline': 'declined to host an activity',
    'activity.draw': 'drew lots between equal bids',
    'activity.host': 'agreed to host an activity',
    'activity.jury': 'named jurors',
    'activity.look': 'looked at who signed up for an activity',
    'activity.seek': 'chose how a host is found',
  },
}
