import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {}

export const zh = {
  activity: {
    one: '活动“{title}”等你确定承办方式',
    many: '{n} 个活动等你处理',
    act: '去处理',
    line: '',
    award: {
      one: '“{title}”的竞办等你处理',
    },
    asked: {
      one: '请你的单位承办“{title}”',
    },
    mark: {
      one: '“{title}”的方案等你打分',
    },
  },
}

export const en: typeof zh = {
  activity: {
    one: '“{title}” needs a host',
    many: '{n} activities are waiting for you',
    act: 'Open',
    line: '',
    award: {
      one: 'The bids for “{title}” are waiting for you',
    },
    asked: {
      one: 'Your unit is asked to host “{title}”',
    },
    mark: {
      one: 'The bids for “{title}” need your marks',
    },
  },
}
