import type { Sensitive } from '@/shared/api/schema'

/** Why each sensitive field is asked for and who reads it. Forms of many features show it, so it brings its own words. */
export const PURPOSES: Record<Sensitive, { zh: string; en: string }> = {
  absence: {
    zh: '用于说明请假。只有本组织和上级组织的负责人能看到，不写进纪要。',
    en: 'Used to explain the absence. Only officers of this organisation and those above see it. It is never printed.',
  },
  health: {
    zh: '用于免学时或不计入应到人数。只有本人和经办的本级、上级负责人能看到。',
    en: 'Used to waive training hours, or to leave the member out of a vote’s base. Only the member and the officers who handle it, here and above, see it.',
  },
  hardship: {
    zh: '用于审批党费减免。只有本人和经办的负责人能看到。',
    en: 'Used to decide on relief from dues. Only the member and the officers who handle it see it.',
  },
  income: {
    zh: '用于计算党费。只有本人和财务能看到，财务每次查看都会通知本人。',
    en: 'Used to work out dues. Only the member and the finance officer see it, and the member is told of each look.',
  },
  documents: {
    zh: '用于核验转接材料。只有本人和转出、转入双方的负责人能看到。',
    en: 'Used to check the papers of a transfer. Only the member and the officers of both sides see them.',
  },
}
