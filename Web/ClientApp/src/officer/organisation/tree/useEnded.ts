import { i18n } from '@/shared/i18n'
import { computed } from 'vue'
import { rosterKeepers } from '@/shared/places/audiences'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import { readEnded } from './api'

/** The merged and dissolved organisations whose history the reader may open. Somebody who keeps no roster has none. */
export function useEnded() {
  const session = useSession()
  const { data, load } = useReader(async () => (rosterKeepers(session) ? readEnded() : []))
  return { ended: computed(() => data.value ?? []), load }
}

/** How a list of organisations names one that has ended. */
export const endedName = (name: string): string =>
  i18n.global.locale.value === 'zh' ? `${name}（已撤销建制）` : `${name} (dissolved)`
