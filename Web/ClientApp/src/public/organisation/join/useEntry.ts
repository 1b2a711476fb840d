import { useRouter } from 'vue-router'
import { deviceName } from '@/shared/api/session'
import { useSession } from '@/shared/stores/session'

/** The way on for somebody whom the hub has just signed in. */
export function useEntry() {
  const router = useRouter()
  const session = useSession()
  async function enter(to = '/') {
    // Pages and stores still hold what the last person saw.
    if (session.state === 'in') return location.replace(to)
    await session.load()
    await router.replace(to)
  }
  return { enter, device: deviceName(navigator.userAgent) }
}
