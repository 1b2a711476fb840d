import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  selection: { list: '/org/selections', page: (id) => `/org/selections/${id}` },
  scoreDispute: { page: (id) => `/org/selections/${id}` },
}

export const zh = {
  selection: {
    one: '“{title}”报名已截止，等你选拔',
    many: '{n} 项书记选聘等你办',
    act: '办理',
    line: '',
    chosen: {
      one: '“{title}”的人选等你办手续',
    },
  },
  scoreDispute: {
    one: '“{title}”有一个分数被提出有误',
    many: '{n} 个选聘分数被提出有误',
    act: '去答复',
    line: '',
  },
}

export const en: typeof zh = {
  selection: {
    one: 'Applications for "{title}" have closed',
    many: '{n} selections wait for you',
    act: 'Continue',
    line: '',
    chosen: {
      one: 'The person chosen for "{title}" is not yet in place',
    },
  },
  scoreDispute: {
    one: 'A score in "{title}" is disputed',
    many: '{n} scores of candidates are disputed',
    act: 'Answer',
    line: '',
  },
}
