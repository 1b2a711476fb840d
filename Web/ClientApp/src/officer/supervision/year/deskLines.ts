import type { DeskKinds } from '@/shared/featureTexts'

const unplannedZh = (duty: string) => ({ one: `${duty}还没有安排`, many: `${duty}等 {n} 项任务还没有安排` })
const unplannedEn = (duty: string) => ({
  one: `${duty}: none planned`,
  many: `${duty}: none planned. {n} duties are open`,
})

export const kinds: DeskKinds = {}

export const zh = {
  duty: {
    ...unplannedZh('{title}'),
    act: '按上次安排',
    line: '',
    branchMeeting: unplannedZh('党员大会'),
    lesson: unplannedZh('党课'),
    themeDay: unplannedZh('主题党日'),
    committeeMeeting: unplannedZh('支委会'),
    groupMeeting: unplannedZh('党小组会'),
    life: unplannedZh('组织生活会'),
    debrief: unplannedZh('书记述职'),
    secretaryLesson: unplannedZh('书记讲党课'),
    talks: { ...unplannedZh('谈心谈话'), one: '还有党员没有谈心谈话', act: '看名单' },
    reviews: { ...unplannedZh('积极分子考察'), one: '还有积极分子没有考察记录', act: '看名单' },
    bulletin: { ...unplannedZh('党务公开'), act: '去起草' },
    evaluation: { ...unplannedZh('民主评议'), act: '去组织' },
  },
  dutyMissed: {
    one: '{title}有 1 项任务未完成',
    many: '{n} 项任务未完成',
    act: '说明原因',
    line: '不用补开，14 天后只留在台账里',
  },
  unseen: {
    one: '1 位党员长期没有参加组织生活',
    named: '{name}长期没有参加组织生活',
    many: '{n} 位党员长期没有参加组织生活',
    act: '看名单',
    line: '',
    asks: { one: '1 位长期未参加的党员请你联系', named: '{name}长期未参加，请你联系', line: '有人请你联系' },
    case: { line: '有人需要支部核实研究' },
  },
  absent: {
    named: '{name}上次没有请假也没有到会',
    one: '上次有 1 人无故缺席',
    many: '上次有 {n} 人无故缺席',
    act: '看名单',
    line: '',
  },
}

export const en: typeof zh = {
  duty: {
    ...unplannedEn('{title}'),
    act: 'Plan as last time',
    line: '',
    branchMeeting: unplannedEn('Members’ meeting'),
    lesson: unplannedEn('Party lesson'),
    themeDay: unplannedEn('Theme day'),
    committeeMeeting: unplannedEn('Committee meeting'),
    groupMeeting: unplannedEn('Group meetings'),
    life: unplannedEn('Organisational life meeting'),
    debrief: unplannedEn('Secretary’s debrief'),
    secretaryLesson: unplannedEn('Lesson by the secretary'),
    talks: { ...unplannedEn('Talks with members'), one: 'Some members have had no talk yet', act: 'See who' },
    reviews: {
      ...unplannedEn('Review of activists'),
      one: 'Some activists have no review yet',
      act: 'See who',
    },
    bulletin: { ...unplannedEn('Bulletin'), act: 'Draft it' },
    evaluation: { ...unplannedEn('Evaluation of members'), act: 'Arrange it' },
  },
  dutyMissed: {
    one: '{title} missed a duty',
    many: '{n} duties were missed',
    act: 'Give a reason',
    line: 'Nothing is made up for. After 14 days it is only in the ledger',
  },
  unseen: {
    one: '1 member has not been seen for months',
    named: '{name} has not been seen for months',
    many: '{n} members have not been seen for months',
    act: 'See who',
    line: '',
    asks: {
      one: 'A member who was not seen asks to be contacted',
      named: '{name} has not been seen and asks to be contacted',
      line: 'Somebody asks to be contacted',
    },
    case: { line: 'There is a case for the branch to decide' },
  },
  absent: {
    named: '{name} was absent without excuse last time',
    one: '1 person was absent without excuse last time',
    many: '{n} people were absent without excuse last time',
    act: 'See who',
    line: '',
  },
}
