import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {}

export const zh = {
  secretaryFile: {
    one: '{title}的书记档案等你办',
    many: '书记档案有 {n} 件事等你办',
    act: '看档案',
    line: '',
    agree: { one: '{title}有年度目标等你同意', act: '看目标' },
    mark: { one: '{title}的年度目标等你评定', act: '去评定' },
    propose: { one: '和上级商定今年的目标', act: '提目标' },
    objection: { one: '{title}的档案数字被报有误', act: '去答复' },
    debrief: { one: '你的述职报告已经起草好', act: '看草稿' },
  },
}

export const en: typeof zh = {
  secretaryFile: {
    one: 'A file at {title} waits for you',
    many: '{n} matters in secretaries’ files',
    act: 'Open file',
    line: '',
    agree: { one: 'A goal at {title} waits for your agreement', act: 'See goals' },
    mark: { one: 'Mark the year’s goals at {title}', act: 'Mark' },
    propose: { one: 'Agree this year’s goals with the level above', act: 'Propose' },
    objection: { one: 'A figure in a file at {title} is disputed', act: 'Answer' },
    debrief: { one: 'Your debrief is drafted', act: 'See draft' },
  },
}
