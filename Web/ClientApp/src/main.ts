import './early'
import { createPinia } from 'pinia'
import { createApp } from 'vue'
import { prepareToday } from '@/member/now/read'
import App from '@/shared/shell/App.vue'
import { i18n } from '@/shared/i18n'
import { usePrefs } from '@/shared/stores/prefs'
import { sayFaults } from '@/shared/components/faults'
import '@/shared/styles/tokens.css'
import '@/shared/styles/base.css'
// After the styles, which those of the pages override.
import { router } from './router'

// Before anything is drawn, which takes a slow phone half a second.
if (location.pathname === '/') prepareToday()

const app = createApp(App)
app.use(createPinia())
const prefs = usePrefs()
// Not awaited at the top: whatever imports from this file, and most chunks do, would wait with it.
void prefs.speak(prefs.locale).then(() => {
  app.use(i18n).use(router)
  sayFaults()
  app.mount('#app')
})
