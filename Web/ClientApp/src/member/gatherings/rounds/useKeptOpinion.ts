import { shallowRef } from 'vue'
import { draftKey } from '@/shared/live/outboxStore'
import { useKeptText } from '@/shared/pages/useKeptText'
import { deviceStorage } from '@/shared/storage'
import { useSession } from '@/shared/stores/session'

export interface KeptOpinion {
  /** Only on the device that wrote it. It proves the authorship in a dispute. */
  key?: string
  id?: string
  text?: string
}

/** Once a round has ended, only this device knows which opinion is the member's. Signing out by hand forgets it. */
export function useKeptOpinion(gathering: string, round: number) {
  const place = draftKey(useSession().me?.member ?? '', `opinion.${gathering}.${round}`)
  const kept = shallowRef(JSON.parse(deviceStorage.getItem(place) ?? '{}') as KeptOpinion)

  function keep(opinion: KeptOpinion): void {
    kept.value = opinion
    if (opinion.key || opinion.id) deviceStorage.setItem(place, JSON.stringify(opinion))
    else deviceStorage.removeItem(place)
  }
  return { kept, keep }
}

const textPlace = (gathering: string, round: number) => `opinion-text.${gathering}.${round}`
/** What has been typed and not yet sent. */
export const useOpinionText = (gathering: string, round: number) => useKeptText(textPlace(gathering, round))
export const hasOpinionText = (gathering: string, round: number) =>
  !!deviceStorage.getItem(draftKey(useSession().me?.member ?? '', textPlace(gathering, round)))
