import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {}

export const zh = {
  project: {
    one: '项目“{title}”等你报告进展',
    many: '{n} 个项目等你处理',
    act: '去处理',
    line: '',
    decide: {
      one: '项目“{title}”没有进展，等你决定',
    },
  },
}

export const en: typeof zh = {
  project: {
    one: '“{title}” needs a progress report',
    many: '{n} projects are waiting for you',
    act: 'Open',
    line: '',
    decide: {
      one: '“{title}” has no progress: decide whether it is free again',
    },
  },
}
