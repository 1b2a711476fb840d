import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  platform: { page: (id) => `/org/study/${id}` },
  study: { list: '/org/study', page: (id) => `/org/study/${id}` },
}

export const zh = {
  platform: {
    one: '《{title}》要在其他平台手动删除',
    many: '《{title}》等 {n} 篇要在其他平台手动删除',
    act: '去处理',
    line: '更正或撤回没能同步过去',
  },
  study: {
    named: '{name}投稿《{title}》，请审核',
    one: '《{title}》等你处理',
    many: '《{title}》等 {n} 篇学习内容等你处理',
    act: '去看',
    line: '审核、会签或答复投稿',
  },
}

export const en: typeof zh = {
  platform: {
    one: 'Remove “{title}” from another platform',
    many: 'Remove {n} items from other platforms, “{title}” first',
    act: 'Open',
    line: 'A correction or withdrawal did not go through there',
  },
  study: {
    named: 'Review “{title}” by {name}',
    one: '“{title}” waits for you',
    many: '{n} study items wait for you, “{title}” first',
    act: 'Look',
    line: 'Review it, countersign it, or answer its author',
  },
}
