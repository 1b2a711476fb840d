import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  candidates: { list: '/org/approvals', page: (id) => `/elections/${id}` },
  elected: { list: '/org/approvals', page: (id) => `/elections/${id}` },
}

export const zh = {
  candidates: {
    one: '{title}报来候选人',
    many: '{n} 个组织报来候选人',
    act: '看人选',
    line: '你同意后才能选举',
  },
  elected: {
    one: '{title}报来选举结果',
    many: '{n} 个选举结果等你批准',
    act: '看结果',
    line: '你批准后新一届才任职',
  },
}

export const en: typeof zh = {
  candidates: {
    one: '{title} proposes candidates',
    many: '{n} lists of candidates need consent',
    act: 'Review',
    line: 'The election needs your consent',
  },
  elected: {
    one: '{title} has held its election',
    many: '{n} election results need confirming',
    act: 'Review',
    line: 'The new terms begin when you confirm',
  },
}
