import type { Router } from 'vue-router'
import { presses } from '@/shared/api/commands/press'
import { i18n } from '@/shared/i18n/translate'
import { guardUnloading, isHeld, wouldLoseText } from './unsent'

/** Asks before a link, the back button or a reload takes away text that is kept nowhere. */
export function guardLeaving(router: Router): void {
  guardUnloading()
  router.beforeResolve(
    // A command that is running leads on by itself.
    (to, from) =>
      to.path === from.path || !!presses.length || !wouldLoseText() || confirm(i18n.global.t('saving.leave')),
  )
  router.afterEach((to, from, failure) => {
    if (!failure && to.path !== from.path) isHeld.value = false
  })
}
