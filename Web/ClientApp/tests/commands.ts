import { disableAutoUnmount, enableAutoUnmount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterAll, beforeEach } from 'vitest'

// A page that stayed mounted would read again whenever a later file's hub connects.
disableAutoUnmount()
enableAutoUnmount(afterAll)

// Test files share their modules, so one test's lost answer, open form or hanging press would reach the next test.
beforeEach(async () => {
  const { forgetUnsettled } = await import('@/shared/api/commands/unsettled')
  const { presses } = await import('@/shared/api/commands/press')
  const { isHeld, openForms } = await import('@/shared/forms/unsent')
  forgetUnsettled()
  presses.length = 0
  openForms.clear()
  isHeld.value = false
  // Readers keep their answers in a store.
  setActivePinia(createPinia())
})
