import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  rota: { order: 510, part: 'services', zh: '值班', en: 'Duty of agencies' },
}

export const zh = {
  actions: {
    'rota.add': '加一次值班',
    'rota.cancel': '取消值班',
    'rota.consent': '同意对调值班',
    'rota.look': '查看预约名单',
    'rota.plan': '设置轮值',
    'rota.swap': '对调值班',
  },
}

export const en: typeof zh = {
  actions: {
    'rota.add': 'added a day of duty',
    'rota.cancel': 'cancelled a day of duty',
    'rota.consent': 'agreed to swap a day of duty',
    'rota.look': 'looked at who has an appointment',
    'rota.plan': 'planned the rota',
    'rota.swap': 'swapped two days of duty',
  },
}
