import { useFormat } from '@/shared/format/useFormat'

/** The criteria that come with the hub. Others are shown as they were typed. */
const ENGLISH: Record<string, string> = {
  产业有特色: 'A character of its own',
  班子有合力: 'A committee that works together',
  党员有活力: 'Active members',
  运转有机制: 'Regular working',
  工作有保障: 'Means for the work',
  群众有口碑: 'A good name',
  网络风气: 'Conduct online',
}

export function useWords() {
  const { t, say } = useFormat()
  return {
    criterion: (name: string) => say({ zh: name, en: ENGLISH[name] ?? name }),
    half: (period: string) => t(`assessment.half${period.slice(-1)}`, { year: period.slice(0, 4) }),
    points: (tenths?: number) => (tenths === undefined ? '—' : (tenths / 10).toFixed(1)),
  }
}
