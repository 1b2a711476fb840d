import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  coverage: { order: 30, part: 'enterprises', zh: '覆盖目标', en: 'Coverage targets' },
  gap: { order: 260, part: 'enterprises', zh: '空白清单', en: 'Gap lists' },
  instructor: { order: 270, part: 'enterprises', zh: '指导员与走访', en: 'Instructors and visits' },
}

export const zh = {
  actions: {
    'coverage.target': '设定覆盖目标',
    'coverage.drop': '取消覆盖目标',
    'coverage.policy': '修改覆盖与走访规则',
    'gap.look': '查看空白清单',
    'gap.members.look': '查看本组织没有人管的党员名单',
    'instructor.look': '查看指导员和专职人员',
    'instructor.tie': '指派联系企业',
    'instructor.untie': '结束联系企业',
    'instructor.visit': '记录企业走访',
    'instructor.unvisit': '撤回企业走访',
    'instructor.worker': '登记专职党务工作者',
    'instructor.worker-end': '结束专职党务工作',
  },
  details: {
    'instructor.Committee': '委员',
  },
}

export const en: typeof zh = {
  actions: {
    'coverage.target': 'set a coverage target',
    'coverage.drop': 'dropped a coverage target',
    'coverage.policy': 'changed the policy on coverage and visits',
    'gap.look': 'looked at a gap list',
    'gap.members.look': 'looked at the organisation’s list of members of whom nobody is in charge',
    'instructor.look': 'looked at instructors and full-time workers',
    'instructor.tie': 'assigned an enterprise',
    'instructor.untie': 'ended a tie to an enterprise',
    'instructor.visit': 'recorded a visit to an enterprise',
    'instructor.unvisit': 'withdrew a visit to an enterprise',
    'instructor.worker': 'recorded a full-time worker',
    'instructor.worker-end': 'ended somebody’s full-time work',
  },
  details: {
    'instructor.Committee': 'committee member',
  },
}
