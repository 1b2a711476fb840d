// The reporter's page is a client of its own: no session, no live connection, no service worker, and nothing is stored.
import { createApp } from 'vue'
import { sayFaults } from '@/shared/components/faults'
import { guardComposition } from '@/shared/components/ime'
import { guardFolds } from '@/shared/forms/folds'
import { guardUnloading, startAnew } from '@/shared/forms/unsent'
import '@/shared/styles/tokens.css'
import '@/shared/styles/base.css'
import Box from './cases/Box.vue'

// Going back must not bring up what the last person had open.
addEventListener('pageshow', (event) => event.persisted && startAnew())
sayFaults()
guardFolds()
guardComposition()
guardUnloading()
createApp(Box).mount('#app')
