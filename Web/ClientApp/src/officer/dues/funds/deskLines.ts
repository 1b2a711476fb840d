import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  funds: { page: (id) => `/org/funds?node=${id}&tab=entries` },
  fundReport: { page: (id) => `/branch/funds?node=${id}` },
}

export const zh = {
  funds: { one: '1 笔经费等你签字或确认', many: '{n} 笔经费等你签字或确认', act: '办理', line: '' },
  fundReport: {
    one: '去年的党费收支还没向党员报告',
    many: '{n} 份党费年度报告还没公布',
    act: '看报告',
    line: '',
  },
}

export const en: typeof zh = {
  funds: {
    one: '1 fund entry to sign or confirm',
    many: '{n} fund entries to sign or confirm',
    act: 'Open',
    line: '',
  },
  fundReport: {
    one: 'Present last year’s dues report',
    many: 'Present {n} dues reports',
    act: 'Read',
    line: '',
  },
}
