import { joinWords, type Words } from '@/shared/i18n/translate'

export const own = {
  all: '全部 {n} 条',
  title: '通知',
  new: '新',
  phone: '没打开页面时',
  order: '召集会发到这里。依次尝试，第一个能收到的会响，不重复发。',
  unlinked: '还没有能收到召集的地方。',
  alone: '手机浏览器不一定能收到，最好再加一个。',
  messenger: '在{apps}里打开本应用，用密码登录一次，就能在那里收到。',
  way: { weCom: '企业微信', dingTalk: '钉钉', feishu: '飞书', webPush: '浏览器', mail: '邮件', sms: '短信' },
  or: '或',
  verified: '已验证',
  add: { webPush: '在这个浏览器接收', mail: '用邮箱接收', sms: '验证手机号' },
  stop: '停用{way}',
  silent: '你的党员身份不公开，这里不会发，以免单位看到。',
  choose: '仍然发到这里',
  denied: '浏览器不允许通知。请在浏览器的网站设置里打开后再试。',
  address: '邮箱地址',
  smsLine:
    '验证码会发到名册上登记的手机号。验证后，忘记密码时可以用它重设。号码可能易主，所以过一段时间要重新验证。',
  send: '获取验证码',
  code: '验证码',
  codeLine: '验证码已发出，5 分钟内有效。',
  confirm: '确认',
  quiet: '免打扰时段',
  starts: '开始',
  ends: '结束',
  quietLine: '这段时间手机不响，期间的提醒到点一起发；已经结束的不再发。',
  muted: '已静音的小组',
  log: '提醒记录',
  logEmpty: '还没有发过提醒。记录保留 90 天，只有你能看到。',
  outcome: {
    sent: '已发送',
    refused: '没有送达',
    unknown: '未确认',
    away: '暂时发不出',
    silent: '未确认，已换渠道',
  },
  times: '{outcome} · {n} 次',
}

/** What the notices of each feature say. */
const features = Object.values(
  import.meta.glob<Words>('/src/**/notices.ts', { eager: true, import: 'zh', query: '?zh' }),
)

export default joinWords([own, ...features])
