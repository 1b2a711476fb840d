import { offerNewStart, takeOver } from './early'
import { createPinia } from 'pinia'
import { createApp } from 'vue'
import App from '@/shared/shell/App.vue'
import { showFault } from '@/shared/shell/pageFault'
import { guardFolds } from '@/shared/forms/folds'
import { guardLeaving } from '@/shared/forms/guardLeaving'
import { i18n } from '@/shared/i18n'
import { usePrefs } from '@/shared/stores/prefs'
import { sayFaults } from '@/shared/components/faults'
import { guardComposition } from '@/shared/components/ime'
import { guardPresses } from '@/shared/components/press'
import '@/shared/styles/tokens.css'
import '@/shared/styles/base.css'
// After the styles, which those of the pages override.
import { router } from './router'

takeOver()
const app = createApp(App)
app.config.errorHandler = showFault
app.use(createPinia())
const prefs = usePrefs()
// Not awaited at the top: whatever imports from this file, and most chunks do, would wait with it.
void prefs.start().then(() => {
  app.use(i18n).use(router)
  sayFaults()
  guardFolds()
  guardComposition()
  guardPresses()
  guardLeaving(router)
  app.mount('#app')
}, offerNewStart)
