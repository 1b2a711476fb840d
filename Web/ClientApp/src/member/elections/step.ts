import type { ElectionDeskView, Nominee } from '@/shared/api/schema'

/** What each step of the election desk is given. */
export interface StepProps {
  view: ElectionDeskView
  reload: () => Promise<void>
}

export const idsOf = (people: Nominee[]) => people.map((it) => it.member)
export const namesOf = (people: Nominee[]) => people.map((it) => it.name).join('、')
