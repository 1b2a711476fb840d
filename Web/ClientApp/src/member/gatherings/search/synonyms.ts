import { keepers, summoners } from '@/shared/places/audiences'
import type { Page } from '@/shared/places/page'

/** What can be done on a page, by the name that a person would look for. */
export const ACTIONS: Page[] = [
  { to: '/summon', name: ['召集', 'Summon'], for: summoners },
  { to: '/meetings?leave', name: ['请假', 'Ask for leave'] },
  { to: '/meetings?minutes', name: ['会议纪要', 'Minutes of meetings'] },
  { to: '/me/dues?pay', name: ['交党费', 'Pay dues'], part: 'dues' },
  { to: '/me/profile?phone', name: ['修改手机号', 'Change my phone number'] },
  { to: '/transfer/new', name: ['申请转接', 'Transfer out'] },
  { to: '/card/new', name: ['申请活动证', 'Ask for an activity card'], for: (who) => !who.isAlone },
  { to: '/org/members?phones', name: ['查党员的手机号', 'A member’s phone number'], for: keepers },
]

/** Other words for pages and actions, by their address. */
export const SYNONYMS: Record<string, string> = {
  '/summon':
    '开会 发起会议 召开 通知开会 闪聚 新建会议 安排会议 党员大会 支委会 党课 主题党日 summons call gathering meeting',
  '/summon?vote': '投票 发起投票 发起表决 议案 决议 ballot voting',
  '/meetings': '开会 三会一课 回放 议程 参加投票 参加表决 历史会议 replay agenda',
  '/meetings?leave': '告假 请个假 请一下假 不能参加 去不了 来不了 缺席 销假 excuse absent',
  '/meetings?minutes': '纪要 会议记录 上次会议 决议',
  '/me/life': '考勤 签到 参会记录 我的组织生活 谈心谈话',
  '/org/attendance': '今年出勤 今年的出勤 年度出勤 考勤表 出勤表 出勤率 签到表 参会情况 到会 this year',
  '/org/unseen': '长期不参加 没来 失联 缺席 absent',
  '/org/late-entry': '补录 线下会议',
  '/elections': '换届 民主评议 竞选 evaluation',
  '/study': '学习 文章 阅读 study reading',
  '/study/quiz': '答题 测验 考试',
  '/services': '诉求与服务 反映问题 求助 投诉 举报 联系支部 report',
  '/ask': '咨询 提问 私信 私聊 私下问 悄悄问 问书记 找书记 联系书记 找支部 private question',
  '/services/suggest': '意见',
  '/services/appeal': '不服 复查',
  '/branch': '支部 群聊 聊天 支委 branch chat',
  '/groups': '虚拟党支部 生活小组',
  '/decisions': '公示 公告 bulletins decisions',
  '/me/profile': '资料 登记号码 入党日期 profile',
  '/me/profile?phone': '换手机号 改手机号 更换手机号 换号 改号码 改电话 换电话 换绑 手机号码 mobile',
  '/me/data': '更正 导出 下载 correction',
  '/me/dues': '收据 缴费记录 receipt',
  '/me/dues?pay': '缴党费 缴费 交费 交钱 缴纳 交纳 补交 付款 payment',
  '/points': '得分 加分 分数 积分明细 积分规则 积分来源 为什么得分 why score',
  '/me/requests': '进度 办到哪了 status',
  '/me/settings': '退出登录 注销 大字 字体 语言 English 设备 sign out language',
  '/me/programs': '令牌 日程 token',
  '/transfer': '转接 转入 介绍信 党组织关系 transfer',
  '/transfer/new':
    '转出 转出组织关系 转接 转组织关系 转关系 转走 调动 调走 换工作 换单位 离职 迁出 换支部 moving',
  '/org': '工作台 收件箱 审批 desk',
  '/org/members': '党员档案 花名册 名单 重置密码 登录码 members',
  '/org/members?phones': '电话 电话号码 手机号码 联系方式 通讯录 contact',
  '/org/import': '导入名册 添加党员 新增党员 Excel 表格 add',
  '/org/invite': '二维码 邀请单 拉人',
  '/org/development': '入党 转正 积极分子 预备党员',
  '/org/transfers': '转出 转入 介绍信',
  '/org/offices': '任命 任期 支委 委员',
  '/org/dues': '收党费 党费 基数 欠交 现金 dues',
  '/org/funds': '报销 收支 对账',
  '/org/ledger': '报表 报告 report',
  '/org/year': '三会一课 任务 duties',
  '/org/settings': '开关 开启 关闭 模块 switch',
  '/org/tree': '组织树 党小组 合并 改名',
}
