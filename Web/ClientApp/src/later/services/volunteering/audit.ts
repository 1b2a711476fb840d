import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  volunteering: { order: 490, part: 'activities', zh: '志愿服务', en: 'Volunteering' },
}

export const zh = {
  actions: {
    'volunteering.confirm': '确认志愿服务',
    'volunteering.stints.look': '查看本单位组织的志愿服务',
    'volunteering.policy': '修改志愿服务的最短时长',
    'volunteering.quota': '设定志愿服务定额',
    'volunteering.refuse': '不确认志愿服务',
    'volunteering.short.look': '查看本支部谁还差志愿服务',
  },
}

export const en: typeof zh = {
  actions: {
    'volunteering.confirm': 'confirmed a stint',
    'volunteering.stints.look': 'looked at the stints that their unit hosted',
    'volunteering.policy': 'changed the least length of a stint',
    'volunteering.quota': 'set a volunteering quota',
    'volunteering.refuse': 'refused a stint',
    'volunteering.short.look': 'looked at who in the branch lacks a stint',
  },
}
