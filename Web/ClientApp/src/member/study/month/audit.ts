import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  month: { order: 530, zh: '每月参与', en: 'Figures of a month' },
}

export const zh = {
  actions: {
    'month.look': '为核实争议查看每月参与',
    'month.close': '冻结并备案每月参与',
  },
}

export const en: typeof zh = {
  actions: {
    'month.look': 'looked at your month to settle a dispute',
    'month.close': 'froze and filed a month',
  },
}
