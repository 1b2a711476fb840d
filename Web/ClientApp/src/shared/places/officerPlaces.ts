import {
  board,
  both,
  branchesOnly,
  committees,
  either,
  holds,
  inspectors,
  keepers,
  leaders,
  nobody,
  officers,
  root,
  rosterKeepers,
} from './audiences'
import type { Audience, Page, Place } from './page'

const hasSuperior: Audience = (who) => !who.isAlone

const participation: Page = {
  to: '/org/participation',
  name: ['参与', 'Participation'],
  for: either(officers, holds('clerk')),
}

const desk: Page = {
  to: '/org',
  name: ['待办', 'Inbox'],
  for: (who) => who.governs,
  pages: [
    {
      to: '/desk',
      name: ['咨询答复', 'Consultations'],
      for: board,
    },
    {
      to: '/org/cases',
      name: ['诉求办理', 'Cases'],
      for: board,
      takesId: true,
      pages: [{ to: '/services/requests?counter', name: ['窗口代办', 'At the counter'], part: 'services' }],
    },
    { to: '/org/sealed', name: ['举报办理', 'Confidential reports'], for: inspectors },
    { to: '/org/chats', name: ['群聊举报', 'Flags in chats'], for: nobody },
    { to: '/org/identity', name: ['身份核对', 'Identity checks'], for: nobody },
  ],
}

/** These stand among a branch's own places, and for a committee under 下级组织. */
const assessment: Page = {
  to: '/org/assessment',
  name: ['考核', 'Assessment'],
  part: 'assessment',
  takesId: true,
  below: ['/org/sector-scores'],
  pages: [
    { to: '/org/audits', name: ['审核', 'Audits'] },
    { to: '/org/tasks', name: ['任务书', 'Task books'] },
    { to: '/org/files', name: ['书记档案', 'Secretaries’ files'] },
    { to: '/org/criteria', name: ['考核标准', 'Criteria'] },
  ],
}
const enterprises: Page = {
  to: '/org/enterprises',
  name: ['企业', 'Enterprises'],
  part: 'enterprises',
  takesId: true,
  pages: [
    { to: '/org/contracts', name: ['合同变动', 'Contract changes'] },
    { to: '/org/attestations', name: ['党建证明', 'Attestations'] },
    { to: '/org/selections', name: ['书记选聘', 'Selections'], part: 'recruitment' },
  ],
}
const visits: Page = { to: '/org/visits', name: ['我联系的企业', 'My enterprises'], part: 'enterprises' }
const coverage: Page = {
  to: '/org/coverage',
  name: ['覆盖', 'Coverage'],
  part: 'enterprises',
  pages: [
    { to: '/org/instructors', name: ['指导员', 'Instructors'] },
    visits,
    { to: '/org/coverage-policy', name: ['覆盖规则', 'Coverage rules'] },
  ],
}
const census: Page = { to: '/census', name: ['摸排', 'Census'], takesId: true }

const members: Page[] = [
  {
    to: '/org/members',
    name: ['名册', 'Roster'],
    for: rosterKeepers,
    pages: [
      { to: '/org/former', name: ['历史党员', 'Former members'] },
      { to: '/org/roster-changes', name: ['变更记录', 'Changes'] },
      { to: '/org/corrections', name: ['更正申请', 'Corrections'], for: keepers },
      { to: '/org/birthdays', name: ['政治生日', 'Party birthdays'], for: keepers },
      { to: '/org/export', name: ['导出', 'Export'] },
      { to: '/org/import', name: ['添加与导入', 'Add or import'] },
      { to: '/org/invite', name: ['邀请', 'Invite'], for: keepers },
    ],
  },
  {
    to: '/org/development',
    name: ['发展党员', 'Development'],
    for: keepers,
    pages: [{ to: '/org/declarations', name: ['身份申报', 'People to place'] }],
  },
  {
    to: '/org/transfers',
    name: ['关系转接', 'Transfers'],
    for: keepers,
    pages: [
      { to: '/org/pocket', name: ['口袋党员', 'Letters not presented'], below: ['/org/grid-card'] },
      { to: '/org/cards', name: ['活动证', 'Activity cards'], for: hasSuperior },
      { to: '/org/unit-transfer', name: ['整体转接', 'Transfer a whole unit'], for: committees },
      { to: '/org/letter', name: ['读取介绍信或回执', 'Read a letter or receipt'] },
      { to: '/org/leavers', name: ['离职未转', 'Left and not transferred'], for: nobody },
    ],
  },
  { to: '/org/offices', name: ['职务', 'Offices'], for: keepers },
  { ...census, for: both(keepers, branchesOnly) },
]

const money = either(board, holds('finance'))
const dues: Page[] = [
  { to: '/org/dues', name: ['收缴', 'Collection'], part: 'dues', for: money },
  { to: '/org/dues-sheet', name: ['收缴表', 'Dues sheet'], part: 'dues', for: holds('finance') },
  { to: '/org/funds', name: ['经费', 'Funds'], part: 'dues', for: money },
  { to: '/org/dues-policy', name: ['党费规定', 'Dues policy'], part: 'dues', for: root },
]

const records: Page[] = [
  {
    to: '/org/year',
    name: ['年度', 'The year'],
    part: 'records',
    for: officers,
    takesId: true,
    pages: [
      {
        to: '/org/year-end',
        name: ['年度收尾', 'Closing the year'],
        for: rosterKeepers,
        guides: true,
        lists: true,
        pages: [
          { to: '/org/year-people', name: ['去年的人', 'Last year’s people'], for: nobody },
          { to: '/org/self-reviews', name: ['对照检查材料', 'Self-reviews'], for: nobody },
          { to: '/org/rectifications', name: ['整改清单', 'Corrective actions'], for: nobody },
          { to: '/org/year-texts', name: ['总结和述职', 'Summary and debrief'], for: nobody },
        ],
      },
    ],
  },
  {
    to: '/org/ledger',
    name: ['台账', 'Ledger'],
    part: 'records',
    for: either(board, holds('clerk')),
    pages: [
      { to: '/org/handbook', name: ['工作手册', 'Handbook'], for: rosterKeepers },
      { to: '/org/bulletins', name: ['起草党务公开', 'Draft a bulletin'], for: board },
      { to: '/org/results', name: ['成果', 'Results'], for: board },
      { to: '/org/year-plan', name: ['全年会议安排', 'Plan the year'], for: both(board, branchesOnly) },
    ],
  },
  {
    to: '/org/forms',
    name: ['报表', 'Reports'],
    part: 'records',
    for: both(board, hasSuperior),
  },
  {
    to: '/stats',
    name: ['统计', 'Statistics'],
    for: officers,
    takesId: true,
    pages: [{ to: '/org/figures', name: ['指标', 'Figures'], part: 'records' }],
  },
  { ...assessment, for: both(board, branchesOnly) },
  { ...enterprises, for: both(keepers, branchesOnly), pages: [...enterprises.pages!, coverage] },
  { ...visits, for: both(holds('instructor'), branchesOnly) },
]

const below: Page[] = [
  {
    to: '/org/approvals',
    name: ['报批', 'Approvals'],
    for: both(committees, keepers),
    pages: [{ to: '/org/filings', name: ['备案', 'Filings'] }],
  },
  { ...assessment, for: committees },
  { ...coverage, for: committees },
  { ...enterprises, for: both(committees, keepers) },
  { ...census, for: both(committees, keepers) },
  { to: '/org/virtual', name: ['虚拟支部', 'Virtual branches'], for: both(committees, keepers) },
]

const settings: Page[] = [
  { to: '/org/settings', name: ['功能', 'Features'], for: both(root, leaders) },
  { to: '/org/tree', name: ['组织', 'Organisation'], for: keepers, takesId: true },
  {
    to: '/org/policies',
    name: ['规定', 'Policies'],
    for: keepers,
    lists: true,
    pages: [
      {
        to: '/org/voting',
        name: ['表决规则', 'Voting rules'],
        line: [
          '手机投票许可、不计入应到的党员、会议政策',
          'Phone ballots, exclusions and the meeting policy',
        ],
      },
      {
        to: '/org/record-form',
        name: ['会议记录模板', 'Form for records'],
        line: ['下载会议记录时使用本单位的 Word 版式', 'Your own Word layout for downloaded records'],
      },
      {
        to: '/org/duty-policy',
        name: ['任务清单', 'List of duties'],
        line: ['支部每年要开哪些会、各开几次', 'Which meetings a branch owes each year, and how many'],
        part: 'records',
      },
      {
        to: '/org/desk-duty',
        name: ['答复值班', 'Who answers'],
        line: ['党员的提问由谁先答复', 'Who is first to answer members’ questions'],
      },
      {
        to: '/org/case-limits',
        name: ['办理时限', 'Time limits'],
        line: ['申诉、调解和建议各在几天内办结', 'How long appeals, mediations and suggestions may take'],
      },
      {
        to: '/org/agencies',
        name: ['办事目录', 'Directory of services'],
        line: ['可以代办哪些事，找哪个部门', 'What members can ask for, and which agency does it'],
        part: 'services',
      },
      {
        to: '/org/report-policy',
        name: ['举报规定', 'Rules for reports'],
        line: ['送达间隔、保存年限和季度总数', 'Delivery, how long they are kept, and the quarterly total'],
        for: root,
      },
      {
        to: '/org/safekeeping',
        name: ['数据保管', 'Safekeeping'],
        line: ['备份密钥，以及等待确认的删除', 'The backup key, and deletions that wait'],
        for: root,
      },
      {
        to: '/org/texts',
        name: ['签署文本', 'Signed texts'],
        line: [
          '虚拟党支部规则和书记公约的各版本',
          'Versions of the rules of virtual branches and of the pledge',
        ],
        for: root,
      },
    ],
  },
  { to: '/guide/secretary', name: ['书记指南', 'Guide for secretaries'], for: keepers },
  { to: '/org/audit', name: ['审计', 'Audit'], for: either(leaders, inspectors) },
  { to: '/operate', name: ['系统运行', 'Operations'], for: root },
]

/** A place is offered to whoever is offered one of its tabs. */
export const OFFICER_PLACES: Place[] = [
  { key: 'participation', tabs: [participation] },
  { key: 'desk', tabs: [desk] },
  { key: 'members', tabs: members },
  { key: 'dues', tabs: dues },
  { key: 'records', tabs: records.map((it) => ({ ...it, for: both(it.for!, (who) => who.has('records')) })) },
  // Without the ledger, what is left of its place is named after the statistics.
  {
    key: 'figures',
    tabs: records.map((it) => ({ ...it, for: both(it.for!, (who) => !who.has('records')) })),
  },
  { key: 'below', tabs: below },
  { key: 'settings', tabs: settings },
]
