import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  admission: { list: '/org/development' },
  development: { list: '/org/development' },
}

export const zh = {
  admission: {
    one: '{title}有一份发展党员决议等党委审批',
    many: '{n} 份发展党员决议等党委审批',
    act: '看决议',
    line: '须在党委会上逐个表决',
  },
  development: {
    one: '有人该办发展党员的下一步',
    many: '{n} 人该办发展党员的下一步',
    act: '看名单',
    line: '',
  },
}

export const en: typeof zh = {
  admission: {
    one: 'A membership resolution from {title} needs approval',
    many: '{n} membership resolutions need approval',
    act: 'Read',
    line: 'The committee votes on each one in its meeting',
  },
  development: {
    one: 'One person is due for the next step to membership',
    many: '{n} people are due for the next step to membership',
    act: 'See who',
    line: '',
  },
}
