import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  assessment: { page: (id) => `/org/assessment/${id}` },
  auditProposal: { list: '/org/assessment', page: (id) => `/org/assessment/${id}` },
  branchAudit: { list: '/org/audits', page: (id) => `/org/audits/${id}` },
  finding: { page: (id) => `/org/audits/${id}` },
}

export const zh = {
  assessment: {
    one: '{title}所属组织的半年考核等你确认',
    many: '{n} 份半年考核等你确认',
    act: '看考核',
    line: '',
  },
  auditProposal: {
    one: '{title}的得分低于现有星级',
    many: '{n} 个组织的得分低于现有星级',
    act: '去决定',
    line: '星级不变，由你决定是否审核',
  },
  branchAudit: { one: '由你审核{title}', many: '{n} 次审核由你进行', act: '去审核', line: '' },
  finding: { one: '{title}有一个审核问题等你办', many: '{n} 个审核问题等你办', act: '办理', line: '' },
}

export const en: typeof zh = {
  assessment: {
    one: 'Confirm the half-year’s assessments under {title}',
    many: '{n} sets of assessments to confirm',
    act: 'See scores',
    line: '',
  },
  auditProposal: {
    one: '{title} scored below its stars',
    many: '{n} organisations scored below their stars',
    act: 'Decide',
    line: 'The stars stay. You decide on an audit',
  },
  branchAudit: { one: 'You audit {title}', many: '{n} audits to conduct', act: 'Open audit', line: '' },
  finding: {
    one: 'A finding at {title} waits for you',
    many: '{n} findings wait for you',
    act: 'Open',
    line: '',
  },
}
