import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  funds: { order: 140, part: 'dues', zh: '经费', en: 'Funds' },
}

export const zh = {
  actions: {
    'funds.close': '结账',
    'funds.enter': '登记经费事项',
    'funds.export': '导出经费报告',
    'funds.open': '建账',
    'funds.sign': '处理经费事项',
  },
}

export const en: typeof zh = {
  actions: {
    'funds.close': 'closed a month',
    'funds.enter': 'made a fund entry',
    'funds.export': 'exported the funds report',
    'funds.open': 'opened the books',
    'funds.sign': 'answered a fund entry',
  },
}
