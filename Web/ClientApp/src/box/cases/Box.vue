<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { OwnDisclosure } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { call } from './call'
import Note from './Note.vue'
import Own from './Own.vue'
import { locale, words } from './words'
import Write from './Write.vue'

/** Writing a report, or opening one by its code. The address never changes. */
const asking = ref(false)
const typed = ref('')
const open = shallowRef<{ receipt: string; report?: OwnDisclosure; files?: File[]; unsaved?: string }>()
const { busy, refusal, submit } = useCommand(async () => {
  // People copy the code by hand, and its alphabet has no O, I or L.
  const receipt = typed.value.normalize('NFKC').replace(/o/gi, '0').replace(/[il]/gi, '1')
  open.value = { receipt, report: await call<OwnDisclosure>('/api/box/open', { receipt }) }
  typed.value = ''
})
const enlarge = () => document.documentElement.classList.toggle('large-type')
</script>

<template>
  <main class="page narrow stack">
    <h1>{{ words.title }}</h1>
    <Own v-if="open" v-bind="open" @leave="open = undefined" />
    <template v-else>
      <p class="quiet">{{ words.lead }}</p>
      <p class="card warn" data-testid="box-warning">{{ words.warn }}</p>
      <div class="row">
        <button type="button" class="button slim" :aria-pressed="!asking" @click="asking = false">
          {{ words.write }}
        </button>
        <button
          type="button"
          class="button slim"
          :aria-pressed="asking"
          data-testid="box-ask"
          @click="asking = true"
        >
          {{ words.ask }}
        </button>
      </div>
      <form v-if="asking" class="card stack" autocomplete="off" spellcheck="false" @submit.prevent="submit">
        <Field v-model="typed" :label="words.code" autocapitalize="characters" testid="box-code" />
        <Note :refusal="refusal" />
        <button class="button primary" :aria-busy="busy" data-testid="box-open">{{ words.open }}</button>
      </form>
      <KeepAlive>
        <Write v-if="!asking" @sent="(receipt, files, unsaved) => (open = { receipt, files, unsaved })" />
      </KeepAlive>
    </template>
    <footer class="row small">
      <span>{{ words.hotline }}</span>
      <a class="button slim bare" href="tel:12388">12388</a>
      <button type="button" class="button slim bare" @click="enlarge">{{ words.large }}</button>
      <button type="button" class="button slim bare" @click="locale = locale === 'zh' ? 'en' : 'zh'">
        {{ locale === 'zh' ? 'English' : '中文' }}
      </button>
    </footer>
  </main>
</template>

<style scoped>
.warn {
  border: 1px solid var(--ink);
  font-weight: 600;
}
</style>
