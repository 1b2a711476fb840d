import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  evaluation: { page: (id) => `/evaluations/${id}` },
}

export const zh = {
  evaluation: {
    one: '{title}的民主评议等你办',
    many: '{n} 次民主评议等你办',
    act: '办理',
    line: '评定等次或答复异议',
  },
}

export const en: typeof zh = {
  evaluation: {
    one: 'The evaluation in {title} needs you',
    many: '{n} evaluations need you',
    act: 'Open',
    line: 'Set grades or answer a dispute',
  },
}
