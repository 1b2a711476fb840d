<script setup lang="ts">
import { shallowRef } from 'vue'
import { link, parse, refuse } from '@/shared/api/http'
import { RefusedError, UNREACHABLE } from '@/shared/api/refusal'
import type { BaseImport } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useSubmit } from '@/shared/components/useSubmit'
import { useMoney } from '@/member/dues/money'
import FigureTable from '@/officer/funds/FigureTable.vue'

/** The file is checked when it is chosen. One tap then imports the same bytes. */
const props = defineProps<{ id: string }>()
const { t, say, amount } = useMoney()
const result = shallowRef<BaseImport>()
let body: ArrayBuffer | undefined

const { busy, refusal, submit } = useSubmit(async () => {
  const response = await fetch(link('/api/nodes/{id}/dues/bases', { id: props.id, write: !!result.value }), {
    method: 'POST',
    headers: { 'X-Hub-Client': '1', 'Content-Type': 'application/octet-stream' },
    body,
  }).catch(() => Promise.reject(new RefusedError(UNREACHABLE, 0)))
  const answer = parse(await response.text())
  if (!response.ok) throw refuse(response.status, answer)
  result.value = answer as BaseImport
})

async function choose(event: Event) {
  const input = event.target as HTMLInputElement
  result.value = undefined
  body = await input.files?.[0]?.arrayBuffer()
  // So that the same file can be chosen again once it is corrected.
  input.value = ''
  if (body) await submit()
}
</script>

<template>
  <section class="card stack">
    <p>{{ t('funds.importLine') }}</p>
    <div class="row">
      <a class="button" :href="link('/api/nodes/{id}/dues/template.xlsx', { id })" download>{{
        t('funds.template')
      }}</a>
      <label class="button" :aria-busy="busy && !result"
        >{{ t('funds.chooseFile')
        }}<input
          class="sr-only"
          type="file"
          accept=".xlsx,.csv"
          :disabled="busy"
          data-testid="bases-file"
          @change="choose"
      /></label>
    </div>
    <RefusalNote :refusal="refusal" />
    <template v-if="result?.problems.length">
      <h2 role="alert">{{ t('funds.problems', { n: result.problems.length }) }}</h2>
      <FigureTable :words="['line', 'problem']" :rows="result.problems.map((it) => [it.line, say(it)])" />
    </template>
    <template v-else-if="result">
      <p role="status">
        {{
          t(result.imported ? 'funds.imported' : 'funds.checked', {
            n: result.people,
            amount: amount(result.fen),
          })
        }}
      </p>
      <button
        v-if="!result.imported"
        type="button"
        class="button primary"
        :aria-busy="busy"
        data-testid="bases-import"
        @click="submit"
      >
        {{ t('funds.tabs.import') }}
      </button>
    </template>
  </section>
</template>

<style scoped>
label:has(:focus-visible) {
  outline: 3px solid var(--indigo);
  outline-offset: 2px;
}
</style>
